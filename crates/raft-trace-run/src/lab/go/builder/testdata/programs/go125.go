//go:build go1.25

package programs

import "sync"

func init() { add(genericAliases) }

type mailbox[T any] = chan T

func genericAliases() {
	var group sync.WaitGroup
	box := make(mailbox[string], 1)
	group.Go(func() { box <- "a generic alias" })
	group.Wait()
	close(box)
	for text := range box {
		say(text)
	}
}
