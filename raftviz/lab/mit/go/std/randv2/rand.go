// Package rand stands in for math/rand/v2, with numbers that depend only on the node's seed.
package rand

import (
	"math/rand/v2"

	"raftviz/sim"
)

type (
	Rand   = rand.Rand
	Source = rand.Source
	Zipf   = rand.Zipf
)

var (
	New     = rand.New
	NewZipf = rand.NewZipf
)

type PCG struct{}

func NewPCG(_, _ uint64) *PCG { return &PCG{} }
func (*PCG) Seed(_, _ uint64) {}
func (*PCG) Uint64() uint64   { return sim.Shared.Uint64() }

type ChaCha8 struct{}

func NewChaCha8([32]byte) *ChaCha8          { return &ChaCha8{} }
func (*ChaCha8) Seed([32]byte)              {}
func (*ChaCha8) Uint64() uint64             { return sim.Shared.Uint64() }
func (*ChaCha8) Read(p []byte) (int, error) { return sim.Current.Rand.Read(p) }

var global = New(sim.Shared)

var (
	ExpFloat64  = global.ExpFloat64
	Float32     = global.Float32
	Float64     = global.Float64
	Int         = global.Int
	Int32       = global.Int32
	Int32N      = global.Int32N
	Int64       = global.Int64
	Int64N      = global.Int64N
	IntN        = global.IntN
	NormFloat64 = global.NormFloat64
	Perm        = global.Perm
	Shuffle     = global.Shuffle
	Uint        = global.Uint
	Uint32      = global.Uint32
	Uint32N     = global.Uint32N
	Uint64      = global.Uint64
	Uint64N     = global.Uint64N
	UintN       = global.UintN
)

type integer interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr
}

func N[T integer](n T) T {
	if n <= 0 {
		panic("invalid argument to N")
	}
	return T(Uint64N(uint64(n)))
}
