package mit

// This file reads a student's log through reflection. Solutions store it in a slice, but differ in which index the
// first element has, and in whether that element is a placeholder for index 0 or for the snapshot. A reading can be
// checked against the promises: the index and term that the solution's Start has returned for each command.
//
// For example, after a snapshot up to index 5, all of these slices hold the same log:
//
//	[placeholder, entry 6, entry 7]   offset 5
//	[entry 6, entry 7]                offset 6
//	[entry 4, ..., entry 7]           offset 4

import (
	"reflect"

	"rafttrace/lab/host"
)

// logLayout says how to read a solution's log. Each path leads from the Raft struct to a field.
type logLayout struct {
	entries *path
	// offset is the index of the slice's first element, or nil if that is the index of the snapshot on the disk.
	offset *path
	// last is the field with the last entry's index, for a log that keeps stale entries beyond it.
	last *path
}

// entryLayout says how to read an entry.
type entryLayout struct{ term, command, index *path }

// entryLayouts caches the results of entryLayoutOf.
var entryLayouts = map[reflect.Type]entryLayout{}

// entryLayoutOf finds the fields in a slice type's elements. The term and index are recognized by their names, with the
// best pattern first. The command is a field of interface type, with any name.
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
// savedSnapshot is the last index in the snapshot on the server's disk, or 0.
func (l logLayout) read(raft reflect.Value, savedSnapshot int) (log *host.Log, fitsPromises bool) {
	entries := readEntries(l.entries.fieldIn(raft))
	first := l.firstIndex(raft, entries, savedSnapshot)

	// Drop the stale entries beyond the last index.
	if l.last != nil {
		length := max(l.last.intIn(raft)+1-first, 0)
		entries = entries[:min(len(entries), length)]
	}

	if len(entries) > 0 && isPlaceholder(entries[0], first, savedSnapshot) {
		first++
		entries = entries[1:]
	}

	// Drop the entries that the saved snapshot covers.
	if covered := savedSnapshot + 1 - first; covered > 0 && first > 0 {
		first = savedSnapshot + 1
		entries = entries[min(covered, len(entries)):]
	}

	fitsPromises = matchesPromises(entries, first)

	// Even a misread log is reported, so give it valid terms and indexes.
	for i, entry := range entries {
		entries[i] = host.Entry{max(entry.Term(), 1), entry.Command()}
	}
	after := max(first-1, 0)
	return &host.Log{Snapshot: after, After: after, Entries: entries}, fitsPromises
}

// isPlaceholder reports whether a slice's first element, which has the given log index, is not a real entry.
func isPlaceholder(element host.Entry, index, savedSnapshot int) bool {
	if index == 0 || index == savedSnapshot {
		return true
	}
	// The placeholder for a snapshot that is not on the disk yet is recognized by having no command.
	return index > 1 && element.Command() == 0
}

// matchesPromises reports whether entries that begin at index first have valid indexes and terms, and each command has
// the index and term that Start has returned for it.
func matchesPromises(entries []host.Entry, first int) bool {
	if first < 1 {
		return false
	}
	for i, entry := range entries {
		if entry.Term() < 1 {
			return false
		}
		actual := host.Promise{Index: first + i, Term: entry.Term()}
		if promise, isKnown := host.Promises[entry.Command()]; isKnown && promise != actual {
			return false
		}
	}
	return true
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
	// Some logs have a placeholder only until their first snapshot. Their offset is 1 until then, although the slice
	// begins with index 0, which has no valid term.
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
