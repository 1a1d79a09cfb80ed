package mit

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
			term:    best(fields, isInt, `^term$`, `^(log|entry|command|cmd)term$`, `term`),
			command: best(fields, isKind(reflect.Interface), ``),
			index:   best(fields, isInt, `^(log)?(index|idx)$`, `index|idx`),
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
		entries[i] = host.Entry{layout.term.number(entry), max(layout.command.number(entry), 0)}
	}
	return entries
}

// read returns the log without its placeholder, and whether each command is where Start has promised it.
func (l logLayout) read(raft reflect.Value, savedSnapshot int) (log *host.Log, fitsPromises bool) {
	// first is the index of entries[0].
	entries := readEntries(l.entries.in(raft))
	first := savedSnapshot
	switch {
	case len(entries) == 0 && (l.offset == nil || len(l.offset.names) > 0 && !l.offset.in(raft).IsValid()):
		first = savedSnapshot + 1
	case l.offset != nil:
		first = l.offset.number(raft)
	}
	// Some logs have a placeholder only until their first snapshot.
	if first == 1 && len(entries) > 0 && entries[0].Term() <= 0 {
		first = 0
	}

	if l.last != nil {
		entries = entries[:min(len(entries), max(l.last.number(raft)+1-first, 0))]
	}
	// A placeholder stands for the snapshot, which the disk may not have yet.
	if len(entries) > 0 && (first == 0 || first == savedSnapshot || first > 1 && entries[0].Command() == 0) {
		first++
		entries = entries[1:]
	}
	if covered := savedSnapshot + 1 - first; covered > 0 && first > 0 {
		first = savedSnapshot + 1
		entries = entries[min(covered, len(entries)):]
	}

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

func lastIndex(log *host.Log) int { return log.After + len(log.Entries) }
