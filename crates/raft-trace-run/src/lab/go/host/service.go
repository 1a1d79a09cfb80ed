package host

// This file checks what each server of a student's Raft (the solution) delivers to its state machine, as the course's
// tester does. Indexes must rise by one, except across a snapshot, and all servers must apply the same command at an
// index. There are three kinds of failure, each reported as a Harm, which ends the run:
//
//   - gap: a server applies entries 1, 2, 4.
//   - repeat: a server applies entries 1, 2, 2.
//   - disagreement: two different commands are applied at one index.
//
// Our clients' commands are distinct positive integers. A client submits one with the solution's Start method, which
// returns the index at which the command should appear: its promised index.

import (
	"fmt"
	"reflect"

	"rafttrace/lab/sim"
)

// gapDelay is how long to wait before reporting a gap, in nanoseconds. A skipped entry can still arrive in that time,
// even if the scheduler holds up its goroutine twice.
const gapDelay = 50_000_000

// service is one server's state machine.
type service struct {
	// last is the most recent entry or snapshot, or the snapshot from which the server has started.
	last Delivery
	// lastCommand is the newest command that it has applied at the index that was promised for it.
	lastCommand int
	// gap is a failure that waits for gapDelay before it is reported, to see whether the skipped entry still arrives.
	gap *Harm
}

// Delivery is an entry or a snapshot that a server hands to its state machine.
type Delivery struct {
	// Kind is entry, snapshot or start.
	Kind   string `json:"kind"`
	Server int    `json:"server"`
	Us     int64  `json:"us"`
	Index  int    `json:"index"`
	// Shown is the command as a string. It is set only for a report.
	Shown string `json:"command,omitempty"`
	// Promised is the index that Start has returned for the command, or 0.
	Promised int `json:"promised,omitempty"`
	// At holds the source lines of the call stack that has sent the delivery.
	At []string `json:"at,omitempty"`
	// IsOutdated is set for a snapshot that replaces later entries.
	IsOutdated bool `json:"is_outdated,omitempty"`
	// IsFollowedByInvalid is set if a message has come since that is neither an entry nor a snapshot.
	IsFollowedByInvalid bool `json:"is_followed_by_invalid,omitempty"`
	command             any
	sender              *sim.Task
}

// Promise is the position at which a leader has said that it will try to commit a command.
type Promise struct{ Index, Term int }

var (
	// Promises is indexed by command.
	Promises = map[int]Promise{}
	// firstApplied maps each log index to its first delivery by any server. All later ones must agree with it.
	firstApplied = map[int]Delivery{}
	// misplaced describes the newest applied command, unless it was at the promised index.
	misplaced *Warning
)

// Applied returns the last index that the state machine contains.
func (s *Server) Applied() int { return s.last.Index }

// CommandAt returns the command that any server has applied at the index, or nil.
func CommandAt(index int) any { return firstApplied[index].command }

// Restore sets the state machine to a snapshot. The kind is "start" for the state that a server starts from, and
// "snapshot" for a snapshot that it delivers while it runs.
func (s *Server) Restore(kind string, index int, sent sim.Sent) {
	if s.gap != nil {
		s.noteDeliveryAfterGap(index, sent)
		return
	}
	isOutdated := index < s.last.Index
	s.last = s.newDelivery(kind, index, sent)
	s.hasNews = true
	s.last.IsOutdated = isOutdated

	// The snapshot contains all commands up to its index.
	for i := 1; i <= index; i++ {
		s.advanceLastCommand(i, CommandAt(i))
	}
}

// Ignore notes a message that is flagged neither as an entry nor as a snapshot.
func (s *Server) Ignore() { s.last.IsFollowedByInvalid = true }

