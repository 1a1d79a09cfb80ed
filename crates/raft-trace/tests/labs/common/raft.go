package raft

import (
	"bytes"
	"math/rand"
	"time"

	"course/labgob"
	"course/labrpc"
)

type entry struct {
	Term    int
	Command interface{}
}

// Raft's fields belong to the functions that are passed to locked.
type Raft struct {
	style
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister
	applyCh   chan ApplyMsg

	term, votedFor int
	// log[0] stands for the snapshot.
	log      []entry
	base     int
	snapshot []byte

	isLeader                 bool
	deadline                 time.Time
	commitIndex, lastApplied int
	next, match              []int
}

type VoteArgs struct{ Term, Candidate, LastLogIndex, LastLogTerm int }

type AppendArgs struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []entry
}

type SnapshotArgs struct {
	Term, LastIncludedIndex, LastIncludedTerm int
	Data                                      []byte
}

type Reply struct {
	Term    int
	Success bool
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, applyCh: applyCh, votedFor: -1, log: []entry{{}}}
	if saved := persister.ReadRaftState(); len(saved) > 0 {
		decoder := labgob.NewDecoder(bytes.NewBuffer(saved))
		for _, field := range []interface{}{&rf.term, &rf.votedFor, &rf.base, &rf.log} {
			if err := decoder.Decode(field); err != nil {
				panic(err)
			}
		}
		rf.snapshot = persister.ReadSnapshot()
		rf.commitIndex, rf.lastApplied = rf.base, rf.base
	}
	rf.postpone()
	rf.run()
	return rf
}

func (rf *Raft) persist() {
	var saved bytes.Buffer
	encoder := labgob.NewEncoder(&saved)
	for _, field := range []interface{}{rf.term, rf.votedFor, rf.base, rf.log} {
		encoder.Encode(field)
	}
	rf.persister.Save(saved.Bytes(), rf.snapshot)
}

func (rf *Raft) last() int            { return rf.base + len(rf.log) - 1 }
func (rf *Raft) termAt(index int) int { return rf.log[index-rf.base].Term }

func (rf *Raft) postpone() {
	rf.deadline = time.Now().Add(time.Duration(300+rand.Intn(300)) * time.Millisecond)
}

// sees adopts a higher term, and tells whether the given term is the current one.
func (rf *Raft) sees(term int) bool {
	if term > rf.term {
		rf.term, rf.votedFor, rf.isLeader = term, -1, false
		rf.persist()
	}
	return term == rf.term
}

func (rf *Raft) GetState() (term int, isLeader bool) {
	rf.locked(func() { term, isLeader = rf.term, rf.isLeader })
	return
}

func (rf *Raft) Start(command interface{}) (index, term int, isLeader bool) {
	rf.locked(func() {
		if rf.isLeader {
			rf.log = append(rf.log, entry{rf.term, command})
			rf.persist()
		}
		index, term, isLeader = rf.last(), rf.term, rf.isLeader
	})
	return
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.locked(func() {
		if index > rf.base {
			rf.log, rf.base, rf.snapshot = rf.log[index-rf.base:], index, snapshot
			rf.persist()
		}
	})
}

func (rf *Raft) campaignIfDue() {
	if rf.isLeader || time.Now().Before(rf.deadline) {
		return
	}
	rf.postpone()
	rf.term, rf.votedFor = rf.term+1, rf.me
	rf.persist()
	debugf("campaigns in term %d", rf.term)
	args, votes := VoteArgs{rf.term, rf.me, rf.last(), rf.termAt(rf.last())}, 1
	rf.eachPeer(func(peer int) {
		var reply Reply
		if !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
			return
		}
		rf.locked(func() {
			if rf.sees(reply.Term) && rf.term == args.Term && reply.Success {
				if votes++; votes == len(rf.peers)/2+1 {
					rf.lead()
				}
			}
		})
	})
}

func (rf *Raft) eachPeer(f func(int)) {
	for peer := range rf.peers {
		if peer != rf.me {
			go f(peer)
		}
	}
}

func (rf *Raft) lead() {
	rf.isLeader, rf.next, rf.match = true, nil, make([]int, len(rf.peers))
	for range rf.peers {
		rf.next = append(rf.next, rf.last()+1)
	}
}

