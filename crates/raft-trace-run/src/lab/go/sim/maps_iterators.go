//go:build go1.23

package sim

import "iter"

// MapsAll replaces maps.All.
func MapsAll[M ~map[K]V, K comparable, V any](entries M) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for loop, key, value := RangeMap(entries); loop.Next(&key, &value) && yield(key, value); {
		}
	}
}

// MapsKeys replaces maps.Keys.
func MapsKeys[M ~map[K]V, K comparable, V any](entries M) iter.Seq[K] {
	return func(yield func(K) bool) { MapsAll(entries)(func(key K, _ V) bool { return yield(key) }) }
}

// MapsValues replaces maps.Values.
func MapsValues[M ~map[K]V, K comparable, V any](entries M) iter.Seq[V] {
	return func(yield func(V) bool) { MapsAll(entries)(func(_ K, value V) bool { return yield(value) }) }
}