// Apply checks that the entry is the next one, and that no server has applied a different one at its index.
func (s *Server) Apply(index int, command any, sent sim.Sent) {
	if s.gap != nil {
		s.noteDeliveryAfterGap(index, sent)
		return
	}
	delivery := s.newDelivery("entry", index, sent)
	delivery.command = command
	if number, isFromClient := command.(int); isFromClient {
		delivery.Promised = Promises[number].Index
	}
	s.hasNews = true

	last := s.last
	first, wasApplied := firstApplied[index]
	switch {
	case index > last.Index+1:
		s.gap = newDeliveryHarm("gap", delivery, last)
		s.At(s.Clock()+gapDelay, s.reportGap)
	case wasApplied && !reflect.DeepEqual(first.command, command):
		Report(*newDeliveryHarm("disagreement", delivery, first))
	case index <= last.Index:
		// Some solutions begin by applying their placeholder at index 0. The course's tests overlook that.
		if last.Index > 0 {
			judgeRepeat(delivery, last)
		}
	default:
		s.last = delivery
		if !wasApplied {
			firstApplied[index] = delivery
			checkPromise(delivery)
		}
		s.advanceLastCommand(index, command)
	}
}

// checkPromise warns about a command that is applied at another index than Start has returned for it.
func checkPromise(applied Delivery) {
	if applied.Promised == applied.Index {
		misplaced = nil
	} else if applied.Promised != 0 {
		misplaced = &Warning{"promise", []string{fmt.Sprint(applied.Promised), fmt.Sprint(applied.Index)}}
		Warn(misplaced.Kind, misplaced.Details...)
	}
}

// judgeRepeat ignores, warns about or fails a repeated entry, to be as strict as the student's own tester. The tester
// of MIT's 6.5840 has rejected repeats only since 2022, and only in the tests that take snapshots.
func judgeRepeat(delivery, last Delivery) {
	switch year := sim.Settings.Project.TesterYear; {
	case year == 2020 || year == 2021:
		// These testers accept a repeat.
	case year >= 2022 && sim.Settings.SnapshotInterval == 0:
		Warn("repeat", fmt.Sprint(delivery.Index), sim.Innermost(delivery.At))
	default:
		Report(*newDeliveryHarm("repeat", delivery, last))
	}
}

// noteDeliveryAfterGap handles a delivery while a gap waits to be reported. If it has a skipped index, as 2 does in 1,
// 3, 2, the entries were reordered rather than lost.
func (s *Server) noteDeliveryAfterGap(index int, sent sim.Sent) {
	wasSkipped := s.last.Index < index && index < s.gap.This.Index
	if wasSkipped && !s.gap.IsOvertaken {
		s.gap.IsOvertaken = true
		s.gap.SendersDiffer = sent.Task != s.gap.This.sender
		s.gap.LateAt = sent.Site.Lines()
	}
}

func (s *Server) reportGap() {
	if s.gap != nil {
		Report(*s.gap)
	}
}

// advanceLastCommand counts a command as applied only if it is a client's and is at its promised index.
func (s *Server) advanceLastCommand(index int, command any) {
	if number, isFromClient := command.(int); isFromClient && Promises[number].Index == index {
		s.lastCommand = max(s.lastCommand, number)
	}
}

func (s *Server) newDelivery(kind string, index int, sent sim.Sent) Delivery {
	return Delivery{
		Kind:   kind,
		Server: s.Index,
		Us:     s.Clock() / microsecond,
		Index:  index,
		At:     sent.Site.Lines(),
		sender: sent.Task,
	}
}

// newDeliveryHarm describes a delivery that conflicts with an earlier one. It also notes whether different goroutines
// have sent the two, which suggests a race.
func newDeliveryHarm(kind string, delivery, earlier Delivery) *Harm {
	delivery.Shown = fmt.Sprint(delivery.command)
	earlier.Shown = fmt.Sprint(earlier.command)
	sendersDiffer := delivery.sender != earlier.sender && earlier.sender != nil
	return &Harm{Kind: kind, Server: delivery.Server, This: &delivery, Other: &earlier, SendersDiffer: sendersDiffer}
}
