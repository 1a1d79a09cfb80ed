// Package chance prints one line for each thing that differs between two real runs.
package chance

import (
	cryptorand "crypto/rand"
	"fmt"
	"maps"
	"math/rand"
	"sync"
	"time"
)

var numbers, shared = map[int]bool{}, sync.Map{}

// newer holds what needs a newer Go.
var newer []func()

func Make() {
	bytes := make([]byte, 8)
	cryptorand.Read(bytes)
	fmt.Println("crypto/rand", bytes)
	fmt.Println("math/rand", rand.Int())
	rand.Seed(time.Now().UnixNano())
	fmt.Println("a seed from the clock", rand.Int())
	fmt.Println("the time", time.Now())

	order := make(chan int, 20)
	for i := 0; i < cap(order); i++ {
		numbers[i] = true
		shared.Store(i, true)
		go func(i int) { order <- i }(i)
	}
	list("goroutines", func(note func(any)) {
		for range numbers {
			note(<-order)
		}
	})
	close(order)
	list("select", func(note func(any)) {
		for range numbers {
			select {
			case <-order:
				note(1)
			case <-order:
				note(2)
			}
		}
	})
	list("range", func(note func(any)) { visit(numbers, note) })
	list("sync.Map", func(note func(any)) { shared.Range(func(key, _ any) bool { note(key); return true }) })
	list("maps.DeleteFunc", func(note func(any)) {
		maps.DeleteFunc(numbers, func(key int, _ bool) bool { note(key); return false })
	})
	for _, f := range newer {
		f()
	}
}

func visit[M ~map[K]V, K comparable, V any](entries M, note func(any)) {
	for key := range entries {
		note(key)
	}
}

func list(what string, fill func(note func(any))) {
	var noted []any
	fill(func(value any) { noted = append(noted, value) })
	fmt.Println(what, noted)
}
