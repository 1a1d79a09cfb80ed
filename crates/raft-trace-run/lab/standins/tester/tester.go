// Package tester stands in for the course's tester of 2025 and later, from which a Raft gets its disk.
package tester

import "bytes"

// Persister is a disk.
type Persister struct{ state, snapshot []byte }

func MakePersister() *Persister { return &Persister{} }

// The course has renamed Copy to Checkpoint.
func (p *Persister) Copy() *Persister       { return &Persister{p.state, p.snapshot} }
func (p *Persister) Checkpoint() *Persister { return p.Copy() }

func (p *Persister) Save(state, snapshot []byte) {
	p.state, p.snapshot = bytes.Clone(state), bytes.Clone(snapshot)
}

// The course's disk never returns nil.
func (p *Persister) ReadRaftState() []byte { return append([]byte{}, p.state...) }
func (p *Persister) ReadSnapshot() []byte  { return append([]byte{}, p.snapshot...) }
func (p *Persister) RaftStateSize() int    { return len(p.state) }
func (p *Persister) SnapshotSize() int     { return len(p.snapshot) }
