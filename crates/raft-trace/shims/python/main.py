"""Runs a Maelstrom node in virtual time. The protocol is described in raft-trace-run/src/maelstrom.rs.

This process prepares everything that all starts have in common, and then forks a fresh node for each of them.
"""

from __future__ import annotations

import gc
import json
import os
import signal
import sys
import traceback
from types import ModuleType
from typing import Any, NoReturn

from . import clocks, limits, sources, streams, threads
from .channel import RESTART, channel, real_exit
from .patching import replace
from .scheduler import scheduler

real_fork = os.fork


def main() -> NoReturn:
    del sys.argv[0]
    path = os.path.abspath(sys.argv[0])
    if not os.path.isfile(path):
        sys.exit(f"There is no file {path}")
    sys.path.insert(0, os.path.dirname(os.path.realpath(path)))
    # These come first, because the standard modules that `prepare` imports keep what they find.
    for part in (clocks, threads, streams, sources, limits):
        part.install()
    replace(os, _exit=channel.exit)
    sources.prepare(path)
    threads.order_futures()
    # A collection in the child would otherwise copy every page that it inherits.
    gc.freeze()
    parent = os.getpid()
    while child := real_fork():
        code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        if code < 0:
            os.write(2, f"The node was ended by a signal: {signal.strsignal(-code)}\n".encode())
        if code != RESTART:
            real_exit(code if code >= 0 else 128 - code)
    threads.start_real_thread(limits.watch, (parent,))
    channel.exit(run_node(path))


def run_node(path: str) -> int:
    """Returns the exit code."""
    streams.open_pipes()
    scheduler.pass_time = pass_time
    start = channel.exchange("{}")
    # Every node then collects its garbage, and runs its finalizers, at the same points.
    gc.collect()
    clocks.seed(start["seed"])
    accept(start)
    module = sys.modules["__main__"] = ModuleType("__main__")
    module.__file__ = path
    try:
        exec(sources.code_of(path), vars(module))
    except SystemExit as request:
        if isinstance(request.code, int) and request.code:
            return request.code
        if request.code:
            print(request.code, file=sys.stderr)
            return 1
    except BaseException as error:
        traceback.print_exception(type(error), error, error.__traceback__ and error.__traceback__.tb_next)
        return 1
    threads.end_main_thread()
    return 0


def pass_time(wake_us: int | None) -> None:
    if wake_us is None and not scheduler.watchers:
        limits.report_deadlock()
    lines = streams.stdout.take_lines()
    # Most answers are empty, and json.dumps is slow.
    answer = f'{{"lines":{json.dumps(lines) if lines else "[]"},"wake":{"null" if wake_us is None else wake_us}}}'
    accept(channel.exchange(answer))


def accept(call: dict[str, Any]) -> None:
    scheduler.now_us = call["us"]
    if "line" in call:
        streams.stdin.add(call["line"])
