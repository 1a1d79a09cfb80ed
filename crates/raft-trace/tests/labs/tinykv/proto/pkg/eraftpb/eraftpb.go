// Package eraftpb has the types that TinyKV generates.
package eraftpb

import "github.com/golang/protobuf/proto"

type MessageType int32

const (
	MessageType_MsgAppend MessageType = iota
	MessageType_MsgAppendResponse
	MessageType_MsgRequestVote
	MessageType_MsgRequestVoteResponse
	MessageType_MsgSnapshot
)

func (t MessageType) String() string { return proto.EnumName(nil, int32(t)) }

type Entry struct {
	Term, Index uint64
	Data        []byte
}

type Message struct {
	MsgType                                MessageType
	To, From, Term, LogTerm, Index, Commit uint64
	Entries                                []*Entry
	Snapshot                               *Snapshot
	Reject                                 bool
}

type Snapshot struct {
	Data     []byte
	Metadata *SnapshotMetadata
}

type SnapshotMetadata struct {
	ConfState   *ConfState
	Index, Term uint64
}

type HardState struct{ Term, Vote, Commit uint64 }
type ConfState struct{ Nodes []uint64 }
