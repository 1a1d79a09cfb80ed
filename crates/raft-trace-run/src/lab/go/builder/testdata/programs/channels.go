package programs

import "runtime"

func init() { add(goStatements, buffers, selects, channelPanics, genericChannels) }

func pair() (int, int)                        { return 1, 2 }
func put[T any](c chan<- T, value T)          { c <- value }
func putFirst[T, U any](c chan<- T, a T, _ U) { c <- a }
func putCount(c chan<- int, values ...string) { c <- len(values) }

func goStatements() {
	numbers, n := make(chan int), 1
	go put(numbers, n)
	n = 7
	say("go evaluates its arguments at once", <-numbers)
	go func(a, b int) { numbers <- a + b }(pair())
	say("several results as arguments", <-numbers)
	go putFirst[int](numbers, n, "")
	say("some type arguments", <-numbers)
	go putCount(numbers, []string{"a", "b"}...)
	say("a slice as arguments", <-numbers)
	wide := make(chan int64)
	go put[int64](wide, 1<<n)
	say("a shift takes the parameter's type", <-wide)
	go close(numbers)
	say("a built-in function", <-numbers)
}

func buffers() {
	numbers := make(chan int, 2)
	numbers <- 4
	numbers <- 5
	say("len and cap", len(numbers), cap(numbers))
	go func() {
		defer close(numbers)
		numbers <- 6
	}()
	var later []func() int
	for n := range numbers {
		later = append(later, func() int { return n })
	}
	say("one variable per loop or per round", later[0](), later[1](), later[2]())
	n, ok := <-numbers
	say("a closed channel", n, ok)
	problems := make(chan error, 1)
	problems <- nil
	say("nil in a channel", <-problems)
}

func first(a, b <-chan int) (int, bool) {
	select {
	case n, ok := (<-a):
		return n, ok
	case <-b:
		return -1, false
	}
}

func selects() {
	numbers := make(chan int, 1)
	for round := 0; round < 2; round++ {
		select {
		case numbers <- round:
			say("sent", round)
		default:
			say("full")
			break
		}
	}
	say(first(numbers, nil))
	go put(numbers, 3)
	received := map[string]int{}
	select {
	case received["n"] = <-numbers:
	case chan int(nil) <- 1:
	}
	say("a case assigns", received)
}

func channelPanics() {
	closed := make(chan int)
	close(closed)
	for _, f := range []func(){func() { closed <- 1 }, func() { close(closed) }, func() { close(chan int(nil)) }} {
		problem, isRuntimeError := panicOf(f).(runtime.Error)
		say(problem, isRuntimeError)
	}
}

type (
	queue                chan int
	receiver[T any]      interface{ ~chan T | ~<-chan T }
	namedReceiver[T any] interface{ receiver[T] }
)

func fill[C ~chan T, T any](c C, value T) int {
	c <- value
	select {
	case c <- value:
	}
	defer close(c)
	return len(c)
}

func drain[C namedReceiver[T], T any](c C) (values []T) {
	values = append(values, <-c)
	for value := range c {
		values = append(values, value)
	}
	return values
}

func length[C chan int | []int](c C) int { return len(c) }

func genericChannels() {
	numbers := make(queue, 2)
	say("type parameters", fill(numbers, 8), length(chan int(numbers)), length([]int{1}), drain[queue, int](numbers))
}
