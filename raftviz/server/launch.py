"""Server startup: read the settings, open the listener and the storage, and print the URL."""

import logging
import operator
import os
import socket
import sys
import threading
import time
import webbrowser
from collections.abc import Callable
from dataclasses import replace
from ipaddress import ip_address

from raftviz.engine.core import gc
from raftviz.errors import Error
from raftviz.i18n.console import console_text
from raftviz.i18n.locale import system_language
from raftviz.server.app import create_app
from raftviz.server.content.program import LocalProgram
from raftviz.server.core.limits import Limits
from raftviz.server.core.logs import NullLogger, configure_logging, one_line
from raftviz.server.core.proxy import is_local
from raftviz.server.core.settings import Settings
from raftviz.server.credentials import generate_teacher_key, owner_secret
from raftviz.server.http.locale import translate, ui_catalogs
from raftviz.server.http.owner import Owner, SignInTokens
from raftviz.server.http.teacher_key import GeneratedKey
from raftviz.server.listener import (
    CLIENT_SHARE,
    CONNECTION_SHARE,
    WILDCARD_HOSTS,
    BoundedListener,
    addresses,
    network_addresses,
    raise_file_limit,
    url,
)
from raftviz.server.manager.open_polls import PollMarks
from raftviz.server.network_access import NetworkAccess, StoppableListener
from raftviz.server.patches import SharedFrames
from raftviz.server.port import open_port, remember_port
from raftviz.server.shutdown import shut_down_on_signal
from raftviz.server.storage import RoomStore
from raftviz.server.storage.own_records import RecordStore
from raftviz.server.storage.poll_marks import FolderPollMarks
from raftviz.server.storage.sqlite_folder import FolderRoomStore
from raftviz.server.storage.sqlite_own_records import SqliteRecordStore
from raftviz.utils.streams import configure_output

IDLE_SECONDS = 30
"""Keep-alive timeout between two requests on a connection."""
STALLED_SECONDS = 60
"""Timeout for a single HTTP read or write."""

_CANNOT_START = 2
"""The exit status of any command that cannot run as it was given. 1 would mean a failed check."""

_log = logging.getLogger("raftviz.rooms")


def run(
    server: Callable[..., object],
    run_blocking: Callable[..., object] = operator.call,
    find_addresses: Callable[[], list[str]] | None = network_addresses,
    program: LocalProgram | None = None,
) -> None:
    """Serve with eventlet's `wsgi.server` until interrupted. See `Settings` for configuration.

    `run_blocking` calls a function in a native thread, as eventlet's `tpool.execute` does.
    `find_addresses` returns the addresses that the Teach dialog may open to the network. If it is
    None, the dialog cannot open any. `program` is the user's own Raft, for `raftviz lab open`.
    """

    def serve_on(bounded: BoundedListener) -> None:
        server(
            bounded,
            bounded.wrap_app(app),
            max_size=2
            * connections,  # `bounded` enforces the limit; finished tasks linger briefly.
            log_output=False,
            log=NullLogger(),
            keepalive=IDLE_SECONDS,
            socket_timeout=STALLED_SECONDS,
        )

    def start_network_listener(extra: StoppableListener) -> None:
        socketio.start_background_task(extra.run, lambda each: serve_on(main.sharing_limit(each)))

    configure_output()
    # First, so that invalid settings are logged too.
    configure_logging(os.environ.get("RAFTVIZ_LOG") == "json")
    try:
        settings = (Settings.for_program if program else Settings.from_environment)(os.environ)
        deployment = settings.deployment
        listener, wanted_port = open_port(settings, serves_program=program is not None)
        port = int(listener.getsockname()[1])
        remember_port(settings, port)
        reachable = [url(address, port) for address in addresses(settings.host)]
        if settings.host in WILDCARD_HOSTS and not is_local(reachable[0].removeprefix("http://")):
            deployment = replace(deployment, shared=reachable[0])
        network = None
        if find_addresses and settings.offers_network_access and _is_loopback(listener):
            owner = Owner(port, owner_secret(settings))
            network = NetworkAccess(port, find_addresses, start_network_listener, owner)
        # The server of a program stores no classes, so there is nothing to sign in for.
        tokens = None if program else SignInTokens(is_printed=not settings.is_service)
        connections = int(raise_file_limit() * CONNECTION_SHARE)
        limits = Limits(retention_days=settings.days)
        limits = replace(limits, clients=min(limits.clients, int(connections * CLIENT_SHARE)))
        disk, manager = (
            _open_redis_store(settings, limits, run_blocking)
            if settings.redis
            else (_open_sqlite_store(port, settings, limits), None)
        )
        app = create_app(
            limits,
            lesson_files=settings.lesson_files,
            deployment=deployment,
            disk=disk,
            metrics_readers=settings.metrics,
            manager=manager,
            teacher_key="" if program else _teacher_key(settings, disk),
            network=network,
            program=program,
            tokens=tokens,
            poll_marks=_poll_marks(settings, disk),
            record_store=_record_store(settings, disk),
            offers_engine=settings.engine,
        )
    except Error as error:
        print(f"raftviz: {error.localize(system_language())}", file=sys.stderr)
        sys.exit(_CANNOT_START)
    socketio = app.extensions["socketio"]
    readiness = app.extensions["readiness"]
    app.extensions["rooms"].storage_failed = disk is None and settings.data is not None
    socketio.start_background_task(
        shut_down_on_signal, socketio, app.extensions["rooms"], readiness
    )
    socketio.start_background_task(_announce, reachable, wanted_port, port, settings, tokens)
    socketio.start_background_task(readiness.mark_started)
    if program and (program.watched or program.sources):
        socketio.start_background_task(app.extensions["program_rooms"].watch)
    # A full garbage collection would block the server while it scans every event of every room.
    # Freeze the existing objects, and collect the rest at idle moments.
    gc.reduce_gc_frequency()
    socketio.start_background_task(app.extensions["cleanup"].collect_garbage)
    socketio.start_background_task(app.extensions["cleanup"].maintain_storage)
    full = "\n".join(translate("connections.full", language) for language in ui_catalogs())
    main = BoundedListener(
        listener, connections, full, time.monotonic, socketio.sleep, socketio.start_background_task
    )
    serve_on(main)


