// Writes a trace, for raft-trace, to the file that RAFT_TRACE names.
package raft

import (
	"encoding/json"
	"fmt"
	"os"
	"sync"
	"time"
)

var traceFile, _ = os.OpenFile(os.Getenv("RAFT_TRACE"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)

// TraceRun begins a run, and returns what ends it: defer TraceRun(t.Name())()
func TraceRun(name string) func() {
	fmt.Fprintf(traceFile, "{\"run\":%q}\n", name)
	return func() { fmt.Fprintf(traceFile, "{\"end\":%q}\n", name) }
}

// TracedMutex replaces the sync.Mutex of a server. Unlock writes its state if that has changed.
type TracedMutex struct {
	sync.Mutex
	server      int
	state       func() map[string]interface{}
	last, event string
}

// Start is called once the server has restored its state. The lock is held while state is called.
func (m *TracedMutex) Start(server int, state func() map[string]interface{}) {
	m.Lock()
	defer m.Unlock()
	m.server, m.state, m.event = server, state, `"event":"start",`
}

// Stop is called when the server stops. The server writes nothing after it.
func (m *TracedMutex) Stop() {
	m.Lock()
	defer m.Unlock()
	if m.state != nil {
		fmt.Fprintf(traceFile, `{"us":%d,"server":%d,"event":"crash"}`+"\n", time.Now().UnixMicro(), m.server)
	}
	m.state = nil
}

func (m *TracedMutex) Unlock() {
	defer m.Mutex.Unlock()
	if traceFile == nil || m.state == nil {
		return
	}
	text, err := json.Marshal(m.state())
	if err != nil {
		panic(err)
	}
	if string(text) != m.last {
		fmt.Fprintf(traceFile, `{"us":%d,"server":%d,%s%s`+"\n", time.Now().UnixMicro(), m.server, m.event, text[1:])
		m.last, m.event = string(text), ""
	}
}
