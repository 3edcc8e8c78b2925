// Package rand stands in for math/rand, with numbers that depend only on the node's seed.
package rand

import (
	"math/rand"

	"raftviz/sim"
)

type (
	Rand     = rand.Rand
	Source   = rand.Source
	Source64 = rand.Source64
	Zipf     = rand.Zipf
)

var (
	New     = rand.New
	NewZipf = rand.NewZipf
)

var global = New(sim.Shared)

func NewSource(int64) Source     { return sim.Shared }
func Read(p []byte) (int, error) { return sim.Current.Rand.Read(p) }

var (
	ExpFloat64  = global.ExpFloat64
	Float32     = global.Float32
	Float64     = global.Float64
	Int         = global.Int
	Int31       = global.Int31
	Int31n      = global.Int31n
	Int63       = global.Int63
	Int63n      = global.Int63n
	Intn        = global.Intn
	NormFloat64 = global.NormFloat64
	Perm        = global.Perm
	Seed        = global.Seed
	Shuffle     = global.Shuffle
	Uint32      = global.Uint32
	Uint64      = global.Uint64
)
