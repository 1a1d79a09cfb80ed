package raft

import (
	"context"
	"time"
)

func debugf(string, ...interface{}) {}

// One goroutine owns the state.
type style struct{ requests chan func() }

func (rf *Raft) locked(f func()) {
	ctx, done := context.WithCancel(context.Background())
	rf.requests <- func() { f(); done() }
	<-ctx.Done()
}

func (rf *Raft) run() {
	rf.requests = make(chan func())
	batches := make(chan []ApplyMsg, 1)
	go func() {
		for batch := range batches {
			rf.deliver(batch)
		}
	}()
	go rf.loop(batches)
}

func (rf *Raft) loop(batches chan<- []ApplyMsg) {
	heartbeats, election := time.NewTicker(100*time.Millisecond), time.NewTimer(0)
	var batch []ApplyMsg
	for {
		var service chan<- []ApplyMsg
		if batch = append(batch, rf.takeCommitted()...); len(batch) > 0 {
			service = batches
		}
		select {
		case service <- batch:
			batch = nil
		case request := <-rf.requests:
			request()
		case <-heartbeats.C:
			rf.eachPeer(rf.replicate)
		case <-election.C:
			if rf.campaignIfDue(); rf.isLeader {
				rf.postpone()
			}
			election.Reset(time.Until(rf.deadline))
		}
	}
}
