// Package tester stands in for the course's tester of 2025 and later, from which a Raft gets its disk.
package tester

import "bytes"

// Persister is a disk.
type Persister struct{ state, snapshot []byte }

func MakePersister() *Persister { return &Persister{} }

func (p *Persister) Save(state, snapshot []byte) {
	p.state, p.snapshot = bytes.Clone(state), bytes.Clone(snapshot)
}

// The course's disk never returns nil.
func (p *Persister) ReadRaftState() []byte { return append([]byte{}, p.state...) }
func (p *Persister) ReadSnapshot() []byte  { return append([]byte{}, p.snapshot...) }
func (p *Persister) RaftStateSize() int    { return len(p.state) }
func (p *Persister) SnapshotSize() int     { return len(p.snapshot) }

// These would draw into the course's timeline of a failed test.
func Annotate(...any)                  {}
func AnnotateContinuous(...any)        {}
func AnnotateContinuousColor(...any)   {}
func AnnotateContinuousEnd(...any)     {}
func AnnotateInfo(...any)              {}
func AnnotateInfoInterval(...any)      {}
func AnnotateInterval(...any)          {}
func AnnotateIntervalColor(...any)     {}
func AnnotatePoint(...any)             {}
func AnnotatePointColor(...any)        {}
func PostAnnotatorInfoInterval(...any) {}
func GetAnnotateTimestamp() int64      { return 0 }
func GetAnnotatorTimestamp() int64     { return 0 }
