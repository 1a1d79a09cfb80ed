package mit

// This file lists the fields of a student's Raft that could hold its log, commit index and vote, going by their types
// and names. The guesser then eliminates candidates. A candidate is a path such as commitIndex, with +1 if the
// solution counts from 0.

import (
	"reflect"

	"rafttrace/lab/sim"
)

// Patterns for the lowercase names of fields, the likeliest first. An empty pattern matches any name.
var (
	logNames         = []string{`log|entr`, ``}
	commitIndexNames = []string{`^(last)?commit(t?ed)?(index|idx)?$`, `commit`}
	voteNames        = []string{`^voted?(for|to)`, `^vote$`}
	offsetNames      = []string{`offset|base|first|start`, `(snap|include|compact|trim).*(index|idx)`, `index|idx`}
	lastIndexNames   = []string{`^last(log)?(index|idx)$`}
)

// withUserChoice puts the field that the user has named with --fields, if any, before the guessed ones. The key is log,
// commit or offset.
func withUserChoice(key string, guessed []string) []string {
	if chosen, exists := sim.Settings.Fields[key]; exists {
		return append([]string{chosen}, guessed...)
	}
	return guessed
}

// pathsOf returns each field's path with each of the endings: "" and "+1" give commitIndex and commitIndex+1.
func pathsOf(fields []field, endings ...string) (texts []string) {
	for _, found := range fields {
		for _, ending := range endings {
			texts = append(texts, found.path+ending)
		}
	}
	return texts
}

func (g *guesser) listCandidates(raft reflect.Value) {
	fields := fieldsOf(raft.Type())
	for _, log := range withUserChoice("log", pathsOf(matchingFields(fields, isLog, logNames...), "")) {
		if list := parsePath(log).fieldIn(raft); list.IsValid() && isLog(list.Type()) {
			g.logs = append(g.logs, layoutsOf(log, list.Type(), fields)...)
		}
	}
	commits := matchingFields(fields, isInt, commitIndexNames...)
	g.commits = parsePaths(withUserChoice("commit", pathsOf(commits, "", "+1"))...)
	g.votes = parsePaths(pathsOf(matchingFields(fields, isInt, voteNames...), "")...)
}

// layoutsOf lists the ways in which the slice at the path log could be read, the likeliest first.
func layoutsOf(log string, list reflect.Type, fields []field) (layouts []logLayout) {
	// The offset is the log index of the slice's first element. It is a constant, the first entry's own index, a field,
	// or (if empty) the index of the saved snapshot.
	offsets := []string{"0", "1"}
	if index := entryLayoutOf(list).index; index != nil {
		offsets = append(offsets, log+"[0]."+index.text, log+"[0]."+index.text+"+1")
	}
	likely := matchingFields(fields, isInt, offsetNames...)
	offsets = append(offsets, pathsOf(likely, "", "+1")...)
	offsets = append(offsets, "")

	// The log ends at the index in a field, or (if empty) with the slice.
	lasts := pathsOf(matchingFields(fields, isInt, lastIndexNames...), "")
	lasts = append(lasts, "")

	for _, offset := range withUserChoice("offset", offsets) {
		for _, last := range lasts {
			layout := logLayout{entries: parsePath(log), offset: parsePath(offset), last: parsePath(last)}
			layouts = append(layouts, layout)
		}
	}
	return layouts
}
