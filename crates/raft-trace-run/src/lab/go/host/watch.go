package host

// This file finds out which fields of a student's Raft have changed, without knowing its types. A tree of watched
// values mirrors the struct through reflection and remembers each leaf as a number: a bool as 0 or 1, and a string as
// its checksum. Of a log it remembers the entries' terms. Comparing the struct with the tree yields a Write for each
// difference, and updates the tree.

import (
	"fmt"
	"hash/crc32"
	"reflect"
	"slices"
	"strings"
)

// A slice or a map with more elements than this is assumed not to be indexed by server.
const peersMax = 10

// watched remembers a value, to tell what has changed in it. Its parts are created as they are first seen.
type watched struct {
	// path is the expression that leads to the value, as in nextIndex[2].
	path      string
	outer     *watched
	valueType reflect.Type
	number    int
	isSet     bool
	parts     []*watched
	// isLog is set for a slice of entries. termField is where an entry has its term.
	isLog     bool
	termField int
	terms     []int
}

// compare calls onChange for each number, flag or log that has changed since the last call.
func (w *watched) compare(value reflect.Value, onChange func(Write)) {
	for value.Kind() == reflect.Pointer {
		value = value.Elem()
	}
	if !value.IsValid() {
		return
	}
	if w.valueType == nil {
		w.valueType = value.Type()
		w.termField, w.isLog = termField(w.valueType)
	}

	switch kind := value.Kind(); {
	case value.CanInt():
		w.set(int(value.Int()), onChange)
	case value.CanUint():
		w.set(int(value.Uint()), onChange)
	case kind == reflect.Bool && value.Bool():
		w.set(1, onChange)
	case kind == reflect.Bool:
		w.set(0, onChange)
	case kind == reflect.String:
		w.set(int(crc32.ChecksumIEEE([]byte(value.String()))), onChange)
	case kind == reflect.Struct:
		w.compareFields(value, onChange)
	case w.isLog:
		w.compareLog(value, onChange)
	case kind == reflect.Slice || kind == reflect.Array:
		w.compareList(value, onChange)
	case kind == reflect.Map:
		w.compareMap(value, onChange)
	}
}

// compareList ignores bytes, and lists that are too long to be indexed by server.
func (w *watched) compareList(list reflect.Value, onChange func(Write)) {
	if list.Len() > peersMax || w.valueType.Elem().Kind() == reflect.Uint8 {
		return
	}
	for i := 0; i < list.Len(); i++ {
		w.element(i).compare(list.Index(i), onChange)
	}
}

// compareMap looks only at the keys that can be a server's ID.
func (w *watched) compareMap(entries reflect.Value, onChange func(Write)) {
	if entries.Len() > peersMax || !canBeServerID(w.valueType.Key()) {
		return
	}
	for i := 0; i < peersMax; i++ {
		element := entries.MapIndex(reflect.ValueOf(i).Convert(w.valueType.Key()))
		// A number that has been removed from the map reads as 0.
		if !element.IsValid() && w.element(i).isSet {
			element = reflect.Zero(w.valueType.Elem())
		}
		w.element(i).compare(element, onChange)
	}
}

func canBeServerID(key reflect.Type) bool {
	return reflect.TypeOf(0).ConvertibleTo(key) && key.Kind() != reflect.Interface
}

func (w *watched) set(number int, onChange func(Write)) {
	if !w.isSet || number != w.number {
		onChange(Write{Field: w.path, Old: w.number, New: number, IsFirst: !w.isSet})
		w.number = number
		w.isSet = true
	}
}

func (w *watched) element(i int) *watched {
	for len(w.parts) <= i {
		w.parts = append(w.parts, &watched{path: fmt.Sprintf("%s[%d]", w.path, len(w.parts)), outer: w})
	}
	return w.parts[i]
}

func (w *watched) compareFields(value reflect.Value, onChange func(Write)) {
	if w.parts == nil {
		w.listFields()
	}
	for i, part := range w.parts {
		if part != nil {
			part.compare(value.Field(i), onChange)
		}
	}
}

// listFields creates a part for each field to watch, and leaves the others nil. It skips the structs of libraries,
// except for an atomic's value, and a struct that is nested in its own type, which could be a cycle.
func (w *watched) listFields() {
	w.parts = make([]*watched, w.valueType.NumField())
	if w.isNestedInOwnType() {
		return
	}
	for i := range w.parts {
		switch name := w.valueType.Field(i).Name; {
		case strings.Contains(w.valueType.PkgPath(), "/solution/"):
			w.parts[i] = &watched{path: strings.TrimPrefix(w.path+"."+name, "."), outer: w}
		case w.valueType.PkgPath() == "sync/atomic" && name == "v":
			w.parts[i] = &watched{path: w.path, outer: w}
		}
	}
}

func (w *watched) isNestedInOwnType() bool {
	for outer := w.outer; outer != nil; outer = outer.outer {
		if outer.valueType == w.valueType {
			return true
		}
	}
	return false
}

// compareLog compares entries by their terms. From [1 1 2] to [1 1 3 3], the Write has Old 3, New 4 and Kept 2.
func (w *watched) compareLog(log reflect.Value, onChange func(Write)) {
	kept := 0
	for kept < min(log.Len(), len(w.terms)) && w.termAt(log, kept) == w.terms[kept] {
		kept++
	}
	if w.isSet && kept == log.Len() && kept == len(w.terms) {
		return
	}

	onChange(Write{Field: w.path, Old: len(w.terms), New: log.Len(), IsFirst: !w.isSet, IsLog: true, Kept: kept})
	w.terms = slices.Clip(w.terms[:kept])
	w.isSet = true
	for i := kept; i < log.Len(); i++ {
		w.terms = append(w.terms, w.termAt(log, i))
	}
}

// termAt returns 0 for a nil entry.
func (w *watched) termAt(log reflect.Value, i int) int {
	entry := reflect.Indirect(log.Index(i))
	if !entry.IsValid() {
		return 0
	}
	term := entry.Field(w.termField)
	if term.CanInt() {
		return int(term.Int())
	}
	return int(term.Uint())
}

// termField recognizes a slice of entries: structs with a term, and a command or data. slot is the term's position
// among an entry's fields.
func termField(list reflect.Type) (slot int, isLog bool) {
	if list.Kind() != reflect.Slice {
		return 0, false
	}
	entry := list.Elem()
	if entry.Kind() == reflect.Pointer {
		entry = entry.Elem()
	}
	if entry.Kind() != reflect.Struct {
		return -1, false
	}

	fields := make([]reflect.StructField, entry.NumField())
	for i := range fields {
		fields[i] = entry.Field(i)
	}
	slot = slices.IndexFunc(fields, holdsTerm)
	return slot, slot >= 0 && slices.ContainsFunc(fields, holdsCommand)
}

func holdsTerm(field reflect.StructField) bool {
	kind := field.Type.Kind()
	isInteger := kind >= reflect.Int && kind <= reflect.Uint64
	return isInteger && strings.Contains(strings.ToLower(field.Name), "term")
}

func holdsCommand(field reflect.StructField) bool {
	kind := field.Type.Kind()
	return kind == reflect.Interface || (kind == reflect.Slice && field.Name == "Data")
}
