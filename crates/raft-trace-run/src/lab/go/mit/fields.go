package mit

// This file finds and reads fields in a student's structs through reflection, because each solution has its own types
// and names. fieldsOf lists a struct's fields, matchingFields and bestField choose among them by type and name, and a
// path reads the chosen field from a value.

import (
	"reflect"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"
)

// A path leads to a field, as in log.entries or log[0].Index. It can end in +1, or be just a number.
type path struct {
	text  string
	names []string
	// offset is the number at the end of the text, which is added to the field's value.
	offset int
	// slots remembers the position of each name in its struct, because a search by name is slow.
	slots []slot
}

// slot caches the result of FieldByName for one struct type. index is nil if the struct lacks the field.
type slot struct {
	owner reflect.Type
	index []int
}

// pathPattern splits a text such as rf.log[0].Index+1 into log[0].Index and 1.
var pathPattern = regexp.MustCompile(`^(?:rf\.)?(.*?)\+?(-?\b\d+)?$`)

// parsePath returns nil for an empty string.
func parsePath(text string) *path {
	if text == "" {
		return nil
	}
	parts := pathPattern.FindStringSubmatch(text)
	isSeparator := func(r rune) bool { return strings.ContainsRune(".[]", r) }
	parsed := &path{text: text, names: strings.FieldsFunc(parts[1], isSeparator)}
	parsed.offset, _ = strconv.Atoi(parts[2])
	parsed.slots = make([]slot, len(parsed.names))
	return parsed
}

// fieldIn returns the field at the path. The value is invalid if the path leads through a nil pointer or an empty
// slice, or does not exist.
func (p *path) fieldIn(value reflect.Value) reflect.Value {
	if p == nil {
		return reflect.Value{}
	}
	for i, name := range p.names {
		value = dereference(value)
		switch {
		case name == "0" && value.Kind() == reflect.Slice && value.Len() > 0:
			value = value.Index(0)
		case value.Kind() == reflect.Struct:
			value = p.slots[i].read(value, name)
		default:
			return reflect.Value{}
		}
	}
	return dereference(value)
}

// read returns a struct's named field. The value is invalid if the field is missing or behind a nil embedded pointer.
func (s *slot) read(owner reflect.Value, name string) reflect.Value {
	if s.owner != owner.Type() {
		found, _ := owner.Type().FieldByName(name)
		*s = slot{owner: owner.Type(), index: found.Index}
	}
	if s.index == nil {
		return reflect.Value{}
	}
	value, err := owner.FieldByIndexErr(s.index)
	if err != nil {
		return reflect.Value{}
	}
	return value
}

// intIn reads the field as an integer and adds the offset. It treats a missing field as 0.
func (p *path) intIn(value reflect.Value) int { return asInt(p.fieldIn(value)) + p.offset }

func (p *path) String() string {
	if p == nil {
		return ""
	}
	return p.text
}

// dereference follows pointers and interfaces to the value behind them.
func dereference(value reflect.Value) reflect.Value {
	for value.Kind() == reflect.Pointer || value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	return value
}

func dereferenceType(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

// asInt reads any kind of integer, including an atomic one. It returns 0 for other values.
func asInt(value reflect.Value) int {
	switch {
	case value.CanInt():
		return int(value.Int())
	case value.CanUint():
		return int(value.Uint())
	case value.IsValid() && isAtomicInt(value.Type()):
		return asInt(value.FieldByName("v"))
	}
	return 0
}

func isTrue(value reflect.Value) bool { return value.Kind() == reflect.Bool && value.Bool() }

func isInt(t reflect.Type) bool {
	return (t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64) || isAtomicInt(t)
}

func isAtomicInt(t reflect.Type) bool {
	return t.PkgPath() == "sync/atomic" && strings.Contains(strings.ToLower(t.Name()), "int")
}

func isKind(kind reflect.Kind) func(reflect.Type) bool {
	return func(t reflect.Type) bool { return t.Kind() == kind }
}

// field is a field of a struct, or of one of the solution's structs that it contains.
type field struct {
	path string
	// name is in lowercase and has no underscores.
	name string
	t    reflect.Type
}

// fieldsOf lists a struct's fields, and those of the solution's structs inside it. Outer fields come first.
func fieldsOf(root reflect.Type) (fields []field) {
	seen := map[reflect.Type]bool{}
	for queue := []field{{t: dereferenceType(root)}}; len(queue) > 0; queue = queue[1:] {
		outer := queue[0]
		if outer.t.Kind() != reflect.Struct || seen[outer.t] || !strings.Contains(outer.t.PkgPath(), "/solution/") {
			continue
		}
		seen[outer.t] = true
		for i := 0; i < outer.t.NumField(); i++ {
			found := outer.child(i)
			fields = append(fields, found)
			queue = append(queue, found)
		}
	}
	return fields
}

// child returns field i of a field that is itself a struct.
func (f field) child(i int) field {
	inner := f.t.Field(i)
	return field{
		path: strings.TrimPrefix(f.path+"."+inner.Name, "."),
		name: strings.ToLower(strings.ReplaceAll(inner.Name, "_", "")),
		t:    dereferenceType(inner.Type),
	}
}

// matchingFields returns the fields of a suitable type whose names match a pattern, in the order of the patterns.
func matchingFields(fields []field, fits func(reflect.Type) bool, patterns ...string) (found []field) {
	ranks := map[string]int{}
	for _, candidate := range fields {
		if !fits(candidate.t) {
			continue
		}
		rank := slices.IndexFunc(patterns, func(pattern string) bool { return matches(pattern, candidate.name) })
		if rank >= 0 {
			found = append(found, candidate)
			ranks[candidate.path] = rank
		}
	}
	sort.SliceStable(found, func(i, j int) bool { return ranks[found[i].path] < ranks[found[j].path] })
	return found
}

// bestField returns the path of the first of the matchingFields, or nil if there is none.
func bestField(fields []field, fits func(reflect.Type) bool, patterns ...string) *path {
	if found := matchingFields(fields, fits, patterns...); len(found) > 0 {
		return parsePath(found[0].path)
	}
	return nil
}

var compiledPatterns = map[string]*regexp.Regexp{}

func matches(pattern, name string) bool {
	if compiledPatterns[pattern] == nil {
		compiledPatterns[pattern] = regexp.MustCompile(pattern)
	}
	return compiledPatterns[pattern].MatchString(name)
}
