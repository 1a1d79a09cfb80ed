package raft

import (
	"sync"
	"time"

	"course/logger"
)

func debugf(format string, values ...interface{}) { logger.Printf(format, values...) }

type style struct {
	mu      sync.Mutex
	changed *sync.Cond
	// beats counts the heartbeats that were due.
	beats int
}

func (rf *Raft) locked(f func()) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	f()
	rf.changed.Broadcast()
}

func (rf *Raft) await(condition func() bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for !condition() {
		rf.changed.Wait()
	}
}

func (rf *Raft) run() {
	rf.changed = sync.NewCond(&rf.mu)
	rf.eachPeer(rf.replicator)
	go rf.applier()
	go func() {
		for range time.Tick(100 * time.Millisecond) {
			rf.locked(func() { rf.beats++; time.AfterFunc(time.Until(rf.deadline), func() { rf.locked(rf.campaignIfDue) }) })
		}
	}()
}

func (rf *Raft) replicator(peer int) {
	beats, last := 0, 0
	for {
		rf.await(func() bool {
			isDue := rf.isLeader && (beats < rf.beats || last < rf.last())
			beats, last = rf.beats, rf.last()
			return isDue
		})
		go rf.replicate(peer)
	}
}

func (rf *Raft) applier() {
	for {
		var messages []ApplyMsg
		rf.await(func() bool { messages = rf.takeCommitted(); return len(messages) > 0 })
		rf.deliver(messages)
	}
}
