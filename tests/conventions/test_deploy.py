"""The files in `deploy/` agree with each other and the server on addresses, ports and settings."""

import re
from typing import Any

import yaml

from raftviz.server.app import PING_SECONDS
from raftviz.server.core.settings import Settings
from raftviz.server.core.sources import wheel_targets
from tests.conventions.files import ROOT

DEPLOY = ROOT / "deploy"
DOCKERFILE = (DEPLOY / "Dockerfile").read_text("utf-8").replace("\\\n", " ")
NGINX = (DEPLOY / "nginx.conf").read_text("utf-8")
COMPOSE: dict[str, Any] = yaml.safe_load((DEPLOY / "compose.yaml").read_text("utf-8"))
SERVICES: dict[str, dict[str, Any]] = COMPOSE["services"]
BUILT = {each["image"]: each["build"] for each in SERVICES.values() if "build" in each}
PROCESSES = {name: each for name, each in SERVICES.items() if each["image"] in BUILT}


def instructions(name: str) -> list[str]:
    """Return the arguments of every Dockerfile instruction called `name`."""
    return re.findall(rf"^{name} +(.+)$", DOCKERFILE, re.MULTILINE)


def environment() -> dict[str, str]:
    (text,) = instructions("ENV")
    return dict(each.split("=", 1) for each in text.split())


def address(service: dict[str, Any]) -> str:
    (network,) = service["networks"].values()
    return str(network["ipv4_address"])


def test_server_reads_every_configured_setting() -> None:
    read = re.findall(r"RAFTVIZ_\w+", (ROOT / "raftviz/server/core/settings.py").read_text("utf-8"))
    for process in PROCESSES.values():
        settings = environment() | process["environment"]
        assert {name for name in settings if name.startswith("RAFTVIZ_")} <= set(read)
        assert Settings.from_environment(settings).host == "0.0.0.0"


def test_systemd_unit_serves_the_documented_proxy() -> None:
    unit = (DEPLOY / "raftviz.service").read_text("utf-8")
    variables = dict(re.findall(r"^Environment=(RAFTVIZ_\w+)=(.+)$", unit, re.MULTILINE))
    settings = Settings.from_environment(variables)
    assert settings.deployment.proxies
    assert settings.port and settings.strict_port is not False
    # An option would override the environment file.
    assert re.search(r"^ExecStart=\S+ serve$", unit, re.MULTILINE)
    host, port = variables["RAFTVIZ_HOST"], variables["RAFTVIZ_PORT"]
    assert f"proxy_pass http://{host}:{port};" in (ROOT / "docs/operations.md").read_text("utf-8")


def test_service_and_image_have_a_cache_for_the_engine() -> None:
    unit = (DEPLOY / "raftviz.service").read_text("utf-8").splitlines()
    assert {"CacheDirectory=raftviz", "Environment=XDG_CACHE_HOME=/var/cache"} <= set(unit)
    # The build must see the variable, and still be root.
    assert re.search(r"XDG_CACHE_HOME=.*raftviz export.*\nUSER ", DOCKERFILE, re.DOTALL)


def test_image_copies_exactly_what_the_server_needs() -> None:
    allowed = re.findall(r"^!(.+)$", (DEPLOY / "Dockerfile.dockerignore").read_text("utf-8"), re.M)
    copied = [source for line in instructions("COPY") for source in line.split()[:-1]]
    assert sorted(copied) == sorted(allowed)
    assert all(list(ROOT.glob(source)) for source in copied)
    packed = [name.partition("/")[0] for name in wheel_targets()]
    assert {"raftviz", *packed} <= set(copied)
    installed = re.findall(r"--requirement (\S+)", DOCKERFILE)
    assert installed and all((ROOT / name).is_file() for name in installed)


def test_images_follow_a_release_series_and_nothing_runs_as_root() -> None:
    others = [each["image"] for each in SERVICES.values() if each["image"] not in BUILT]
    for image in (*instructions("FROM"), *others):
        assert re.fullmatch(r"[\w/]+:v?\d+(\.\d+)?(-[\w-]+)?", image)
    assert instructions("USER") == ["10001:10001"]


