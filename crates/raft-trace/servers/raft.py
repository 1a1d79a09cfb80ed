"""A complete Raft server that you can copy. Test it with: raft-trace run -- python3 raft.py"""

from __future__ import annotations

import json
import random
import sys
from typing import Any

Json = dict[str, Any]


class Raft:
    def __init__(self, now: int, server: str, servers: list[str], seed: int, saved: Json | None) -> None:
        self.me, self.others = server, [name for name in servers if name != server]
        self.now, self.random, self.majority = now, random.Random(seed), len(servers) // 2 + 1
        saved = saved or {"term": 0, "vote": None, "log": []}
        self.term, self.vote, self.log = saved["term"], saved["vote"], saved["log"]
        self.role, self.commit, self.applied, self.register = "follower", 0, 0, None
        self.outbox: list[Json] = []
        self.reset_timer()

    def reset_timer(self) -> None:
        self.wake = self.now + self.random.randint(150_000, 300_000)

    def send(self, to: str, kind: str, **fields: object) -> None:
        self.outbox.append({"to": to, "type": kind, "term": self.term, **fields})

    def term_at(self, index: int) -> int:
        return int(self.log[index - 1]["term"]) if index else 0

    def time_out(self) -> None:
        if self.role == "leader":
            for to, index in self.before.items():
                previous = {"index": index, "index_term": self.term_at(index)}
                self.send(to, "AppendEntries", **previous, entries=self.log[index:], commit=self.commit)
            self.wake = self.now + 50_000
        else:
            self.role, self.term, self.vote, self.votes = "candidate", self.term + 1, self.me, {self.me}
            for to in self.others:
                self.send(to, "RequestVote", index=len(self.log), index_term=self.term_at(len(self.log)))
            self.reset_timer()

    def receive(self, m: Json) -> None:
        if m["term"] > self.term:
            if self.role == "leader":
                self.reset_timer()
            self.role, self.term, self.vote = "follower", m["term"], None
        sender, is_current = m["from"], m["term"] == self.term
        if m["type"] == "RequestVote":
            is_up_to_date = (m["index_term"], m["index"]) >= (self.term_at(len(self.log)), len(self.log))
            if ok := is_current and is_up_to_date and self.vote in (None, sender):
                self.vote = sender
                self.reset_timer()
            self.send(sender, "RequestVoteReply", ok=ok)
        elif m["type"] == "RequestVoteReply" and is_current and self.role == "candidate" and m["ok"]:
            self.votes.add(sender)
            if len(self.votes) >= self.majority:
                self.role, self.wake, self.match = "leader", self.now, dict.fromkeys(self.others, 0)
                self.before: dict[str, int] = dict.fromkeys(self.others, len(self.log))  # nextIndex - 1
        elif m["type"] == "AppendEntries":
            if is_current:
                self.role = "follower"
                self.reset_timer()
            last = m["index"] + len(m["entries"])
            if ok := is_current and m["index"] <= len(self.log) and self.term_at(m["index"]) == m["index_term"]:
                if last > len(self.log) or self.log[m["index"] : last] != m["entries"]:
                    self.log[m["index"] :] = m["entries"]
                self.commit = max(self.commit, min(m["commit"], last))
            self.send(sender, "AppendEntriesReply", ok=ok, index=last if ok else self.commit)
        elif m["type"] == "AppendEntriesReply" and is_current and self.role == "leader":
            self.match[sender] = max(self.match[sender], m["index"] if m["ok"] else 0)
            self.before[sender] = max(self.match[sender], min(m["index"], len(self.log)))
            index = sorted([*self.match.values(), len(self.log)])[-self.majority]
            if index > self.commit and self.term_at(index) == self.term:
                self.commit = index

    def call(self, line: Json) -> Json:
        self.now, self.outbox, replies = line["us"], [], []
        if "receive" in line:
            self.receive(line["receive"])
        elif (request := line.get("write") or line.get("read")) and self.role == "leader":
            self.log.append({"term": self.term, "value": f"{'write' if 'write' in line else 'read'} {request}"})
        if self.now >= self.wake:
            self.time_out()
        for entry in self.log[self.applied : self.commit]:
            kind, request = entry["value"].split()
            self.applied, self.register = self.applied + 1, int(request) if kind == "write" else self.register
            replies.append({"id": int(request), "value": self.register})
        stable = {"term": self.term, "vote": self.vote, "log": self.log}
        state = {**stable, "role": self.role, "commit": self.commit}
        return {**state, "save": stable, "send": self.outbox, "replies": replies, "wake": self.wake}


raft = None
for line in map(json.loads, sys.stdin):
    if raft is None or "start" in line:
        raft = Raft(line["us"], **line["start"])
    print(json.dumps(raft.call(line)), flush=True)
