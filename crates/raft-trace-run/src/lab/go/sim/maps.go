package sim

// Go visits a map's entries in random order, which would make a run unrepeatable. The replacements in this file sort
// the keys and then shuffle them with the server's seeded generator.

import (
	"fmt"
	"sort"
	"sync"
)

// MapRange replaces a range over a map, whose order must come from the seed.
type MapRange[K comparable, V any] struct {
	entries map[K]V
	keys    []K
}

// RangeMap begins a loop over a map. It also returns zero values, which declare the variables that Next fills in.
func RangeMap[M ~map[K]V, K comparable, V any](entries M) (loop *MapRange[K, V], key K, value V) {
	loop = &MapRange[K, V]{entries: entries}
	for key := range entries {
		loop.keys = append(loop.keys, key)
	}
	shuffle(loop.keys)
	return loop, key, value
}

// Next stores the next entry in key and value, or returns false at the end. Like Go, it skips entries that the loop has
// deleted.
func (r *MapRange[K, V]) Next(key *K, value *V) bool {
	for len(r.keys) > 0 {
		next := r.keys[0]
		r.keys = r.keys[1:]
		if found, exists := r.entries[next]; exists {
			*key, *value = next, found
			return true
		}
	}
	return false
}

// MapsDeleteFunc replaces maps.DeleteFunc.
func MapsDeleteFunc[M ~map[K]V, K comparable, V any](entries M, isDeleted func(K, V) bool) {
	for loop, key, value := RangeMap(entries); loop.Next(&key, &value); {
		if isDeleted(key, value) {
			delete(entries, key)
		}
	}
}

// MapsEqualFunc replaces maps.EqualFunc.
func MapsEqualFunc[M1 ~map[K]V1, M2 ~map[K]V2, K comparable, V1, V2 any](
	first M1, second M2, isEqual func(V1, V2) bool,
) bool {
	if len(first) != len(second) {
		return false
	}
	for loop, key, value := RangeMap(first); loop.Next(&key, &value); {
		if other, exists := second[key]; !exists || !isEqual(value, other) {
			return false
		}
	}
	return true
}

// Map replaces sync.Map. Only the order of Range differs.
type Map struct{ sync.Map }

// Range visits the entries in an order that comes from the seed.
func (m *Map) Range(visit func(key, value any) bool) {
	var keys []any
	m.Map.Range(func(key, _ any) bool {
		keys = append(keys, key)
		return true
	})
	shuffle(keys)
	for _, key := range keys {
		if value, exists := m.Load(key); exists && !visit(key, value) {
			return
		}
	}
}

// shuffle sorts the keys first, so that Go's random map order does not affect the result.
func shuffle[K comparable](keys []K) {
	if len(keys) < 2 {
		return
	}
	switch typed := any(keys).(type) {
	case []int:
		sort.Ints(typed)
	case []uint64:
		sort.Slice(typed, func(i, j int) bool { return typed[i] < typed[j] })
	default:
		texts := make(map[K]string, len(keys))
		for _, key := range keys {
			texts[key] = fmt.Sprintf("%#v", key)
		}
		sort.Slice(keys, func(i, j int) bool { return texts[keys[i]] < texts[keys[j]] })
	}
	current.server.random.Shuffle(len(keys), func(i, j int) { keys[i], keys[j] = keys[j], keys[i] })
}
