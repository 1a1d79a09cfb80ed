package mit

// This file reads a student's log through reflection. Solutions store it in a slice, but differ in which index the
// first element has, and in whether that element is a placeholder for index 0 or for the snapshot. A reading can be
// checked against the promises: the index and term that the solution's Start has returned for each command.

import (
	"reflect"

	"rafttrace/lab/host"
)

// logLayout says how to read a solution's log.
type logLayout struct {
	entries *path
	// offset is the index of the slice's first element, or nil if that is the index of the snapshot on the disk.
	offset *path
	// last is the field with the last entry's index, for a log that keeps stale entries beyond it.
	last *path
}

// entryLayout says how to read an entry.
type entryLayout struct{ term, command, index *path }

var entryLayouts = map[reflect.Type]entryLayout{}

func entryLayoutOf(list reflect.Type) entryLayout {
	if _, isKnown := entryLayouts[list]; !isKnown {
		fields := fieldsOf(list.Elem())
		entryLayouts[list] = entryLayout{
			term:    bestField(fields, isInt, `^term$`, `^(log|entry|command|cmd)term$`, `term`),
			command: bestField(fields, isKind(reflect.Interface), ``),
			index:   bestField(fields, isInt, `^(log)?(index|idx)$`, `index|idx`),
		}
	}
	return entryLayouts[list]
}

func isLog(t reflect.Type) bool {
	return t.Kind() == reflect.Slice && entryLayoutOf(t).term != nil && entryLayoutOf(t).command != nil
}

// readEntries returns each entry's term and command. The command is 0 unless a client has sent it.
func readEntries(list reflect.Value) []host.Entry {
	if !list.IsValid() || !isLog(list.Type()) {
		return []host.Entry{}
	}
	layout := entryLayoutOf(list.Type())
	entries := make([]host.Entry, list.Len())
	for i := range entries {
		entry := list.Index(i)
		entries[i] = host.Entry{layout.term.intIn(entry), max(layout.command.intIn(entry), 0)}
	}
	return entries
}

// read returns the log without its placeholder, and whether each command is where Start has promised it.
func (l logLayout) read(raft reflect.Value, savedSnapshot int) (log *host.Log, fitsPromises bool) {
	entries := readEntries(l.entries.fieldIn(raft))
	first := l.firstIndex(raft, entries, savedSnapshot)

	// Drop the stale entries beyond the last index.
	if l.last != nil {
		entries = entries[:min(len(entries), max(l.last.intIn(raft)+1-first, 0))]
	}

	// Drop the placeholder. It is at index 0, at the saved snapshot's index, or at that of a snapshot which the disk
	// does not have yet. In the last case, it is recognized by having no command.
	if len(entries) > 0 && (first == 0 || first == savedSnapshot || first > 1 && entries[0].Command() == 0) {
		first++
		entries = entries[1:]
	}

	// Drop the entries that the saved snapshot covers.
	if covered := savedSnapshot + 1 - first; covered > 0 && first > 0 {
		first = savedSnapshot + 1
		entries = entries[min(covered, len(entries)):]
	}

	// Check the promises. A term below 1 is a misreading too, and is reported as 1.
	fitsPromises = first >= 1
	for i, entry := range entries {
		promise, isKnown := host.Promises[entry.Command()]
		if entry.Term() <= 0 || isKnown && promise != (host.Promise{Index: first + i, Term: entry.Term()}) {
			fitsPromises = false
			entries[i] = host.Entry{max(entry.Term(), 1), entry.Command()}
		}
	}
	after := max(first-1, 0)
	return &host.Log{Snapshot: after, After: after, Entries: entries}, fitsPromises
}

// firstIndex returns the log index of entries[0], which may be a placeholder.
func (l logLayout) firstIndex(raft reflect.Value, entries []host.Entry, savedSnapshot int) int {
	// An offset such as log[0].Index cannot be read from an empty log, which begins right after the snapshot.
	if len(entries) == 0 && !l.canReadOffset(raft) {
		return savedSnapshot + 1
	}

	first := savedSnapshot
	if l.offset != nil {
		first = l.offset.intIn(raft)
	}
	// Some logs have a placeholder only until their first snapshot.
	if first == 1 && len(entries) > 0 && entries[0].Term() <= 0 {
		return 0
	}
	return first
}

func (l logLayout) canReadOffset(raft reflect.Value) bool {
	if l.offset == nil {
		return false
	}
	isConstant := len(l.offset.names) == 0
	return isConstant || l.offset.fieldIn(raft).IsValid()
}

func lastIndex(log *host.Log) int { return log.After + len(log.Entries) }
