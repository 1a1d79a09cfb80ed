package raft

import (
	"encoding/json"
	"fmt"
	"testing"
)

// The server is killed and times out afterwards, as in the tests of 6.5840.
func TestMutex(t *testing.T) {
	defer TraceRun("my test")()
	var mu TracedMutex
	role, term, log := "follower", 0, []int{0}
	mu.Start(7, func() map[string]any { return map[string]any{"role": role, "term": term, "log": log[1:]} })
	for i := 0; i < 2; i++ {
		mu.Lock()
		role, term, log = "leader", 3, []int{0, 1, 1, 3}
		mu.Unlock()
	}
	mu.Stop()
	mu.Lock()
	role, term = "candidate", 4
	mu.Unlock()
}

func TestTracer(t *testing.T) {
	tracer := BeginRun[json.RawMessage]("my test")
	trace := func(role string, term int) {
		const line = `{"name":"Become%s","nid":"7","state":{"term":%d,"vote":"0","commit":0},"role":"State%[1]s","log":3,"conf":[["7"],[]]}`
		event := json.RawMessage(fmt.Sprintf(line, role, term))
		tracer.TraceEvent(&event)
	}
	trace("Follower", 0)
	trace("Leader", 3)
	tracer.End()
	trace("Candidate", 4)
}
