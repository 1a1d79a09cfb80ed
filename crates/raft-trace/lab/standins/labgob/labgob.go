// Package labgob stands in for the course's wrapper around encoding/gob. The encoding is gob's own.
package labgob

import (
	"encoding/gob"
	"io"
	"reflect"
)

// LabEncoder encodes values.
type LabEncoder struct{ *gob.Encoder }

// LabDecoder decodes values.
type LabDecoder struct{ *gob.Decoder }

// Unexported lists the fields that gob has skipped because their names begin with a lowercase letter.
var Unexported []string

var checked = map[reflect.Type]bool{}

func NewEncoder(w io.Writer) *LabEncoder  { return &LabEncoder{gob.NewEncoder(w)} }
func NewDecoder(r io.Reader) *LabDecoder  { return &LabDecoder{gob.NewDecoder(r)} }
func Register(value any)                  { gob.Register(value) }
func RegisterName(name string, value any) { gob.RegisterName(name, value) }

// Encode also notes unexported fields.
func (e *LabEncoder) Encode(value any) error {
	check(reflect.TypeOf(value))
	return e.Encoder.Encode(value)
}

func check(t reflect.Type) {
	if t == nil || checked[t] {
		return
	}
	checked[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		check(t.Elem())
	case reflect.Struct:
		if _, encodesItself := reflect.PointerTo(t).MethodByName("GobEncode"); encodesItself {
			return
		}
		for i := 0; i < t.NumField(); i++ {
			if field := t.Field(i); field.IsExported() {
				check(field.Type)
			} else {
				Unexported = append(Unexported, t.Name()+"."+field.Name)
			}
		}
	}
}
