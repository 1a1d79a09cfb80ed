"""Writes a trace, for raft-trace, to the file that RAFT_TRACE names."""

import json
import os
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

_lock = threading.Lock()


@contextmanager
def run(name: str) -> Iterator[None]:
    """Marks the start and end of a run: `with run("my test"): ...`"""
    _write({"run": name})
    try:
        yield
    finally:
        _write({"end": name})


def trace(server: object, **fields: object) -> None:
    """Writes what is new on a server. Call it after a whole change, before you release the lock of the server:

    trace(self.id, role="leader", term=self.term, vote=self.vote, log=[entry.term for entry in self.log])
    """
    _write({"ns": time.time_ns(), "server": server, **fields})


def _write(line: dict[str, object]) -> None:
    if path := os.environ.get("RAFT_TRACE"):
        with _lock, open(path, "ab", buffering=0) as file:
            file.write(json.dumps(line, default=str).encode() + b"\n")
