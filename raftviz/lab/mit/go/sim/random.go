package sim

import (
	"math/rand"
	randv2 "math/rand/v2"
)

// source is much cheaper to seed than math/rand's own.
type source struct{ pcg randv2.PCG }

func newSource(seed int64) *source {
	s := &source{}
	s.Seed(seed)
	return s
}

func (s *source) Seed(seed int64) { s.pcg.Seed(uint64(seed), uint64(seed)*0x9e3779b97f4a7c15+1) }
func (s *source) Int63() int64    { return int64(s.Uint64() >> 1) }
func (s *source) Uint64() uint64  { return s.pcg.Uint64() }

// Shared stands for all of a solution's generators. It draws from the current world and ignores seeds.
//
// The course's nodes may share a generator, or seed theirs at different times. Ours are processes that
// start together, so their own seeds would give them equal timeouts. A generator in a package
// variable would also carry its state into the next run.
var Shared rand.Source64 = sharedSource{}

type sharedSource struct{}

func (sharedSource) Seed(int64)     {}
func (sharedSource) Int63() int64   { return Current.Rand.Int63() }
func (sharedSource) Uint64() uint64 { return Current.Rand.Uint64() }
