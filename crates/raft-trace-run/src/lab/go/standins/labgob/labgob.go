// Package labgob stands in for the course's wrapper around encoding/gob. The encoding is gob's own.
package labgob

import (
	"encoding/gob"
	"io"
	"reflect"
)

type LabEncoder struct{ gob *gob.Encoder }

type LabDecoder struct{ gob *gob.Decoder }

// Unexported lists the fields that gob has skipped because their names begin with a lowercase letter.
var Unexported []string

// OnReuse is called with the name of a field that is already set when a value is decoded into it. That is a likely bug:
// gob does not send zero values, so the field would keep its old value instead of becoming zero.
var OnReuse = func(field string) {}

var notedTypes = map[reflect.Type]bool{}

func NewEncoder(w io.Writer) *LabEncoder  { return &LabEncoder{gob.NewEncoder(w)} }
func NewDecoder(r io.Reader) *LabDecoder  { return &LabDecoder{gob.NewDecoder(r)} }
func Register(value any)                  { gob.Register(value) }
func RegisterName(name string, value any) { gob.RegisterName(name, value) }

// Encode also notes unexported fields.
func (e *LabEncoder) Encode(value any) error {
	noteUnexported(reflect.TypeOf(value))
	return e.gob.Encode(value)
}

func (e *LabEncoder) EncodeValue(value reflect.Value) error { return e.Encode(value.Interface()) }

// Decode also notes fields that are already set.
func (d *LabDecoder) Decode(pointer any) error {
	if field := firstNonzeroField(reflect.ValueOf(pointer)); field != "" {
		OnReuse(field)
	}
	return d.gob.Decode(pointer)
}

// firstNonzeroField names a struct's first exported number, string or bool that is not zero, or returns an empty
// string. The course also warns about such a value outside a struct, but gob always overwrites that one.
func firstNonzeroField(pointer reflect.Value) string {
	target := reflect.Indirect(pointer)
	if target.Kind() != reflect.Struct {
		return ""
	}
	for i := 0; i < target.NumField(); i++ {
		field := target.Field(i)
		isNumber := field.CanInt() || field.CanUint() || field.CanFloat()
		isScalar := isNumber || field.Kind() == reflect.Bool || field.Kind() == reflect.String
		if isScalar && !field.IsZero() && field.CanInterface() {
			return target.Type().Name() + "." + target.Type().Field(i).Name
		}
	}
	return ""
}

func noteUnexported(t reflect.Type) {
	if t == nil || notedTypes[t] {
		return
	}
	notedTypes[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		noteUnexported(t.Elem())
	case reflect.Struct:
		if _, encodesItself := reflect.PointerTo(t).MethodByName("GobEncode"); encodesItself {
			return
		}
		for i := 0; i < t.NumField(); i++ {
			if field := t.Field(i); field.IsExported() {
				noteUnexported(field.Type)
			} else {
				Unexported = append(Unexported, t.Name()+"."+field.Name)
			}
		}
	}
}
