"""The node's standard streams, and the ways of waiting for them.

A Maelstrom node reads messages from stdin and writes messages to stdout. A real read would block the whole process, so
`install` replaces the streams with objects in memory, along with the other routes to stdin: os.read, open, select and
poll. A thread that finds no input waits in the scheduler, which runs other threads or lets virtual time pass. The shim
delivers a message with `stdin.add`, and collects the node's messages with `stdout.take_lines`.
"""

from __future__ import annotations

import builtins
import io
import os
import select
import selectors
import sys
from collections import deque
from typing import Any

from .channel import channel
from .limits import report_flood
from .patching import replace
from .scheduler import scheduler

# More output than this in one instant is an endless loop.
LINES_MAX = 1_000

real_select = select.select
real_read = os.read
real_dup = os.dup
real_open = open


class Input(io.RawIOBase):
    """Returns at most one line at a time, because select would not see a second one in the node's buffer."""

    name = "<stdin>"

    def __init__(self) -> None:
        self.unread: deque[bytes] = deque()
        # Descriptor 0 and its duplicates.
        self.descriptors = {0}

    def add(self, line: str) -> None:
        self.unread.append(line.encode() + b"\n")
        scheduler.note_message()

    def readable(self) -> bool:
        return True

    def fileno(self) -> int:
        return 0

    def read(self, size: int = -1, /) -> bytes:
        return self.readall() if size < 0 else self.readline(size)

    def readline(self, size: int | None = -1, /) -> bytes:
        scheduler.current.is_watching = True
        if not self.unread:
            timeout = None if os.get_blocking(0) else 0
            if not scheduler.wait_until(lambda: self.unread, timeout):
                return b""

        line = self.unread.popleft()
        if size is not None and 0 <= size < len(line):
            self.unread.appendleft(line[size:])
            line = line[:size]
        if self.unread:
            # The scheduler slows down a thread that polls in vain, but this one has more to read.
            scheduler.current.short_waits = 0
        return line

    read1 = readline

    def readinto(self, buffer: Any) -> int:
        data = self.read(len(buffer))
        buffer[: len(data)] = data
        return len(data)


class Output(io.RawIOBase):
    name = "<stdout>"

    def __init__(self) -> None:
        self.lines: list[str] = []
        self.unfinished = b""
        # The other end of descriptor 1, for nodes that bypass sys.stdout.
        self.pipe = -1

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        return 1

    def write(self, data: Any) -> int:
        self.add(bytes(data))
        if len(self.lines) > LINES_MAX:
            report_flood(LINES_MAX)
        return len(data)

    def add(self, data: bytes) -> None:
        *lines, self.unfinished = (self.unfinished + data).split(b"\n")
        if lines:
            self.lines += [line.decode(errors="replace") for line in lines if line.strip()]
            scheduler.note_message()

    def drain_pipe(self) -> None:
        while real_select([self.pipe], [], [], 0)[0] and (data := real_read(self.pipe, 1 << 16)):
            self.add(data)

    def take_lines(self) -> list[str]:
        self.drain_pipe()
        lines, self.lines = self.lines, []
        return lines


class Log(io.RawIOBase):
    name = "<stderr>"

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        return 2

    def write(self, data: Any) -> int:
        channel.log.append(bytes(data))
        return len(data)


class Poll:
    """Stands in for select.poll()."""

    def __init__(self) -> None:
        self.masks: dict[int, int] = {}

    def register(self, file: Any, eventmask: int = select.POLLIN | select.POLLOUT) -> None:
        self.masks[descriptor(file)] = eventmask

    modify = register

    def unregister(self, file: Any) -> None:
        del self.masks[descriptor(file)]

    def poll(self, timeout: float | None = None) -> list[tuple[int, int]]:
        readers = [fd for fd, mask in self.masks.items() if mask & select.POLLIN]
        writers = [fd for fd, mask in self.masks.items() if mask & select.POLLOUT]
        seconds = None if timeout is None or timeout < 0 else timeout / 1_000
        readable, writable, _ = virtual_select(readers, writers, [], seconds)
        return [(fd, select.POLLIN) for fd in readable] + [(fd, select.POLLOUT) for fd in writable]


stdin = Input()
stdout = Output()


def install() -> None:
    streams: dict[str, Any] = {"stdin": stdin, "stdout": stdout, "stderr": Log()}
    for name, raw in streams.items():
        text = io.TextIOWrapper(raw, encoding="utf-8", errors="backslashreplace", write_through=True)
        replace(sys, **{name: text, f"__{name}__": text})

    replace(os, read=virtual_read, dup=virtual_dup)
    replace(builtins, open=virtual_open)
    replace(io, open=virtual_open)

    # Every kind of selector becomes the one that is built on select.
    replace(select, select=virtual_select, poll=Poll)
    replace(selectors.SelectSelector, _select=staticmethod(virtual_select))
    kinds = ("Default", "Poll", "Epoll", "Devpoll", "Kqueue")
    replace(selectors, **{f"{kind}Selector": selectors.SelectSelector for kind in kinds})


def open_pipes() -> None:
    """Gives a new node real pipes as descriptors 0 and 1, which asyncio insists on. The input pipe stays empty."""
    os.dup2(os.pipe()[0], 0)
    stdout.pipe, writer = os.pipe()
    os.dup2(writer, 1)


def descriptor(file: Any) -> int:
    return file if isinstance(file, int) else file.fileno()


def virtual_select(readers: Any, writers: Any, others: Any, timeout: float | None = None) -> tuple[list[Any], ...]:
    """Stands in for select.select. Stdin is ready if it has unread lines, and other files are really checked."""
    inputs = [file for file in readers if descriptor(file) in stdin.descriptors]
    real_readers = [file for file in readers if file not in inputs]
    ready: tuple[list[Any], ...] = ([], [], [])

    def is_ready() -> bool:
        nonlocal ready
        if writers:
            stdout.drain_pipe()
        ready = real_select(real_readers, writers, others, 0) if real_readers or writers else ([], [], [])
        if stdin.unread:
            ready[0].extend(inputs)
        return any(ready)

    scheduler.current.is_watching = True
    scheduler.wait_until(is_ready, timeout)
    return ready


def virtual_read(fd: int, size: int) -> bytes:
    if fd not in stdin.descriptors:
        return real_read(fd, size)
    if data := stdin.read(size):
        return data
    raise BlockingIOError


def virtual_dup(fd: int) -> int:
    copy = real_dup(fd)
    if fd in stdin.descriptors:
        stdin.descriptors.add(copy)
    return copy


def virtual_open(file: Any, mode: str = "r", *args: Any, **kwargs: Any) -> Any:
    if file == "/dev/stdin" or isinstance(file, int) and file in stdin.descriptors:
        return stdin if "b" in mode else sys.__stdin__
    return real_open(file, mode, *args, **kwargs)
