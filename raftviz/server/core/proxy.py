"""How people reach the server: straight, or through proxies, which may show it in a folder of their host.

A proxy tells it by headers, and anybody can send those. So whose request it is, by which people are bounded, is
taken from the proxies alone that a setting names. The folder changes nothing but the answer's own links, so
any request may name it.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network
from typing import Any

from raftviz.errors import Error, shown

Environ = dict[str, Any]
IpNetwork = IPv4Network | IPv6Network

_FOLDER = re.compile(r"(?:/(?!\.{1,2}(?:/|$))[A-Za-z0-9._~-]+)+")
_LONGEST_FOLDER = 200
_ORIGIN = re.compile(r"(https?)://([\w.-]+|\[[0-9a-f:.]+\])(:\d+)?", re.ASCII)
_USUAL_PORTS = {"http": ":80", "https": ":443"}
_WITH_PORT = re.compile(r"\[([^\]]+)\](?::\d+)?|([^:]+):\d+")


@dataclass(frozen=True, slots=True)
class Deployment:
    """What stands before the server.

    `prefix` is the folder in which browsers find it, such as "/raft"; a proxy's X-Forwarded-Prefix goes before it.
    `proxies` are the networks whose X-Forwarded-For is believed. `shared` is the address by which others in the
    network find this machine, for links on pages that were opened at the machine itself.
    """

    prefix: str = ""
    proxies: tuple[IpNetwork, ...] = ()
    shared: str = ""

    def settle(self, environ: Environ) -> None:
        """Write into a request's WSGI environment where the pages lie, and whose request it is."""
        told = environ.get("HTTP_X_FORWARDED_PREFIX", "")
        prefix = folder(told) if told else self.prefix
        if prefix:
            path = environ.get("PATH_INFO", "")
            environ["SCRIPT_NAME"] = prefix
            if f"{path}/".startswith(f"{prefix}/"):
                environ["PATH_INFO"] = path.removeprefix(prefix) or "/"
        if self.proxies:
            environ["REMOTE_ADDR"] = self._sender(
                environ.get("REMOTE_ADDR", ""), environ.get("HTTP_X_FORWARDED_FOR", "")
            )

    def _sender(self, peer: str, forwarded: str) -> str:
        """The last address on the way here that is no trusted proxy's; each proxy adds the one it hears from."""
        way = [each.strip() for each in forwarded.split(",") if each.strip()]
        sender = peer
        while way and self._is_trusted(sender):
            with_port = _WITH_PORT.fullmatch(way[-1])
            before = (with_port[1] or with_port[2]) if with_port else way[-1]
            if _address(before) is None:
                break
            sender = before
            way.pop()
        return sender

    def _is_trusted(self, text: str) -> bool:
        return is_within(text, self.proxies)


def is_own_page(origin: str | None, environ: Environ) -> bool:
    """Whether a page of `origin` is one of ours, so that it may connect: it has the host that the request names.

    Many a proxy says neither that it speaks https nor on which port, so the scheme does not count, nor the port
    where the request names none. Over https browsers also say it themselves, in a header that no page can write.
    """
    if environ.get("HTTP_SEC_FETCH_SITE") == "same-origin":
        return True
    page = _ORIGIN.fullmatch((origin or "").lower())
    if page is None:
        return False
    scheme, name, port = page.groups(default="")
    known = (name + port, name, f"{name}{port or _USUAL_PORTS[scheme]}")
    told = (environ.get("HTTP_HOST", ""), environ.get("HTTP_X_FORWARDED_HOST", ""))
    return any(each.split(",")[0].strip().lower() in known for each in told)


def is_within(text: str, networks: Iterable[IpNetwork]) -> bool:
    """Whether a text is an address in one of these networks."""
    address = _address(text)
    return address is not None and any(address in network for network in networks)


def is_local(host: str) -> bool:
    """Whether a request's Host names the machine by what every machine calls itself."""
    name = host.rpartition(":")[0] if re.search(r":\d+$", host) else host
    address = _address(name.strip("[]"))
    return name == "localhost" or (address is not None and address.is_loopback)


def _address(text: str) -> IPv4Address | IPv6Address | None:
    """Read an address; an IPv4 one may come in the clothes of IPv6."""
    try:
        address = ip_address(text.partition("%")[0])
    except ValueError:
        return None
    return (address.ipv4_mapped or address) if isinstance(address, IPv6Address) else address


def folder(text: str) -> str:
    """Return a path as a prefix of paths: "/raft" for "/raft/"; "" for the root, and for what is no plain path."""
    path = text.strip().rstrip("/")
    return path if len(path) <= _LONGEST_FOLDER and _FOLDER.fullmatch(path) else ""


def prefix_of(text: str) -> str:
    """Read the setting RAFTVIZ_PREFIX. Raises Error."""
    found = folder(text)
    if text.strip().strip("/") and not found:
        raise Error(kind="setting.prefix", where="RAFTVIZ_PREFIX", text=shown(text))
    return found


def networks_of(text: str, setting: str) -> tuple[IpNetwork, ...]:
    """Read a setting that holds addresses or networks, with commas or spaces between. Raises Error."""
    found = []
    for each in text.replace(",", " ").split():
        try:
            found.append(ip_network(each))
        except ValueError:
            raise Error(kind="setting.networks", where=setting, text=shown(each)) from None
    return tuple(found)
