"""Puts threads and locks under the scheduler.

The standard library builds conditions, events, semaphores, barriers, timers, queues and executors from these two in
plain Python, so they follow.

Each threading.Thread gets a real thread and a VirtualThread, whose gate holds it until the scheduler chooses it. The
functions `start`, `join` and `is_alive` replace the methods of threading.Thread, which is why they take `self`.
"""

from __future__ import annotations

import _thread
import itertools
import queue
import sys
import threading
import time
from collections.abc import Callable
from typing import Any

from .channel import channel
from .patching import replace
from .scheduler import VirtualThread, scheduler

start_real_thread = _thread.start_new_thread
default_excepthook = threading.excepthook
internals = vars(threading)
# The threads that have started and not ended, each with the threads that wait to join it.
alive: dict[threading.Thread, list[VirtualThread]] = {}
hashes = itertools.count(1)


def install() -> None:
    replace(threading, Lock=Lock, _allocate_lock=Lock, _CRLock=None, _time=time.monotonic)
    replace(threading.Thread, start=start, join=join, is_alive=is_alive, __hash__=stable_hash)
    alive[threading.main_thread()] = []
    replace(queue, SimpleQueue=vars(queue)["_PySimpleQueue"], time=time.monotonic)
    replace(_thread, start_new_thread=start_function)


def order_futures() -> None:
    """Sets of futures are ordered by address, which differs between processes. Call this after the node's imports."""
    if futures := sys.modules.get("concurrent.futures"):
        replace(futures.Future, __hash__=stable_hash)
    if asyncio := sys.modules.get("asyncio"):
        as_completed = asyncio.as_completed
        replace(asyncio.tasks, Task=type("Task", (asyncio.Task,), {"__hash__": stable_hash}))
        replace(asyncio, as_completed=lambda fs, **rest: as_completed([*map(asyncio.ensure_future, fs)], **rest))


def stable_hash(self: Any) -> int:
    if not hasattr(self, "_stable_hash"):
        self._stable_hash = next(hashes)
    return self._stable_hash


class Lock:
    def __init__(self) -> None:
        self._at_fork_reinit()

    def _at_fork_reinit(self) -> None:
        self.is_held = False
        self.waiters: list[VirtualThread] = []

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if not self.is_held:
            scheduler.maybe_give_way()
        if self.is_held:
            seconds = None if timeout < 0 else timeout
            if not blocking or not scheduler.wait_until(lambda: not self.is_held, seconds, self.waiters):
                return False
        self.is_held = True
        return True

    def release(self) -> None:
        if not self.is_held:
            raise RuntimeError("release unlocked lock")
        self.is_held = False
        for thread in self.waiters:
            scheduler.wake(thread)

    def locked(self) -> bool:
        return self.is_held

    __enter__ = acquire

    def __exit__(self, *_: object) -> None:
        self.release()


def start(self: Any) -> None:
    if self.ident is not None:
        raise RuntimeError("threads can only be started once")

    thread = VirtualThread()
    thread.ident = self._ident = start_real_thread(run, (self, thread))
    internals["_active"][thread.ident] = self
    alive[self] = []
    # Nobody waits for this event, so its lock is not needed.
    self._started._flag = True
    # In CPython the new thread nearly always runs first, and nodes rely on that when its closure reads a loop variable.
    scheduler.give_way_to(thread)


def start_function(function: Callable[..., object], args: tuple[object, ...], kwargs: Any = None) -> int | None:
    thread = threading.Thread(target=function, args=args, kwargs=kwargs, daemon=True)
    thread.start()
    return thread.ident


def run(self: Any, thread: VirtualThread) -> None:
    """The body of the real thread."""
    thread.gate.acquire()
    try:
        self.run()
    except BaseException as error:
        self._invoke_excepthook(self)
        # Plain Python would print the exception and go on, but here nobody would see it.
        if threading.excepthook is default_excepthook and not isinstance(error, SystemExit):
            channel.exit(1)

    del internals["_active"][thread.ident]
    end(self)
    scheduler.leave()


def end(self: threading.Thread) -> None:
    for thread in alive.pop(self):
        scheduler.wake(thread)


def join(self: threading.Thread, timeout: float | None = None) -> None:
    if self.ident is None:
        raise RuntimeError("cannot join thread before it is started")
    if self is threading.current_thread():
        raise RuntimeError("cannot join current thread")
    scheduler.wait_until(lambda: self not in alive, timeout, alive.get(self))


def is_alive(self: threading.Thread) -> bool:
    return self in alive


def end_main_thread() -> None:
    """Returns when only daemons are left."""
    end(threading.main_thread())
    while thread := next((thread for thread in alive if not thread.daemon), None):
        thread.join()
