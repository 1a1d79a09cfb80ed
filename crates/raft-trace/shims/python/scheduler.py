"""Owns virtual time, and decides which of the node's threads runs.

Each thread of the node is a real thread, but all except one are held at their gates. A thread runs until it waits, or
until it gives way at a lock. The seed then chooses the next one. When no thread can run, time has to pass: the shim
answers raft-trace, and the next call tells the time.

Two kinds of threads would make a run endless or slow. A thread that spins never waits, so the turns of its loops are
counted, and it is suspended when they run out. A thread that polls waits very briefly again and again, so its waits are
stretched until a message gives it something to do.
"""

from __future__ import annotations

import _thread
import math
import random
import sys
from collections.abc import Callable

# A thread that keeps waiting for less than this is polling.
POLL_US = 10_000
SHORT_WAITS_MAX = 5
# A node with long timeouts polls less often, up to this limit.
SLOW_POLL_US = 100_000
# A thread that goes around its loops this often without waiting is spinning. From then on it gets fewer turns: a few
# after each message, and even fewer when only time has passed.
TURNS_MAX = 5_000
MESSAGE_TURNS_MAX = 200
IDLE_TURNS_MAX = 40
# A wait of zero seconds counts as this many turns.
TURNS_PER_POLL = 25
# A thread that has run out of turns is treated as if it polled at this interval.
SPIN_WAIT_US = 1_000
GIVE_WAY_CHANCE = 0.25

# Python's own table, with an entry for each import in progress.
import_locks: dict[str, object] = sys.modules["_frozen_importlib"]._module_locks


class VirtualThread:
    def __init__(self) -> None:
        # The thread blocks on this real lock until another thread releases it.
        self.gate = _thread.allocate_lock()
        self.gate.acquire()
        self.ident = _thread.get_ident()
        self.is_waiting = False
        self.short_waits = 0
        self.turns_max = self.turns_left = TURNS_MAX
        # Whether it has looked at the clock or the input since it last waited. A thread that does neither may be
        # counting its sleeps, so they must not be stretched.
        self.is_watching = False

    def begin_wait(self, seconds: float | None) -> bool:
        """Counts a wait and renews the thread's turns. Returns whether the thread is polling."""
        is_short = seconds is not None and seconds * 1e6 < POLL_US
        self.short_waits = self.short_waits + 1 if is_short else 0
        is_polling = self.short_waits > SHORT_WAITS_MAX and self.is_watching

        self.is_watching = False
        self.turns_max = self.turns_left = TURNS_MAX
        return is_polling


