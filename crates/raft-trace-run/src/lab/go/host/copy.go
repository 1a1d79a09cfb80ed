package host

import (
	"bytes"
	"reflect"

	"rafttrace/lab/standins/labgob"
)

// One stream serves all messages, so gob describes and compiles each type only once.
var (
	stream  bytes.Buffer
	encoder = labgob.NewEncoder(&stream)
	decoder = labgob.NewDecoder(&stream)
)

// Transfer copies a value into the pointer's target through gob. As a result, the receiver shares no memory with the
// sender, unexported fields are lost, and a zero does not overwrite a field that is already set.
func Transfer(value, pointer any) error {
	if err := encoder.Encode(value); err != nil {
		return err
	}
	return decoder.Decode(pointer)
}

// Copy transfers a value into a new one of the same type.
func Copy(value any) (reflect.Value, error) {
	pointer := reflect.New(reflect.TypeOf(value))
	return pointer.Elem(), Transfer(value, pointer.Interface())
}
