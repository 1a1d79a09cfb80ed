package raft

import (
	"context"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

func expect(what string, got, wanted interface{}) {
	if fmt.Sprint(got) != fmt.Sprint(wanted) {
		panic(fmt.Sprint(what, ": got ", got, ", wanted ", wanted))
	}
}

func pair() (int, int)               { return 1, 2 }
func put[T any](c chan<- T, value T) { c <- value }

func first(a, b <-chan int) int {
	select {
	case n, ok := (<-a):
		expect("an open channel", ok, true)
		return n
	case <-b:
		return -1
	}
}

func checkLanguage() {
	numbers, n := make(chan int, 2), 1
	go put(numbers, n)
	n = 7
	expect("go evaluates its arguments at once", first(numbers, nil), 1)
	go func(a, b int) { numbers <- a + b }(pair())
	expect("several results as arguments", <-numbers, 3)

	numbers <- 4
	numbers <- 5
	expect("len and cap", len(numbers)+cap(numbers), 4)
	close(numbers)
	var later []func() int
	for n := range numbers {
		later = append(later, func() int { return n })
	}
	expect("a loop has one variable before Go 1.22", later[0](), 5)
	_, ok := <-numbers
	expect("a closed channel", ok, false)

	entries, rounds := map[string]int{"a": 1, "b": 2, "c": 3}, 0
outer:
	for _, n = range entries {
		rounds++
		clear(entries)
		select {
		default:
			continue outer
		}
	}
	expect("deleted entries are skipped", rounds, 1)

	began, timer := time.Now(), time.NewTimer(time.Millisecond)
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Millisecond)
	child, cancelChild := context.WithCancel(ctx)
	defer cancel()
	defer cancelChild()
	<-child.Done()
	expect("a deadline", ctx.Err(), context.DeadlineExceeded)
	expect("virtual time", time.Since(began).Milliseconds(), 20)
	expect("an unread tick stays before Go 1.23", fmt.Sprint(timer.Stop(), len(timer.C)), "false 1")

	var isSet atomic.Bool
	var group sync.WaitGroup
	var once sync.Once
	for i := 0; i < 3; i++ {
		group.Add(1)
		go func() {
			defer group.Done()
			once.Do(func() { time.Sleep(time.Millisecond); rounds++; isSet.Store(true) })
			runtime.Goexit()
		}()
	}
	for !isSet.Load() {
	}
	group.Wait()
	expect("once", rounds, 2)
}
