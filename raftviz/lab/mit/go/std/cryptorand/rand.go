// Package rand stands in for crypto/rand, with bytes that depend only on the node's seed.
package rand

import (
	"crypto/rand"
	"encoding/base32"
	"io"

	"raftviz/sim"
)

var Int = rand.Int

var Reader io.Reader = reader{}

type reader struct{}

func (reader) Read(p []byte) (int, error) { return Read(p) }

func Read(p []byte) (int, error) { return sim.Current.Rand.Read(p) }

func Text() string {
	var bytes [16]byte
	_, _ = Read(bytes[:])
	return base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(bytes[:])
}
