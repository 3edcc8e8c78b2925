"""Dividing a download among its students, unpacking their files, and finding each program."""

import io
import stat
import sys
import tarfile
import zipfile
from collections.abc import Callable, Mapping
from pathlib import Path

import pytest

from raftviz.cli.class_work import open_submissions
from raftviz.errors import Error
from raftviz.lab.submissions import unpacking
from raftviz.lab.submissions.entry_point import EntryPoint, find_entry_point
from raftviz.lab.submissions.owners import work_by_student
from raftviz.lab.submissions.unpacking import Files, read_files
from tests.cli.submissions import zipped

ANN = "Ann Lee_11_assignsubmission_file"
NODE = "import sys\nfor line in sys.stdin: pass"

type Read = Callable[[Mapping[str, str | bytes]], dict[str, Files]]


def read_download(path: Path) -> dict[str, Files]:
    with open_submissions(str(path), [], "en") as found:
        return {each.folder: read_files(each) for each in work_by_student(found, path.is_file())}


@pytest.fixture(params=["folder", "archive"])
def read(request: pytest.FixtureRequest, tmp_path: Path) -> Read:
    """Return a function that saves a download in one of its two forms, and reads it."""

    def save_and_read(members: Mapping[str, str | bytes]) -> dict[str, Files]:
        archive = tmp_path / "download.zip"
        archive.write_bytes(zipped(dict(members)))
        if request.param == "archive":
            return read_download(archive)
        with zipfile.ZipFile(archive) as opened:
            opened.extractall(tmp_path / "download")
        return read_download(tmp_path / "download")

    return save_and_read


def names(by_folder: Mapping[str, Files]) -> dict[str, list[str]]:
    return {folder: sorted(files.contents) for folder, files in by_folder.items()}


def tarred(*members: tarfile.TarInfo) -> bytes:
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode="w:gz") as archive:
        for member in members:
            archive.addfile(member, io.BytesIO(bytes(member.size)))
    return stream.getvalue()


def find(files: Mapping[str, str], *command: str, mit: str | None = None) -> EntryPoint:
    return find_entry_point({name: text.encode() for name, text in files.items()}, command, mit)


def test_moodle_download_keeps_each_students_names(read: Read) -> None:
    members = {
        f"lab 1/{ANN}_/my_raft.py": "",
        f"lab 1/{ANN}_/.DS_Store": "",
        f"lab 1/{ANN}_/.venv/lib/six.py": "",
        "lab 1/李雷_12_assignsubmission_file_my_raft.py": "",
        "lab 1/李雷_12_assignsubmission_file_log.py": "",
        f"__MACOSX/lab 1/{ANN}_/._my_raft.py": "",
    }
    assert names(read(members)) == {
        ANN: ["my_raft.py"],
        "李雷_12_assignsubmission_file": ["log.py", "my_raft.py"],
    }


def test_canvas_numbers_are_removed_unless_the_name_is_needed(read: Read) -> None:
    members = {
        "leeann_LATE_11_501_my_raft-1.py": "import log",
        "leeann_LATE_11_502_log-2.py": "",
        "ngbob_12_503_my_raft.mjs": "import './part-1.mjs'",
        "ngbob_12_504_part-1.mjs": "",
        "wucarl_13_505_my_raft.py": "",
        "wucarl_13_506_my_raft-1.py": "",
    }
    assert names(read(members)) == {
        "leeann_11": ["log.py", "my_raft.py"],
        "ngbob_12": ["my_raft.mjs", "part-1.mjs"],
        "wucarl_13": ["my_raft-1.py", "my_raft.py"],
    }


def test_plain_names_are_students_with_safe_folders(read: Read) -> None:
    by_folder = read(
        {"ann/a.py": "", "bob.py": "", "grades.csv/a.py": "", "a:b/a.py": "", "a?b/a.py": ""}
    )
    assert len(by_folder) == 5
    assert {"ann", "bob"} < by_folder.keys()
    assert not any(set(name) & set(":?.") for name in by_folder)


def test_nested_archives_are_unpacked(read: Read) -> None:
    inner = zipped({"src.zip": zipped({"节点.py": ""}), "__MACOSX/._src.zip": ""})
    handin = tarred(tarfile.TarInfo("./src/raft1/raft.go"))
    by_folder = read({f"{ANN}/lab.zip": inner, "bob.tar.gz": handin})
    assert names(by_folder) == {ANN: ["lab/src/节点.py"], "bob": ["bob/src/raft1/raft.go"]}


def test_links_and_paths_that_leave_an_archive_are_left_out(read: Read) -> None:
    stream, link = io.BytesIO(), zipfile.ZipInfo("link.py")
    link.external_attr = (stat.S_IFLNK | 0o777) << 16
    with zipfile.ZipFile(stream, "w") as archive:
        for name in (link, "../up.py", "/root.py", "..\\back.py", "C:/drive.py", "kept.py"):
            archive.writestr(name, "../bob/my_raft.py")
    tar_link = tarfile.TarInfo("link.py")
    tar_link.type = tarfile.SYMTYPE
    tar = tarred(tar_link, tarfile.TarInfo("../up.py"))
    members = {"a.zip": stream.getvalue(), "b.tgz": tar, "c.zip": b"damaged", "d.rar": b""}
    files = read({f"{ANN}/{name}": content for name, content in members.items()})[ANN]
    assert list(files.contents) == ["a/kept.py"]
    assert sorted(each.kind for each in files.missing) == [
        *["grade.symlink"] * 2,
        *["lab.grade.archive"] * 2,
        *["lab.grade.outside"] * 5,
    ]


