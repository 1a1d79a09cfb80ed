package sim

// This file finds each sync.Once that a solution's package variables lead to, by walking them with reflection.

import "reflect"

var (
	// isShared holds each Once that belongs to the process rather than to a server. What it starts, such as a
	// logger's goroutine, serves all servers, so it must outlive the one that happens to call first.
	isShared = map[*Once]bool{}
	// packageVariables holds pointers to the variables that have not been searched yet.
	packageVariables []any
)

// Share registers pointers to package variables for the search. The builder adds the calls to the solution's files.
func Share(variables ...any) { packageVariables = append(packageVariables, variables...) }

// findShared searches the package variables as the initializers have left them. Later, they may also lead to the
// state of a single server, which must not outlive its crash.
func findShared() {
	seen := onceSearch{}
	for _, variable := range packageVariables {
		seen.visit(reflect.ValueOf(variable))
	}
	packageVariables = nil
}

// onceSearch holds the references that have been followed.
type onceSearch map[reference]bool

type reference struct {
	of      reflect.Type
	address uintptr
	length  int
}

func (s onceSearch) visit(value reflect.Value) {
	if !value.IsValid() {
		return
	}
	if isNew := s.markVisited(value); !isNew {
		return
	}
	switch value.Kind() {
	case reflect.Pointer, reflect.Interface:
		s.visit(value.Elem())
	case reflect.Struct:
		if value.Type() == reflect.TypeOf((*Once)(nil)).Elem() && value.CanAddr() {
			isShared[(*Once)(value.Addr().UnsafePointer())] = true
			return
		}
		for i := 0; i < value.NumField(); i++ {
			s.visit(value.Field(i))
		}
	case reflect.Array, reflect.Slice:
		// Skip lists of numbers, which can be large. The kinds up to Complex128 are bool and the numeric ones.
		if value.Type().Elem().Kind() <= reflect.Complex128 {
			return
		}
		for i := 0; i < value.Len(); i++ {
			s.visit(value.Index(i))
		}
	case reflect.Map:
		for entry := value.MapRange(); entry.Next(); {
			s.visit(entry.Value())
		}
	}
}

// markVisited records a pointer, map or slice, so that the search does not follow a cycle. Other values are always new.
func (s onceSearch) markVisited(value reflect.Value) (isNew bool) {
	key := reference{of: value.Type()}
	switch value.Kind() {
	case reflect.Pointer, reflect.Map:
		key.address = value.Pointer()
	case reflect.Slice:
		key.address, key.length = value.Pointer(), value.Len()
	default:
		return true
	}
	wasSeen := s[key]
	s[key] = true
	return !wasSeen
}
