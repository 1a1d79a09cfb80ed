//go:build go1.23

package programs

import (
	"iter"
	"maps"
	"math/rand/v2"
	"slices"
	"time"
)

func init() { add(iterators, randomV2, ownLanguageVersion) }

func iterators() {
	entries := map[string]int{"a": 1, "b": 2}
	keys := maps.Keys[map[string]int]
	say(slices.Sorted(keys(entries)), slices.Sorted(maps.Values(entries)), maps.Collect(maps.All(entries)))
	for range maps.All(entries) {
		say("a loop can end early")
		break
	}
	numbers := make(chan int)
	next, stop := iter.Pull(func(yield func(int) bool) { yield(<-numbers) })
	defer stop()
	go put(numbers, 9)
	say(next())
}

func randomV2() {
	say(rand.IntN(1), rand.N(time.Nanosecond), rand.N[uintptr](1), rand.New(rand.NewPCG(1, 2)).IntN(1_000))
	say(panicOf(func() { rand.N(0) }))
}

func ownLanguageVersion() {
	var later []func() int
	for i := range 2 {
		later = append(later, func() int { return i })
	}
	say("a build constraint gives each round its variable", later[0]())
}
