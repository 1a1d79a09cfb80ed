package tester

import (
	"fmt"
	"time"

	"example.com/checker"
)

// The stand-in has only the first of these.
const (
	COLOR_USER = "yellow"
	COLOR_VOTE = "blue"
)

var timeline = checker.NewTimeline()

var (
	notedAt map[any]time.Time
	// Only a test sets this.
	Elections []int
)

func init() { notedAt = map[any]time.Time{} }

func Annotate(tag, summary, details string) { timeline.Add(tag, summary, details) }

func Note(what any) {
	notedAt[what] = time.Now()
	Annotate("note", fmt.Sprint(what), COLOR_USER)
}

func CountElection(server int) { Elections[server]++ }
