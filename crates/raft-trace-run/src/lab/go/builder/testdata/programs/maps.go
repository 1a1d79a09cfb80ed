package programs

import "maps"

func init() { add(mapRanges, mapFunctions) }

func mapRanges() {
	entries, rounds, n := map[string]int{"a": 1, "b": 1, "c": 1}, 0, 0
outer:
	for _, n = range entries {
		rounds++
		clear(entries)
		select {
		default:
			continue outer
		}
	}
	say("deleted entries are skipped", rounds, n)
}

func mapFunctions() {
	entries := map[string]int{"a": 1, "b": 2, "c": 3}
	odd := maps.Clone(entries)
	maps.DeleteFunc(odd, func(_ string, n int) bool { return n%2 == 0 })
	isEqual := func(a, b int) bool { return a == b }
	say(odd, maps.Equal(odd, entries), maps.EqualFunc(odd, entries, isEqual))
	maps.Copy(odd, entries)
	say(odd, maps.EqualFunc(odd, entries, isEqual), maps.EqualFunc(odd, entries, func(int, int) bool { return false }))
}