def test_ports_and_paths_are_consistent() -> None:
    port = environment()["RAFTVIZ_PORT"]
    assert instructions("EXPOSE") == [port]
    (check,) = re.findall(r"http://127\.0\.0\.1:(\d+)(/\w+)", DOCKERFILE)
    assert check == (port, "/readyz")
    answered = (ROOT / "raftviz/server/routes/health.py").read_text("utf-8")
    assert all(f'"{path}"' in answered for path in ("/readyz", "/healthz", "/metrics"))
    behind = re.findall(r"^ +server (\S+:\d+) ", NGINX, re.MULTILINE)
    assert behind == [f"{address(each)}:{port}" for each in PROCESSES.values()]
    assert len(behind) > 1
    (published,) = SERVICES["nginx"]["ports"]
    assert re.findall(r"listen (\d+);", NGINX) == [published.split(":")[1]]


def test_one_service_builds_the_shared_image() -> None:
    building = [name for name, each in PROCESSES.items() if "build" in each]
    assert len(building) == len(BUILT) == 1
    (build,) = BUILT.values()
    assert (DEPLOY / build["context"]).resolve() == ROOT
    assert (ROOT / build["dockerfile"]).is_file()
    policies = {each.get("pull_policy") for name, each in PROCESSES.items() if name not in building}
    assert policies == {"never"}, "no registry has the image"


def test_service_addresses_and_volumes_exist() -> None:
    for process in PROCESSES.values():
        env = process["environment"]
        assert env["RAFTVIZ_PROXIES"] == address(SERVICES["nginx"])
        assert env["RAFTVIZ_REDIS_URL"] == f"redis://{address(SERVICES['redis'])}:6379/0"
        assert process["depends_on"].keys() <= SERVICES.keys()
    mounted = [
        volume.split(":")[0] for each in SERVICES.values() for volume in each.get("volumes", [])
    ]
    assert all(
        (DEPLOY / name).is_file() if "/" in name else name in COMPOSE["volumes"] for name in mounted
    )


def test_prometheus_scrapes_every_process_and_is_allowed_to() -> None:
    ((job,),) = yaml.safe_load((DEPLOY / "prometheus.yml").read_text("utf-8")).values()
    port = environment()["RAFTVIZ_PORT"]
    (group,) = job["static_configs"]
    assert group["targets"] == [f"{address(each)}:{port}" for each in PROCESSES.values()]
    for process in PROCESSES.values():
        assert process["environment"]["RAFTVIZ_METRICS"] == address(SERVICES["prometheus"])


def test_nginx_forwards_the_documented_headers() -> None:
    def headers(text: str) -> dict[str, str]:
        return dict(re.findall(r"proxy_set_header (\S+) +(\S+);", text))

    manual = headers((ROOT / "docs" / "operations.md").read_text("utf-8"))
    ours = headers(NGINX)
    assert ours.pop("Connection") == "$passed_on"  # Unchanged unless upgrading.
    assert {name: manual[name] for name in ours} == ours
    assert {"Upgrade", "Host", "X-Forwarded-For", "X-Forwarded-Proto"} == ours.keys()


def test_nginx_times_out_before_the_page_does() -> None:
    (silent,) = re.findall(r"/socket.io/ {[^}]+proxy_read_timeout (\d+)s;", NGINX)
    page = (ROOT / "static" / "js" / "net" / "socket.js").read_text("utf-8")
    (again,) = re.findall(r"again: (\d+)", page)
    assert PING_SECONDS < int(silent) < int(again) / 1000


def test_redis_persists_and_never_evicts() -> None:
    command = SERVICES["redis"]["command"]
    assert command[command.index("--appendonly") + 1] == "yes"
    assert command[command.index("--maxmemory-policy") + 1] == "noeviction"
