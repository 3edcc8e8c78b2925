"""A student installs raftviz with the command on a site's lab page.

Run this after you change the package that a site carries, or its install command. It needs
Chromium, Node and pip.
"""

import subprocess
import sys
import sysconfig
import venv
from pathlib import Path
from zipfile import ZipFile

from playwright.sync_api import Browser

from raftviz.server.http.site import WHEEL_NAME
from tests.browser.bundles import fresh_bundles  # noqa: F401 (an autouse fixture)
from tests.conventions.files import ROOT
from tests.site_tests.hosting import HostedSite

SHORT_CASE = "test_command_installs_a_copy_that_publishes_the_same_wheel"


REBUILD = (
    f"import raftviz.server.content.wheel as w; open({WHEEL_NAME!r}, 'wb').write(w.build_wheel())"
)


def run(folder: Path, *command: str | Path) -> None:
    subprocess.run(command, cwd=folder, check=True)


def package_files(wheel: Path) -> set[str]:
    return {name for name in ZipFile(wheel).namelist() if not name.endswith("/")}


def test_command_installs_a_copy_that_publishes_the_same_wheel(
    browser: Browser, built_site: HostedSite, tmp_path: Path
) -> None:
    home = tmp_path / "environment"
    venv.create(home, with_pip=False, symlinks=True)
    (packages,) = home.glob("lib/python*/site-packages")
    (packages / "others.pth").write_text(sysconfig.get_path("purelib"), "utf-8")
    with browser.new_page() as page:
        page.goto(f"{built_site.url}/docs/lab/")
        address = page.locator("#install-command").inner_text().removeprefix("uv tool install ")
    assert address == f"{built_site.url}/{WHEEL_NAME}"
    pip = (sys.executable, "-I", "-m", "pip", "--python", home, "install")
    run(tmp_path, *pip, "--no-index", "--no-deps", "--no-compile", "--force-reinstall", address)
    run(tmp_path, home / "bin/python", "-I", home / "bin/raftviz", "run", "partition")
    run(tmp_path, home / "bin/python", "-I", "-c", REBUILD)
    assert (tmp_path / WHEEL_NAME).read_bytes() == (built_site.folder / WHEEL_NAME).read_bytes()
    run(ROOT, sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", tmp_path / "built")
    assert package_files(tmp_path / WHEEL_NAME) == package_files(tmp_path / "built" / WHEEL_NAME)
