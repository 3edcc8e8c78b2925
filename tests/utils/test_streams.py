"""Redirected output keeps its text under any system code page."""

from __future__ import annotations

import io
import sys

import pytest

from raftviz.utils.streams import configure_output


@pytest.mark.parametrize(
    ("default", "setting", "terminal", "used"),
    [
        ("cp1252", "", False, "utf-8"),
        ("cp932", "", False, "utf-8"),
        ("gbk", "", False, "gbk"),
        ("cp1252", "cp1252", False, "cp1252"),
        ("latin-1", "", True, "latin-1"),
        ("ascii", "", True, "utf-8"),
    ],
)
def test_output_encoding(
    default: str, setting: str, terminal: bool, used: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Output(io.BytesIO):
        def isatty(self) -> bool:
            return terminal

    output = Output()
    with monkeypatch.context() as patch:
        patch.setenv("PYTHONIOENCODING", setting)
        patch.setattr(sys, "stdout", io.TextIOWrapper(output, default))
        patch.setattr(sys, "stderr", io.StringIO())
        configure_output()
        print("节点 §", end="", flush=True)
        assert output.getvalue() == "节点 §".encode(used, "replace")
