package raft

import (
	"log"
	"sync"
	"time"
)

const Debug = false

func debugf(format string, values ...interface{}) {
	if Debug {
		log.Printf(format, values...)
	}
}

type style struct{ mu sync.Mutex }

func (rf *Raft) locked(f func()) {
	rf.mu.Lock()
	f()
	rf.mu.Unlock()
}

func (rf *Raft) run() {
	go every(10, func() { rf.locked(rf.campaignIfDue) })
	go every(100, func() { rf.eachPeer(rf.replicate) })
	go every(10, func() {
		var messages []ApplyMsg
		rf.locked(func() { messages = rf.takeCommitted() })
		rf.deliver(messages)
	})
}

func every(ms time.Duration, f func()) {
	for {
		time.Sleep(ms * time.Millisecond)
		f()
	}
}
