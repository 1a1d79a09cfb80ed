package host

import (
	"fmt"
	"reflect"
	"strings"

	"rafttrace/lab/sim"
)

// Field is one field of a message, as a report prints it. It mirrors MessageField in src/solution/journal.rs.
type Field struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// FieldsOf lists what a message carries, with the length in place of a list. It returns nil unless the journal is kept.
func FieldsOf(message any) []Field {
	if !sim.Settings.KeepsJournal {
		return nil
	}
	return fieldsIn("", reflect.ValueOf(message))
}

// fieldsIn never calls a String method, because the solution's code can run only in a task.
func fieldsIn(path string, value reflect.Value) (fields []Field) {
	var shown any
	switch kind := value.Kind(); {
	case !value.IsValid():
		shown = "nil"
	case kind == reflect.Pointer || kind == reflect.Interface:
		return fieldsIn(path, value.Elem())
	case kind == reflect.Struct:
		for i := 0; i < value.NumField(); i++ {
			// gob skips unexported fields, and the others are protobuf's bookkeeping.
			if field := value.Type().Field(i); field.IsExported() && !strings.HasPrefix(field.Name, "XXX_") {
				fields = append(fields, fieldsIn(path+"."+field.Name, value.Field(i))...)
			}
		}
		return fields
	case kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map:
		shown = fmt.Sprintf("(len %d)", value.Len())
	case kind == reflect.String:
		shown = fmt.Sprintf("%q", value.String())
	case kind == reflect.Bool:
		shown = value.Bool()
	case value.CanInt():
		shown = value.Int()
	case value.CanUint():
		shown = value.Uint()
	case value.CanFloat():
		shown = value.Float()
	default:
		shown = kind
	}
	return []Field{{strings.TrimPrefix(path, "."), fmt.Sprint(shown)}}
}
