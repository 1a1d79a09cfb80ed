package golden

func Make() {
	c := make(chan int, 1)
	c <- 1
	n, ok := <-c
	go forward(c, c, n+len(c))
	go close(c)
	for range c {
		println(<-c, ok)
	}
	drain(c)
}

func forward(from <-chan int, to chan<- int, n int) {
	select {
	case n, ok := <-from:
		println(n, ok)
	case to <- n:
	default:
	}
	select {}
}

func drain[C ~chan T, T any](c C) (last T) {
	for last = range c {
	}
	return last
}
