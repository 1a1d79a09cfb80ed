"""Runs a Maelstrom node that has one thread in virtual time: see src/run/maelstrom.rs.

The node runs until it would wait: in sleep, select, an event loop, or for its input. Then the shim answers with what
the node has written, and the next call tells the time.
"""

from __future__ import annotations

import io
import json
import math
import os
import random
import runpy
import select
import selectors
import sys
import threading
import time
from collections import deque
from collections.abc import Callable
from typing import Any, NoReturn

# A node that waits for less than this polls.
POLL_US = 10_000
# So many polls in a row without a message show that the node is idle.
POLLS_MAX = 5
# More output than this before the node waits is a loop. The world then says so.
LINES_MAX = 10_000
EPOCH_US = 1_700_000_000_000_000

real_select = select.select


class World:
    """The node's clock, input and output."""

    def __init__(self) -> None:
        self.calls, self.answers = os.fdopen(os.dup(0), "rb"), os.fdopen(os.dup(1), "wb")
        # The node reads from a real pipe, which asyncio needs.
        pipe, self.pipe = os.pipe()
        os.dup2(pipe, 0)
        os.dup2(2, 1)
        self.unread: deque[bytes] = deque()
        self.lines: list[str] = []
        self.now = self.polls = self.last_message = 0
        self.read_call()

    def read_call(self) -> None:
        text = self.calls.readline()
        if not text:
            os._exit(0)
        call = json.loads(text)
        self.now, self.polls = call["us"], 0
        if "seed" in call:
            random.seed(call["seed"])
        if "line" in call:
            self.last_message = self.now
            line = json.dumps(call["line"]).encode() + b"\n"
            self.unread.extend(line[start : start + 4096] for start in range(0, len(line), 4096))

    def wait(self, wake: float) -> None:
        """Answers, and returns at the next call."""
        answer = {"lines": self.lines, "wake": None if wake == math.inf else math.ceil(wake)}
        self.answers.write(json.dumps(answer).encode() + b"\n")
        self.answers.flush()
        self.lines = []
        self.read_call()

    def next_poll(self) -> float:
        """The longer nothing happens, the less often the node polls. A timer is late by at most a fifth."""
        return self.now + max(POLL_US, (self.now - self.last_message) / 5)

    def has_input(self) -> bool:
        """Fills the pipe with one line at a time: select would not see a second one in the node's buffer."""
        if real_select([0], [], [], 0)[0]:
            return True
        if not self.unread:
            return False
        os.write(self.pipe, self.unread.popleft())
        return True

    def until(self, is_ready: Callable[[], object], seconds: float | None) -> None:
        end = math.inf if seconds is None else self.now + math.ceil(seconds * 1e6)
        is_poll = end < self.now + POLL_US
        self.polls += 1
        while True:
            self.has_input()
            if is_ready() or (self.now >= end and self.polls < POLLS_MAX):
                return
            self.wait(self.next_poll() if is_poll else end)

    def sleep(self, seconds: float) -> None:
        end = self.now + math.ceil(seconds * 1e6)
        while self.now < end:
            self.wait(end if self.has_input() or seconds * 1e6 >= POLL_US else self.next_poll())

    def select(self, read: Any, write: Any, other: Any, timeout: float | None = None) -> Any:
        self.until(lambda: any(real_select(read, write, other, 0)), timeout)
        return real_select(read, write, other, 0)


class Input(io.RawIOBase):
    def readable(self) -> bool:
        return True

    def fileno(self) -> int:
        return 0

    def readinto(self, buffer: Any) -> int:
        world.until(world.has_input, None)
        return os.readv(0, [buffer])


class Output(io.RawIOBase):
    name, rest = "<stdout>", b""

    def writable(self) -> bool:
        return True

    def write(self, data: Any) -> int:
        *lines, self.rest = (self.rest + bytes(data)).split(b"\n")
        world.lines += [line.decode() for line in lines if line.strip()]
        world.last_message = world.now
        if len(world.lines) > LINES_MAX:
            world.wait(world.now)
        return len(data)


class Selector(selectors.SelectSelector):
    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        poll = super().select
        world.until(lambda: poll(0), timeout)
        return poll(0)


def refuse_thread(_: threading.Thread) -> NoReturn:
    print("This node starts a thread, so it cannot run in virtual time.", file=sys.stderr, flush=True)
    os._exit(1)


world = World()
replaced: list[tuple[object, str, object]] = [
    (time, "time", lambda: (EPOCH_US + world.now) / 1e6),
    (time, "time_ns", lambda: (EPOCH_US + world.now) * 1000),
    (time, "sleep", world.sleep),
    (select, "select", world.select),
    (selectors, "DefaultSelector", Selector),
    (threading.Thread, "start", refuse_thread),
]
for clock in ("monotonic", "perf_counter"):
    replaced += [(time, clock, lambda: world.now / 1e6), (time, f"{clock}_ns", lambda: world.now * 1000)]
for owner, name, value in replaced:
    setattr(owner, name, value)
sys.stdin = io.TextIOWrapper(io.BufferedReader(Input()), encoding="utf-8")
sys.stdout = io.TextIOWrapper(Output(), encoding="utf-8", write_through=True)
del sys.argv[0]
sys.path[0] = os.path.dirname(os.path.abspath(sys.argv[0]))
runpy.run_path(sys.argv[0], run_name="__main__")
