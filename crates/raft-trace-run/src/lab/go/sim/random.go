package sim

// This file replaces a solution's sources of random numbers. Each server has a generator that derives from the run's
// seed, so a run can be repeated.

import (
	"io"
	"math/rand"
)

// splitMix is the SplitMix64 generator. Unlike the source of math/rand, it costs nothing to seed.
type splitMix uint64

func newRandom(seed uint64) *rand.Rand { return rand.New((*splitMix)(&seed)) }

func (s *splitMix) Uint64() uint64 {
	*s += 0x9e3779b97f4a7c15
	z := uint64(*s)
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

func (s *splitMix) Int63() int64 { return int64(s.Uint64() >> 1) }

func (s *splitMix) Seed(seed int64) { *s = splitMix(seed) }

// A seed at least this large is assumed to come from the clock.
const clockSeedMin = 1_000_000_000

// seeded is set after a call with a fixed seed, such as rand.Seed(42). As in the course's tests, all servers then share
// one sequence.
var seeded *rand.Rand

// Rand returns the generator behind the functions of math/rand. The builder turns rand.Intn(n) into Rand().Intn(n).
func Rand() *rand.Rand {
	if seeded != nil {
		return seeded
	}
	return current.server.random
}

// Seed replaces rand.Seed. A seed from the clock gives each server a sequence of its own. Our servers start at the same
// moment, and would otherwise draw the same timeouts far more often than real ones do.
func Seed(seed int64) {
	switch server := current.server; {
	case Settings.Project.IgnoresRandSeed:
		// Since Go 1.24, rand.Seed does nothing by default.
	case -clockSeedMin < seed && seed < clockSeedMin:
		seeded = rand.New(rand.NewSource(seed))
	default:
		seeded = nil
		server.random.Seed(seed ^ int64(server.seed))
	}
}

// Reader replaces the Reader of crypto/rand.
var Reader io.Reader = randomReader{}

type randomReader struct{}

func (randomReader) Read(bytes []byte) (int, error) { return current.server.random.Read(bytes) }
