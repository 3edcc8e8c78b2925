// Package labgob stands in for the course's package of that name.
package labgob

import (
	"encoding/gob"
	"io"
	"reflect"
)

type (
	LabEncoder struct{ *gob.Encoder }
	LabDecoder struct{ *gob.Decoder }
)

func NewEncoder(w io.Writer) *LabEncoder { return &LabEncoder{gob.NewEncoder(w)} }
func NewDecoder(r io.Reader) *LabDecoder { return &LabDecoder{gob.NewDecoder(r)} }

func (e *LabEncoder) Encode(value any) error {
	CheckFields(value)
	return e.Encoder.Encode(value)
}

func (e *LabEncoder) EncodeValue(value reflect.Value) error { return e.Encode(value.Interface()) }

func (d *LabDecoder) Decode(target any) error {
	CheckFields(target)
	CheckTarget(target)
	return d.Decoder.Decode(target)
}

func Register(value any) {
	CheckFields(value)
	gob.Register(value)
	Number(reflect.TypeOf(value))
}

func RegisterName(name string, value any) {
	CheckFields(value)
	gob.RegisterName(name, value)
	Number(reflect.TypeOf(value))
}

// Number makes gob assign its id to a type now. It numbers types in the order of their first use,
// so the bytes of a message would otherwise depend on the runs that the process has served.
func Number(t reflect.Type) {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	_ = gob.NewEncoder(io.Discard).EncodeValue(reflect.New(t)) // A real use reports the error.
}
