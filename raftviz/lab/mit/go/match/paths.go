package match

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
)

// A path leads from a struct to a value, such as "log.entries" or "log.[0].Index". A path that
// ends with "()" names a method of the hint file. Pointers and atomics are followed on the way.
type path string

const (
	firstElement = "[0]"
	maxDepth     = 4
)

func (p path) isHint() bool { return strings.HasSuffix(string(p), "()") }
func (p path) depth() int   { return strings.Count(string(p), ".") }

// String returns the path as a Go expression.
func (p path) String() string { return "rf." + strings.ReplaceAll(string(p), ".[", "[") }

// words returns the path in the form that name patterns match: lowercase, without underscores.
func (p path) words() string { return strings.ToLower(strings.ReplaceAll(string(p), "_", "")) }

// An accessor reads the value at a path. The result is invalid if a pointer on the way is nil.
type accessor func(reflect.Value) reflect.Value

// compile resolves the names in a path once, so that reading needs no search.
func (p path) compile(root reflect.Type) accessor {
	if p == "" {
		return func(reflect.Value) reflect.Value { return reflect.Value{} }
	}
	if p.isHint() {
		method, _ := root.MethodByName(strings.TrimSuffix(string(p), "()"))
		return func(rf reflect.Value) reflect.Value { return rf.Method(method.Index).Call(nil)[0] }
	}
	var fields []int
	for name := range strings.SplitSeq(string(p), ".") {
		if root = target(root); name == firstElement {
			fields, root = append(fields, -1), root.Elem()
		} else {
			field, _ := root.FieldByName(name)
			fields, root = append(fields, field.Index[0]), field.Type
		}
	}
	return func(value reflect.Value) reflect.Value {
		for _, field := range fields {
			switch value = follow(value); {
			case !value.IsValid() || field < 0 && value.Len() == 0:
				return reflect.Value{}
			case field < 0:
				value = value.Index(0)
			default:
				value = expose(value.Field(field))
			}
		}
		return value
	}
}

// expose lifts the restrictions that reflection puts on an unexported field.
func expose(field reflect.Value) reflect.Value {
	if field.CanInterface() || !field.CanAddr() {
		return field
	}
	return reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
}

func isAtomic(t reflect.Type) bool { return t.PkgPath() == "sync/atomic" }

// target returns the type behind pointers and atomics.
func target(t reflect.Type) reflect.Type {
	switch {
	case t.Kind() == reflect.Pointer:
		return target(t.Elem())
	case isAtomic(t):
		load, _ := reflect.PointerTo(t).MethodByName("Load")
		return target(load.Type.Out(0))
	}
	return t
}

// follow returns the value behind pointers, interfaces and atomics.
func follow(value reflect.Value) reflect.Value {
	switch kind := value.Kind(); {
	case kind == reflect.Pointer || kind == reflect.Interface:
		return follow(value.Elem())
	case kind == reflect.Struct && isAtomic(value.Type()):
		return follow(value.Addr().MethodByName("Load").Call(nil)[0])
	}
	return value
}

// integer returns the number in a value, or `absent` if it holds none.
func integer(value reflect.Value, absent int) int {
	switch value = follow(value); {
	case value.CanInt():
		return int(value.Int())
	case value.CanUint():
		return int(value.Uint())
	}
	return absent
}

// A field is a path with the type that it leads to.
type field struct {
	path path
	kind reflect.Type
}

// foreign matches the structs that hold no Raft state: the course's, the library's, and messages.
var foreign = regexp.MustCompile(
	`^(sync|time|os|log|slog|rand|list|bytes|context|labrpc|labgob)\.|(Persister|Args|Reply|Logger)$`)

// listFields returns the fields of a struct and of the structs within it.
func listFields(root reflect.Type) []field {
	var found []field
	var visit func(prefix path, parents []reflect.Type)
	visit = func(prefix path, parents []reflect.Type) {
		parent := parents[len(parents)-1]
		for i := range parent.NumField() {
			each := parent.Field(i)
			at, kind := prefix+path(each.Name), target(each.Type)
			if kind.Kind() != reflect.Struct {
				found = append(found, field{at, kind})
			} else if len(parents) <= maxDepth && !slices.Contains(parents, kind) &&
				!foreign.MatchString(kind.String()) {
				visit(at+".", append(parents, kind))
			}
		}
	}
	if root = target(root); root.Kind() == reflect.Struct {
		visit("", []reflect.Type{root})
	}
	return found
}