def _is_loopback(listener: socket.socket) -> bool:
    return ip_address(listener.getsockname()[0]).is_loopback


def _open_sqlite_store(port: int, settings: Settings, limits: Limits) -> RoomStore | None:
    """Open the room database for `port`.

    Return None if persistence is off or, with a warning, if opening fails.
    """
    if settings.data is None:
        return None
    try:
        return FolderRoomStore(settings.data, port, settings.data_bytes, limits)
    except Error as error:
        _log.warning("%s", one_line(error.localize(system_language()), 500))
        return None


def _open_redis_store(
    settings: Settings, limits: Limits, run_blocking: Callable[..., object]
) -> tuple[RoomStore, SharedFrames]:
    """Return the Redis room store and the Socket.IO manager that relays between processes. Raises Error."""
    try:
        from raftviz.server.storage.redis import RedisClient
        from raftviz.server.storage.redis_rooms import RedisRoomStore
    except ImportError:
        raise Error(kind="redis.missing", where="RAFTVIZ_REDIS_URL") from None
    disk = RedisRoomStore(RedisClient(settings.redis, settings.lease, run_blocking), limits)
    return disk, SharedFrames(channel="raftviz")


def _teacher_key(settings: Settings, disk: RoomStore | None) -> str | GeneratedKey:
    """Return the configured key, or generate one and keep it with the rooms. Raises Error."""
    if settings.teacher_key:
        return settings.teacher_key
    if not settings.redis:
        return generate_teacher_key(settings)
    from raftviz.server.storage.redis_key import TEACHER_KEY, RedisTeacherKey
    from raftviz.server.storage.redis_rooms import RedisRoomStore

    assert isinstance(disk, RedisRoomStore)
    key = RedisTeacherKey(disk.store)
    threading.Thread(target=key.create, daemon=True).start()  # Redis may still be starting.
    _log.info("%s", console_text("serve.key.redis", system_language(), name=TEACHER_KEY))
    return GeneratedKey(key.read, protects_answers=settings.protects_answers)


def _poll_marks(settings: Settings, disk: RoomStore | None) -> PollMarks | None:
    """Return the marks of open polls, which are kept with the rooms."""
    if not settings.redis:
        return FolderPollMarks(settings.data_folder) if settings.data_folder else None
    from raftviz.server.storage.redis_poll_marks import RedisPollMarks
    from raftviz.server.storage.redis_rooms import RedisRoomStore

    assert isinstance(disk, RedisRoomStore)
    return RedisPollMarks(disk.store)


def _record_store(settings: Settings, disk: RoomStore | None) -> RecordStore | None:
    """Return the store for the teacher's own lessons and lectures, which are kept with the rooms."""
    if not settings.redis:
        return SqliteRecordStore(settings.data_folder) if settings.data_folder else None
    from raftviz.server.storage.redis_own_records import RedisRecordStore
    from raftviz.server.storage.redis_rooms import RedisRoomStore

    assert isinstance(disk, RedisRoomStore)
    return RedisRecordStore(disk.store)


def _announce(
    reachable: list[str], wanted: int, port: int, settings: Settings, tokens: SignInTokens | None
) -> None:
    """Print the server's URLs and, if configured, open the first one in a browser."""
    address, *others = reachable
    lang = system_language()
    if wanted not in (0, port):
        taken = console_text("serve.taken", lang, wanted=str(wanted), port=str(port))
        print(f"raftviz: {taken}", flush=True)
    print(console_text("serve.at", lang, address=address), flush=True)
    if others:
        urls = console_text("serve.or", lang).join(others)
        print(f"raftviz: {console_text('serve.others', lang, addresses=urls)}", flush=True)
    if tokens and tokens.printed:
        link = console_text("serve.token", lang, address=f"{address}/?token={tokens.printed}")
        print(f"raftviz: {link}", flush=True)
    if settings.open_browser:
        try:
            webbrowser.open(f"{address}/?token={tokens.browser}" if tokens else address)
        except webbrowser.Error:
            print(f"raftviz: {console_text('serve.browser', lang, address=address)}", flush=True)