func (rf *Raft) RequestVote(args *VoteArgs, reply *Reply) {
	rf.locked(func() {
		lastTerm := rf.termAt(rf.last())
		isUpToDate := args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.last()
		if rf.sees(args.Term) && (rf.votedFor == -1 || rf.votedFor == args.Candidate) && isUpToDate {
			rf.votedFor, reply.Success = args.Candidate, true
			rf.persist() // the vote
			rf.postpone()
		}
		reply.Term = rf.term
	})
}

// replicate makes one call to a follower.
func (rf *Raft) replicate(peer int) {
	var method string
	var args interface{}
	var term, last int
	rf.locked(func() {
		if !rf.isLeader {
			return
		}
		if previous := rf.next[peer] - 1; previous < rf.base {
			method, args, last = "Raft.InstallSnapshot", &SnapshotArgs{rf.term, rf.base, rf.log[0].Term, rf.snapshot}, rf.base
		} else {
			entries := append([]entry{}, rf.log[previous+1-rf.base:]...)
			method, args, last = "Raft.AppendEntries", &AppendArgs{rf.term, previous, rf.termAt(previous), rf.commitIndex, entries}, rf.last()
		}
		term = rf.term
	})
	var reply Reply
	if args == nil || !rf.peers[peer].Call(method, args, &reply) {
		return
	}
	rf.locked(func() {
		switch {
		case !rf.sees(reply.Term) || rf.term != term:
		case !reply.Success:
			rf.next[peer] = rf.match[peer] + 1
		case last > rf.match[peer]:
			rf.match[peer], rf.next[peer] = last, last+1
			rf.commit(last)
		}
	})
}

func (rf *Raft) commit(index int) {
	replicas := 1
	for _, match := range rf.match {
		if match >= index {
			replicas++
		}
	}
	if replicas > len(rf.peers)/2 && index > rf.commitIndex && rf.termAt(index) == rf.term {
		rf.commitIndex = index
	}
}

func (rf *Raft) AppendEntries(args *AppendArgs, reply *Reply) {
	rf.locked(func() {
		isCurrent := rf.sees(args.Term)
		if reply.Term = rf.term; !isCurrent {
			return
		}
		rf.postpone() // a heartbeat
		previous := args.PrevLogIndex
		if previous > rf.last() || previous >= rf.base && rf.termAt(previous) != args.PrevLogTerm {
			return
		}
		for i, added := range args.Entries {
			if index := previous + 1 + i; index > rf.last() || index > rf.base && rf.termAt(index) != added.Term {
				rf.log = append(rf.log[:index-rf.base:index-rf.base], args.Entries[i:]...)
				rf.persist() // the entries
				break
			}
		}
		for rf.commitIndex < args.LeaderCommit && rf.commitIndex < previous+len(args.Entries) {
			rf.commitIndex++
		}
		reply.Success = true
	})
}

func (rf *Raft) InstallSnapshot(args *SnapshotArgs, reply *Reply) {
	rf.locked(func() {
		reply.Success, reply.Term = rf.sees(args.Term), rf.term
		index := args.LastIncludedIndex
		if !reply.Success || index <= rf.commitIndex {
			return
		}
		if index <= rf.last() && rf.termAt(index) == args.LastIncludedTerm {
			rf.log = rf.log[index-rf.base:]
		} else {
			rf.log = []entry{{Term: args.LastIncludedTerm}}
		}
		rf.base, rf.commitIndex, rf.snapshot = index, index, args.Data
		rf.persist()
	})
}

// takeCommitted returns what the service has not been given yet.
func (rf *Raft) takeCommitted() (messages []ApplyMsg) {
	if rf.lastApplied < rf.base {
		messages = append(messages, ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: rf.base})
		rf.lastApplied = rf.base
	}
	for rf.lastApplied < rf.commitIndex {
		rf.lastApplied++
		command := rf.log[rf.lastApplied-rf.base].Command
		messages = append(messages, ApplyMsg{CommandValid: true, Command: command, CommandIndex: rf.lastApplied})
	}
	return messages
}

func (rf *Raft) deliver(messages []ApplyMsg) {
	for _, message := range messages {
		rf.applyCh <- message
	}
}
