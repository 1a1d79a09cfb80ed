package raft

// ApplyMsg and Persister were part of the Raft package until 2024.
type ApplyMsg struct {
	CommandValid, SnapshotValid bool
	Command                     interface{}
	Snapshot                    []byte
	CommandIndex, SnapshotIndex int
}

type Persister struct{ state, snapshot []byte }

func (p *Persister) Save(state, snapshot []byte) { p.state, p.snapshot = state, snapshot }
func (p *Persister) ReadRaftState() []byte       { return p.state }
func (p *Persister) ReadSnapshot() []byte        { return p.snapshot }
func (p *Persister) RaftStateSize() int          { return len(p.state) }