def test_link_in_a_folder_is_not_followed(tmp_path: Path) -> None:
    (tmp_path / "ann").mkdir()
    (tmp_path / "bob.py").write_text("")
    (tmp_path / "ann/my_raft.py").symlink_to("../bob.py")
    files = read_download(tmp_path)["ann"]
    assert (files.contents, [each.kind for each in files.missing]) == ({}, ["grade.symlink"])


def big_tar() -> bytes:
    member = tarfile.TarInfo("big")
    member.size = 50_000
    return tarred(member)


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("big.py", bytes(50_000)),
        ("big.zip", zipped({"big": bytes(50_000)})),
        ("big.tgz", big_tar()),
        ("many.zip", zipped({f"{number}.py": "" for number in range(11)})),
        ("deep.zip", zipped({"2.zip": zipped({"3.zip": zipped({"4.zip": zipped({"a": ""})})})})),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_submission_past_a_limit_is_rejected(
    read: Read, monkeypatch: pytest.MonkeyPatch, name: str, content: bytes
) -> None:
    monkeypatch.setattr(unpacking, "MAX_BYTES", 20_000)
    monkeypatch.setattr(unpacking, "MAX_FILES", 10)
    with pytest.raises(Error) as raised:
        read({f"{ANN}/{name}": content})
    assert raised.value.kind == "lab.grade.large"


def test_folder_of_several_students_is_not_one_submission(read: Read) -> None:
    with pytest.raises(Error) as raised:
        read({f"a/{ANN}/a.py": "", "a/Bob_12_assignsubmission_file/a.py": "", "b/a.py": ""})
    assert raised.value.kind == "lab.grade.class"


@pytest.mark.parametrize(
    ("files", "folder", "command"),
    [
        ({"raft.py": "def broken(:"}, ".", ("raft.py",)),
        ({"lab/my_raft.mjs": "", "lab/eslint.config.js": ""}, "lab", ("node", "my_raft.mjs")),
        ({"my_raft.py": "from wire import run", "wire.py": NODE}, ".", ("my_raft.py",)),
        ({"main.py": f"import my_raft\n{NODE}", "my_raft.py": ""}, ".", ("main.py",)),
        ({"a.py": f"{NODE}\n__main__", "plot.py": "import a", "test_a.py": NODE}, ".", ("a.py",)),
        ({"src/my_raft.py": "", "build.sh": "", "README.md": ""}, ".", ("src/my_raft.py",)),
        ({"a.js": "require('./b'); process.stdin", "b.js": "process.stdin"}, ".", ("node", "a.js")),
    ],
)
def test_program_is_told_from_helpers_tests_and_tools(
    files: dict[str, str], folder: str, command: tuple[str, ...]
) -> None:
    assert find(files) == EntryPoint(folder, command)


@pytest.mark.parametrize(
    ("files", "kind"),
    [
        ({"my_raft.py": NODE, "my_raft (1).py": NODE}, "several"),
        ({"my_raft.py": NODE, "my_raft.mjs": ""}, "several"),
        ({"a.py": "", "b.py": ""}, "several"),
        ({"my_raft.py": "class Node:\n    def handle(self, event): pass"}, "handler"),
        ({"my_raft.go": "package main"}, "language"),
        ({"src/raft1/raft.go": "package raft"}, "mit"),
        ({"report.pdf": ""}, "none"),
    ],
)
def test_unclear_submission_has_no_program(files: dict[str, str], kind: str) -> None:
    with pytest.raises(Error) as raised:
        find(files)
    assert raised.value.kind == f"lab.grade.{kind}"


@pytest.mark.parametrize(
    ("line", "needs_package"),
    [
        ("from .raft import Node", True),
        ("from raft.raft import Node", True),
        ("from raft import Node", False),
        ("import json", False),
    ],
)
def test_script_that_imports_from_its_package_runs_as_a_module(
    line: str, needs_package: bool
) -> None:
    files = {"pyproject.toml": "", "src/raft/__init__.py": "", "src/raft/raft.py": ""}
    found = find({**files, "src/raft/node.py": f"{line}\n{NODE}\n__main__"})
    as_module = EntryPoint("src", (sys.executable, "-m", "raft.node"))
    assert found == (as_module if needs_package else EntryPoint(".", ("src/raft/node.py",)))


def test_module_that_may_not_run_alone_is_uncertain() -> None:
    found = find({"myraft/__init__.py": "", "myraft/node.py": f"from myraft import log\n{NODE}"})
    assert found == EntryPoint(".", (sys.executable, "-m", "myraft.node"), is_certain=False)


def test_missing_interpreter_is_not_the_students_fault(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", "")
    with pytest.raises(Error) as raised:
        find({"my_raft.rb": ""})
    assert raised.value.kind == "lab.grade.interpreter"


def test_command_and_mit_apply_to_the_submissions_that_have_their_files() -> None:
    go = ("go", "run", "my_raft.go")
    assert find({"lab/my_raft.go": "", "notes.txt": ""}, *go) == EntryPoint("lab", go)
    assert find({"my_raft.go": "", "a_test.go": "", "log.go": ""}, *go).unused == "log.go"
    assert find({"my_raft.py": ""}, *go) == EntryPoint(".", ("my_raft.py",))
    assert find({"a/src/main.js": ""}, "node", "src/main.js").folder == "a"
    assert find({"a/raft/node.py": ""}, "python", "-m", "raft.node").folder == "a"
    assert find({"a/src/raft1/raft.go": ""}, mit="src/raft1") == EntryPoint("a", mit="src/raft1")
    assert find({"my_raft.py": ""}, mit=".").mit is None
    with pytest.raises(Error) as raised:
        find({"old/my_raft.go": "", "new/my_raft.go": ""}, *go)
    assert raised.value.kind == "lab.grade.several"
