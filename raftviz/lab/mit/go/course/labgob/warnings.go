package labgob

import (
	"cmp"
	"encoding"
	"encoding/gob"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	"raftviz/sim"
)

// OnWarning receives each warning, every time that it applies. go_notes.py translates the text.
var OnWarning = func(text string) {}

var (
	guard    sync.Mutex
	warnings []string
	// unexported caches the warnings about each type.
	unexported sync.Map
)

// Warnings returns the distinct warnings so far, including those from package initializers.
func Warnings() []string {
	guard.Lock()
	defer guard.Unlock()
	return slices.Clone(warnings)
}

func warn(text string) {
	guard.Lock()
	defer guard.Unlock()
	if !slices.Contains(warnings, text) {
		warnings = append(warnings, text)
	}
	OnWarning(text)
}

// CheckFields warns about each field in a value's type that gob leaves out.
func CheckFields(value any) {
	t := reflect.TypeOf(value)
	if t == nil {
		return
	}
	found, isCached := unexported.Load(t)
	if !isCached {
		found = findUnexported(t, "struct", map[reflect.Type]bool{})
		unexported.Store(t, found)
	}
	for _, field := range found.([]string) {
		warn(fmt.Sprintf("labgob: %s is not exported", field))
	}
}

// findUnexported lists the unexported fields in a type. `place` names the type if it has no name.
func findUnexported(t reflect.Type, place string, seen map[reflect.Type]bool) (found []string) {
	if seen[t] || isOpaque(t) {
		return nil
	}
	seen[t] = true
	switch t.Kind() {
	case reflect.Map:
		return append(findUnexported(t.Key(), place, seen), findUnexported(t.Elem(), place, seen)...)
	case reflect.Pointer, reflect.Slice, reflect.Array:
		return findUnexported(t.Elem(), place, seen)
	case reflect.Struct:
		for _, field := range fields(t) {
			if name := nameOf(t, place) + "." + field.Name; field.IsExported() {
				found = append(found, findUnexported(field.Type, name, seen)...)
			} else if field.Name != "_" {
				found = append(found, name)
			}
		}
	}
	return found
}

// CheckTarget warns about each field of a struct that is not zero before decoding. gob does not
// transmit a field that is zero, so the old value would stay.
func CheckTarget(target any) {
	if value := reflect.Indirect(reflect.ValueOf(target)); value.Kind() == reflect.Struct && !isOpaque(value.Type()) {
		checkZero(value, nameOf(value.Type(), "struct"))
	}
}

func checkZero(value reflect.Value, place string) {
	isZero := value.IsZero()
	switch value.Kind() {
	case reflect.Map, reflect.Slice:
		isZero = value.Len() == 0
	case reflect.Array, reflect.Chan, reflect.Func, reflect.Pointer: // Always sent, never sent, or allocated ahead.
		return
	}
	if isZero {
		return
	}
	if value.Kind() != reflect.Struct || isOpaque(value.Type()) {
		warn(fmt.Sprintf("labgob: %s is not zero before decoding", place))
		return
	}
	for _, field := range fields(value.Type()) {
		if field.IsExported() {
			checkZero(value.FieldByIndex(field.Index), place+"."+field.Name)
		}
	}
}

// isOpaque returns whether a type encodes itself, or is not the student's to change.
func isOpaque(t reflect.Type) bool {
	pointer := reflect.PointerTo(t)
	return pointer.Implements(reflect.TypeFor[gob.GobEncoder]()) ||
		pointer.Implements(reflect.TypeFor[encoding.BinaryMarshaler]()) ||
		t.PkgPath() != "" && !strings.HasPrefix(t.PkgPath(), sim.StudentPrefix)
}

func fields(t reflect.Type) []reflect.StructField {
	all := make([]reflect.StructField, t.NumField())
	for i := range all {
		all[i] = t.Field(i)
	}
	return all
}

// nameOf returns a type's name without its type arguments, or `place` if it has none.
func nameOf(t reflect.Type, place string) string {
	name, _, _ := strings.Cut(t.Name(), "[")
	return cmp.Or(name, place)
}