class Scheduler:
    def __init__(self) -> None:
        self.now_us = self.last_message_us = self.longest_silence_us = 0
        self.random = random.Random(0)
        self.current = VirtualThread()
        self.runnable: list[VirtualThread] = []
        self.deadlines_us: dict[VirtualThread, int] = {}
        # The threads that wait for input or for a file descriptor.
        self.watchers: dict[VirtualThread, Callable[[], object]] = {}
        # The threads whose deadline is stretched, with the deadline that they asked for.
        self.pollers: dict[VirtualThread, int] = {}
        self.is_choosing = False
        # Answers with the next deadline, and returns at the next call.
        self.pass_time: Callable[[int | None], None] = lambda _: None

    def wait_until(
        self, is_ready: Callable[[], object], seconds: float | None, waiters: list[VirtualThread] | None = None
    ) -> bool:
        """Returns False after a timeout. Whoever makes `is_ready` true must wake `waiters`; without them, the scheduler
        asks `is_ready` whenever no thread can run."""
        if is_ready():
            return True
        if seconds is not None and seconds <= 0:
            self.turn(TURNS_PER_POLL)
            return bool(is_ready())

        # A real wait never ends exactly on time, and nodes rely on that when they compare times with `>`.
        end_us = None if seconds is None or seconds == math.inf else self.now_us + math.ceil(seconds * 1e6) + 1
        thread = self.current
        is_polling = thread.begin_wait(seconds)
        while end_us is None or self.now_us < end_us:
            if waiters is None:
                self.watchers[thread] = is_ready
            else:
                waiters.append(thread)
            self.suspend(end_us, is_polling)
            if waiters and thread in waiters:
                waiters.remove(thread)
            if is_ready():
                return True
        return False

    def sleep(self, seconds: float | None) -> None:
        self.wait_until(lambda: False, seconds, [])

    def turn(self, count: int = 1) -> None:
        """Counts the turns of a loop. Time passes for a thread that spins, as if it were polling."""
        thread = self.current
        thread.turns_left -= count
        if thread.turns_left < 0 and not self.is_choosing:
            last_message_us = self.last_message_us
            self.suspend(self.now_us + SPIN_WAIT_US, is_polling=True)
            thread.turns_max = MESSAGE_TURNS_MAX
            thread.turns_left = IDLE_TURNS_MAX if self.last_message_us == last_message_us else MESSAGE_TURNS_MAX

    def note_message(self) -> None:
        """A message has arrived or left, so the threads that poll may find something to do."""
        self.longest_silence_us = max(self.longest_silence_us, self.now_us - self.last_message_us)
        self.last_message_us = self.now_us
        self.current.turns_left = self.current.turns_max
        self.deadlines_us.update(self.pollers)

    def maybe_give_way(self) -> None:
        # An import holds a real lock, and a finalizer can take a lock in the middle of `choose`.
        if self.runnable and not import_locks and not self.is_choosing and self.random.random() < GIVE_WAY_CHANCE:
            self.runnable.append(self.current)
            self.switch()

    def give_way_to(self, new: VirtualThread) -> None:
        thread = self.current
        self.runnable.append(thread)
        self.current = new
        new.gate.release()
        thread.gate.acquire()

    def wake(self, thread: VirtualThread) -> None:
        if thread.is_waiting:
            thread.is_waiting = False
            self.deadlines_us.pop(thread, None)
            self.watchers.pop(thread, None)
            self.pollers.pop(thread, None)
            self.runnable.append(thread)

    def leave(self) -> None:
        """Hands over for the last time, when the current thread ends."""
        self.choose().gate.release()

    def suspend(self, end_us: int | None, is_polling: bool) -> None:
        """Blocks the current thread until it is woken or its deadline has come."""
        thread = self.current
        if end_us is not None:
            if is_polling:
                self.pollers[thread] = end_us
                end_us = self.next_poll_us()
            self.deadlines_us[thread] = end_us
        thread.is_waiting = True
        self.switch()

    def next_poll_us(self) -> int:
        """The longer nothing happens, the less often a thread polls, so a timer can be late by a fifth of that time.

        The longest silence is about an election timeout, and a fiftieth of that is about a message's latency.
        """
        shortest_us = min(max(POLL_US, self.longest_silence_us // 50), SLOW_POLL_US)
        return self.now_us + max(shortest_us, (self.now_us - self.last_message_us) // 5)

    def switch(self) -> None:
        thread = self.current
        chosen = self.choose()
        if chosen is not thread:
            chosen.gate.release()
            thread.gate.acquire()

    def choose(self) -> VirtualThread:
        """Makes a random runnable thread the current one, after letting time pass until there is one."""
        self.is_choosing = True
        if not self.runnable:
            self.wake_ready()
        while not self.runnable:
            self.pass_time(min(self.deadlines_us.values(), default=None))
            self.wake_ready()

        count = len(self.runnable)
        self.current = self.runnable.pop(self.random.randrange(count) if count > 1 else 0)
        self.is_choosing = False
        return self.current

    def wake_ready(self) -> None:
        for thread, deadline_us in list(self.deadlines_us.items()):
            if deadline_us <= self.now_us:
                self.wake(thread)
        for thread, is_ready in list(self.watchers.items()):
            if is_ready():
                self.wake(thread)


scheduler = Scheduler()
