package tinykv

import (
	"fmt"
	"slices"

	pb "github.com/pingcap-incubator/tinykv/proto/pkg/eraftpb"
	"github.com/pingcap-incubator/tinykv/raft"

	"rafttrace/lab/sim"
)

// storage implements raft.Storage in memory, and survives its server's crashes. Like TinyKV's real storage, it hands
// out copies and needs a moment to produce a snapshot.
type storage struct {
	peers []uint64
	// hasConfState makes InitialState name the peers.
	hasConfState bool
	hardState    pb.HardState
	// truncated has the index and the term of the last entry that is no longer in entries.
	truncated pb.Entry
	entries   []pb.Entry
	// applied is saved together with the state machine.
	applied         uint64
	isSnapshotReady bool
}

func (s *storage) InitialState() (pb.HardState, pb.ConfState, error) {
	if s.hasConfState {
		return s.hardState, pb.ConfState{Nodes: slices.Clone(s.peers)}, nil
	}
	return s.hardState, pb.ConfState{}, nil
}

func (s *storage) FirstIndex() (uint64, error) { return s.truncated.Index + 1, nil }
func (s *storage) LastIndex() (uint64, error)  { return s.last(), nil }

func (s *storage) last() uint64 { return s.truncated.Index + uint64(len(s.entries)) }

// Entries returns the entries from index low up to, but not including, high.
func (s *storage) Entries(low, high uint64) ([]pb.Entry, error) {
	switch {
	case low <= s.truncated.Index:
		return nil, raft.ErrCompacted
	case low > high || high > s.last()+1:
		return nil, raft.ErrUnavailable
	}
	first := s.truncated.Index + 1
	return slices.Clone(s.entries[low-first : high-first]), nil
}

func (s *storage) Term(index uint64) (uint64, error) {
	if index == s.truncated.Index {
		return s.truncated.Term, nil
	}
	entries, err := s.Entries(index, index+1)
	if err != nil {
		return 0, err
	}
	return entries[0].Term, nil
}

// Snapshot fails on every other call, beginning with the first, so that the solution has to try again.
func (s *storage) Snapshot() (pb.Snapshot, error) {
	if !s.isSnapshotReady {
		s.isSnapshotReady = true
		return pb.Snapshot{}, raft.ErrSnapshotTemporarilyUnavailable
	}
	s.isSnapshotReady = false

	term, err := s.Term(s.applied)
	members := &pb.ConfState{Nodes: slices.Clone(s.peers)}
	metadata := &pb.SnapshotMetadata{Index: s.applied, Term: term, ConfState: members}
	return pb.Snapshot{Data: []byte("state"), Metadata: metadata}, err
}

func (s *storage) install(snapshot *pb.SnapshotMetadata) {
	s.truncated = pb.Entry{Index: snapshot.Index, Term: snapshot.Term}
	s.entries = nil
	s.applied = snapshot.Index
}

// append replaces the log from the first new entry on. It skips compacted entries, and fails the run at a gap.
func (s *storage) append(entries []pb.Entry) {
	for _, entry := range entries {
		if entry.Index > s.last()+1 {
			sim.Fail("unstable", fmt.Sprint(entry.Index), fmt.Sprint(s.last()))
		}
		if entry.Index > s.truncated.Index {
			s.entries = append(s.entries[:entry.Index-s.truncated.Index-1], entry)
		}
	}
}

// compact discards the entries up to and including index.
func (s *storage) compact(index uint64) {
	if index > s.truncated.Index && index <= s.last() {
		count := index - s.truncated.Index
		s.truncated = s.entries[count-1]
		s.entries = s.entries[count:]
	}
}
