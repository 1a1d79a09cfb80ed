package mit

// This file translates a student's RPCs into the terms of the Raft paper, for the trace. Students define their own
// structs, so a message's kind is guessed from its method's name, and its fields from their types and names.
//
// A field that looks like prevLogIndex can still mean something else. An early run, the survey, therefore compares each
// request with its sender's log (see agreesWith). The trace includes indexes only if they all agree, which the guesser
// records in HasIndexes. The trace counts entries from 1, so indexShift adds 1 for a solution that counts from 0.

import (
	"reflect"
	"slices"
	"strings"

	"rafttrace/lab/host"
)

// messageLayout locates the paper's fields in a student's request or reply. A path is nil if no field matches.
type messageLayout struct {
	term      *path
	ok        *path // voteGranted or success
	index     *path // prevLogIndex, lastLogIndex or lastIncludedIndex
	indexTerm *path // the term of the entry at index
	commit    *path // leaderCommit
	entries   *path
	isPreVote *path // a flag that turns a RequestVote into a PreVote
}

// sentRequest is a request that a server has sent since its state was last read.
type sentRequest struct {
	described *host.Message
	// Only the survey sets the remaining fields. index and commit are the solution's own numbers plus sentShift.
	index, commit *int
	entries       []host.Entry
}

// sentShift is added to the indexes in a sentRequest. A solution that counts from 0 sends -1 for an empty log, which
// optionalInt would otherwise clamp to 0.
const sentShift = 1

// Patterns for the lowercase names that solutions give to a message's fields, the likeliest first.
var (
	termNames    = []string{`^term$`, `^(leader|candidate|follower|current|cur|my|reply|response)term$`}
	verdictNames = []string{
		`^(voted?|is)?grant(ed)?$|^succe(ss|ed|eded)$`, `^(is)?(ok|voted?|accept(ed)?|agree|success)$`,
		`grant|succe`,
	}
	indexNames        = []string{`(prev?|last)(log|included?)?(index|idx)$`, `^snapshot(index|idx)$`, `^indexbefore`}
	indexTermNames    = []string{`(prev?|last)(log|included?)?term$`, `^snapshotterm$`, `^termbefore`}
	leaderCommitNames = []string{`commit`}
	anyName           = []string{``}
	preVoteNames      = []string{`^(is)?pre(vote)?$`}
)

var messageLayouts = map[reflect.Type]messageLayout{}

// messageLayoutOf guesses the layout of a request or reply type, and caches it.
func messageLayoutOf(t reflect.Type) messageLayout {
	if _, isKnown := messageLayouts[t]; !isKnown {
		fields := fieldsOf(t)
		isBool := isKind(reflect.Bool)
		messageLayouts[t] = messageLayout{
			term:      bestField(fields, isInt, termNames...),
			ok:        bestField(fields, isBool, verdictNames...),
			index:     bestField(fields, isInt, indexNames...),
			indexTerm: bestField(fields, isInt, indexTermNames...),
			commit:    bestField(fields, isInt, leaderCommitNames...),
			entries:   bestField(fields, isLog, anyName...),
			isPreVote: bestField(fields, isBool, preVoteNames...),
		}
	}
	return messageLayouts[t]
}

// optionalInt returns the field's value plus shift, but at least 0. It returns nil if the message lacks the field.
func (p *path) optionalInt(message reflect.Value, shift int) *int {
	if p == nil {
		return nil
	}
	value := max(p.intIn(message)+shift, 0)
	return &value
}

// kindOf returns the usual name for an RPC method, or the method's own name if it is not recognized.
func kindOf(method string, isPreVote bool) string {
	switch name := strings.ToLower(method); {
	case strings.Contains(name, "vote") && (isPreVote || strings.Contains(name, "pre")):
		return "PreVote"
	case strings.Contains(name, "vote"):
		return "RequestVote"
	case strings.Contains(name, "snap"):
		return "InstallSnapshot"
	case strings.Contains(name, "append") || strings.Contains(name, "heartbeat"):
		return "AppendEntries"
	default:
		return method
	}
}

// describeRequest translates a request for the trace, and adds it to n.sent.
func (n *node) describeRequest(method string, args any) *host.Message {
	value := reflect.ValueOf(args)
	layout := messageLayoutOf(reflect.TypeOf(args))
	described := &host.Message{
		Type: kindOf(method, isTrue(layout.isPreVote.fieldIn(value))),
		Term: layout.term.optionalInt(value, 0),
	}
	if list := layout.entries.fieldIn(value); list.IsValid() {
		count := list.Len()
		described.Entries = &count
	}
	if g := n.guesser; g.HasIndexes {
		described.Index = layout.index.optionalInt(value, g.indexShift())
		described.IndexTerm = layout.indexTerm.optionalInt(value, 0)
		described.Commit = layout.commit.optionalInt(value, g.indexShift())
	}

	sent := sentRequest{described: described}
	if n.guesser.isSurvey {
		sent.index = layout.index.optionalInt(value, sentShift)
		sent.commit = layout.commit.optionalInt(value, sentShift)
		sent.entries = readEntries(layout.entries.fieldIn(value))
	}
	n.sent = append(n.sent, sent)
	return described
}

// describeReply translates a reply for the trace, and notes a vote that it grants or a leader that it accepts.
func (n *node) describeReply(c *call, reply reflect.Value) *host.Message {
	request := c.request
	layout := messageLayoutOf(reply.Type())
	described := &host.Message{
		Type:   request.Type + "Reply",
		Term:   layout.term.optionalInt(reply, 0),
		Fields: host.FieldsOf(reply.Interface()),
	}
	if layout.ok == nil || request.Term == nil {
		return described
	}

	// A caller ignores a reply from a later term, whatever it says.
	isFromLaterTerm := described.Term != nil && *described.Term > *request.Term
	ok := isTrue(layout.ok.fieldIn(reply)) && !isFromLaterTerm
	described.OK = &ok
	if !ok {
		return described
	}

	// Some solutions answer with the term that they had before the request. Accepting it implies the request's term.
	described.Term = request.Term
	switch request.Type {
	case "RequestVote":
		n.recordVote(vote{*request.Term, c.caller.server.Index})
	case "AppendEntries":
		n.followedIn = *request.Term
		// The paper's reply has no index, but the trace shows the last one that the reply acknowledges.
		if request.Index != nil && request.Entries != nil {
			last := *request.Index + *request.Entries
			described.Index = &last
		}
	}
	return described
}

// agreesWith reports whether the request's index means what the paper says. lastIndexes has the sender's last log index
// according to each guess about its log, and shift is the guesser's indexShift.
func (r sentRequest) agreesWith(lastIndexes []int, shift int) bool {
	if r.index == nil {
		return true
	}
	index := *r.index - sentShift + shift

	// The entries must follow the index directly. host.Promises has the index that Start returned for each command.
	for i, entry := range r.entries {
		if promise, isKnown := host.Promises[entry.Command()]; isKnown && promise.Index != index+1+i {
			return false
		}
	}

	// A vote request must carry the sender's last index.
	return r.described.Type != "RequestVote" || slices.Contains(lastIndexes, index)
}
