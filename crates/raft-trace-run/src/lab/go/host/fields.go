package host

import (
	"fmt"
	"reflect"
	"strings"

	"rafttrace/lab/sim"
)

// Field is one field of a message, as a report prints it. It mirrors MessageField in lab/solution/journal.rs.
type Field struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// FieldsOf lists a message's fields for a report. A list is shown by its length, as in "(len 3)". It returns nil unless
// a failure is being replayed for its report.
func FieldsOf(message any) []Field {
	if !sim.Settings.KeepsJournal {
		return nil
	}
	return fieldsIn("", reflect.ValueOf(message))
}

// fieldsIn flattens a value into fields with dotted names, such as Snapshot.Index. It never calls a String method,
// because the student's code can run only on a simulated goroutine.
func fieldsIn(path string, value reflect.Value) (fields []Field) {
	var shown any
	switch kind := value.Kind(); {
	case !value.IsValid():
		shown = "nil"
	case kind == reflect.Pointer || kind == reflect.Interface:
		return fieldsIn(path, value.Elem())
	case kind == reflect.Struct:
		for i := 0; i < value.NumField(); i++ {
			// gob does not send unexported fields, and the XXX_ fields are protobuf's bookkeeping.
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
