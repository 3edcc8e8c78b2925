"""Fixtures for the tests of the lab."""

import json
import shutil
from pathlib import Path

import pytest
from find_go import find_recent_go

from raftviz.cli import main
from raftviz.lab import stages
from raftviz.lab.mit import cache
from raftviz.lab.reproduce import Reproduction
from tests.lab_tests.pictures import check_first_picture


@pytest.fixture
def checked_pages(monkeypatch):
    """Check the page of every failure that a test's scenes produce, so that none is played twice."""
    play_scene = stages.play_scene

    def play_and_check(*arguments, **options):
        result = play_scene(*arguments, **options)
        if found := Reproduction.of(result):
            check_first_picture(found)
        return result

    monkeypatch.setattr(stages, "play_scene", play_and_check)


@pytest.fixture
def lab_test(tmp_path, monkeypatch, capsys):
    """Return a function that tests a variant, and returns the exit status and the stages."""
    monkeypatch.setenv("GO", find_recent_go())
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(cache, "user_cache_path", lambda *_, **__: tmp_path / "cache")
    shutil.copytree(Path(__file__).with_name("mit") / "src", "src")

    def run(variant, *options):
        Path("src/raft1/variant.go").write_text(f'package raft\n\nconst variant = "{variant}"\n')
        status = main(["lab", "test", "--mit", "src/raft1", "--json", *options])
        return status, json.loads(capsys.readouterr().out)["stages"]

    return run
