// Package proto stands in for the protobuf runtime, so that TinyKV builds without downloading it. TinyKV's generated
// code does its own encoding, and needs little more than a registry.
package proto

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strconv"
)

// The generated code checks for one of these.
const (
	ProtoPackageIsVersion2     = true
	ProtoPackageIsVersion3     = true
	GoGoProtoPackageIsVersion2 = true
	GoGoProtoPackageIsVersion3 = true
)

// Message is a generated type.
type Message interface{ ProtoMessage() }

type encodable interface {
	Marshal() ([]byte, error)
	Unmarshal([]byte) error
}

func RegisterEnum(string, map[int32]string, map[string]int32) {}
func RegisterFile(string, []byte)                             {}
func RegisterType(Message, string)                            {}
func RegisterMapType(any, string)                             {}

func Marshal(m Message) ([]byte, error)      { return m.(encodable).Marshal() }
func Unmarshal(data []byte, m Message) error { return m.(encodable).Unmarshal(data) }

func EnumName(names map[int32]string, value int32) string {
	if name, exists := names[value]; exists {
		return name
	}
	return strconv.Itoa(int(value))
}

func CompactTextString(m Message) string {
	text, _ := json.Marshal(m)
	return string(text)
}

func Clone(m Message) Message {
	clone := reflect.New(reflect.TypeOf(m).Elem()).Interface().(Message)
	InternalMessageInfo{}.Merge(clone, m)
	return clone
}

func Equal(a, b Message) bool {
	first, _ := Marshal(a)
	second, _ := Marshal(b)
	return bytes.Equal(first, second)
}

// InternalMessageInfo serves the XXX_ methods of the generated code.
type InternalMessageInfo struct{}

func (InternalMessageInfo) DiscardUnknown(Message) {}

func (InternalMessageInfo) Marshal(prefix []byte, m Message, _ bool) ([]byte, error) {
	data, err := Marshal(m)
	return append(prefix, data...), err
}

func (InternalMessageInfo) Merge(to, from Message) {
	data, err := Marshal(from)
	if err == nil {
		err = Unmarshal(data, to)
	}
	if err != nil {
		panic("proto: cannot copy a message")
	}
}
