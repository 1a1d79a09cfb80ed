// Package sim runs a solution's goroutines one at a time, in an order that a seed chooses, on a virtual clock. The
// builder rewrites the solution so that its concurrency, clocks, random numbers and files come from this package. An
// exported name without a comment replaces the name in the standard library that builder/replacements.go maps to it.
//
// Each goroutine of the solution is a Task. It runs on a real goroutine, but all except the current one are blocked on
// their resume channels. At a scheduling point, such as a lock or a channel operation, the current task draws the next
// one from the ready list, resumes it and blocks itself. When no task is ready, control returns to the driver, which
// delivers the next input or advances the clock. A task that never waits would stop time, so it is made to sleep.
//
// One process plays one run with all of its servers. Nothing is ever unwound or reset: the goroutines of a crashed
// server are simply never resumed.
package sim

import (
	"fmt"
	"math/rand"
	"runtime/debug"
	"strings"
)

// The limits on busy loops, which Loop applies. A spin is a loop iteration or a scheduling point, and a task's spins
// are counted from the last time that it chose to wait.
const (
	// A task without locks is made to sleep after this many spins, so that time passes.
	spinsMax = 1_000
	// After such a forced sleep, the task gets only this many spins before the next one.
	spinsAfterSleep = 4
	// Time must also pass for tasks that keep waking each other, after this many scheduling points on their server.
	stepsMax = 5_000
	// A task with a lock may just be computing, and would keep everyone else out while it slept. It gets this many
	// spins before it is made to sleep, in case it waits for the clock or for another task.
	lockedSpinsFree = 1_000_000
	// A task with a lock fails after this many spins. By then it has slept for two simulated seconds.
	lockedSpinsMax = 3_000_000
	// A loop that counts up to a limit computes rather than waits, so this many of its iterations are not spins.
	countedRoundsFree = 1_000_000
)

// With Server.Stalls, this share of the scheduling points holds a task up, for at most stallMax nanoseconds.
const (
	stallsPerMille = 20
	stallMax       = 20_000_000
)

// Server is one life of a server, from a start to the next crash. Times are in nanoseconds.
type Server struct {
	// Index is -1 for the goroutines that package initializers start.
	Index int
	// Stalls lets a goroutine without locks wait for a moment, as it might on a busy machine.
	Stalls bool
	isDown bool
	// The clock also advances at each scheduling point, so that two readings with a lock in between differ.
	clock int64
	// steps counts the scheduling points since time last passed.
	steps  int
	timers timerHeap
	tasks  []*Task
	// marks holds the places where a TinyKV solution has queued its latest messages.
	marks []Site
	// schedule draws the order of tasks and their delays. random serves the solution, so that its use of random
	// numbers does not change the schedule.
	schedule, random *rand.Rand
	seed             uint64
}

// Task is one goroutine.
type Task struct {
	// Name says which function of the solution the task calls. It is empty for the solution's own goroutines.
	Name   string
	server *Server
	body   func()
	// resume belongs to the real goroutine that runs the task.
	resume chan struct{}
	isDone bool
	// spins counts the calls to Loop, and rounds the calls to Count, since the task last chose to wait.
	spins  int
	rounds int
	locks  []*lockState
	// awaitsWriting is the lock that counts the task among its waiting writers.
	awaitsWriting *lockState
	waiting       *wait
}

// Failure is a panic, an exit or an endless loop. No task runs after it.
type Failure struct {
	Kind    string
	Details []string
	Server  int
	// At is the failing task's call stack.
	At []string
}

var (
	// Shared owns the goroutines that package initializers start.
	Shared = NewServer(-1, Settings.Seed, 0)
	// Failed is the first failure.
	Failed *Failure
	// driver is the main goroutine, which runs whenever no task can.
	driver  = &Task{server: Shared, resume: make(chan struct{}, 1)}
	current = driver
	ready   []*Task
	// idle holds goroutines whose tasks have ended. Reusing them saves growing a new stack for every RPC.
	idle []chan struct{}
)

func init() {
	// Endless recursion fails at 64 MiB rather than at Go's default of 1 GB.
	debug.SetMaxStack(64 << 20)
	go watchForHangs()
}

// NewServer returns a server without tasks.
func NewServer(index int, seed uint64, now int64) *Server {
	// Find the sync.Once values in package variables, which all servers share, before this server's code runs.
	findShared()
	return &Server{Index: index, clock: now, seed: seed, schedule: newRandom(seed), random: newRandom(^seed)}
}

// Crash stops the server's tasks and timers for good.
func (s *Server) Crash() {
	s.isDown = true
	s.timers = nil
	for _, task := range s.tasks {
		task.abandonLocks()
	}
}

// Go starts a task that calls the named function of the solution.
func (s *Server) Go(name string, body func()) *Task {
	task := &Task{Name: name, server: s, body: body, resume: acquireWorker()}

	// Clean up only when the slice would have to grow.
	if len(s.tasks) == cap(s.tasks) {
		s.forgetEndedTasks()
	}
	s.tasks = append(s.tasks, task)
	task.Wake()
	return task
}

// acquireWorker returns the resume channel of an idle goroutine, or of a new one.
func acquireWorker() chan struct{} {
	if last := len(idle) - 1; last >= 0 {
		resume := idle[last]
		idle = idle[:last]
		return resume
	}
	resume := make(chan struct{}, 1)
	go runWorker(resume)
	return resume
}

func (s *Server) forgetEndedTasks() {
	alive := make([]*Task, 0, 64)
	for _, task := range s.tasks {
		if !task.isDone {
			alive = append(alive, task)
		}
	}
	s.tasks = alive
}

// Go replaces the go statement.
func Go(body func()) {
	current.server.Go("", func() {
		Yield()
		body()
	})
}

func Current() *Task { return current }

// Settle runs tasks until all of them wait.
func Settle() { handOver() }

// Wake makes a parked task ready.
func (t *Task) Wake() { ready = append(ready, t) }

// Yield is a scheduling point: any other task can run first.
func Yield() {
	task := current
	server := current.server
	if task == driver {
		return
	}
	server.clock++
	server.steps++
	Loop()

	if server.Stalls && len(task.locks) == 0 && server.schedule.Intn(1_000) < stallsPerMille {
		pause(server.schedule.Int63n(stallMax))
	} else if len(ready) > 0 {
		// Join the ready tasks, so that this one can be drawn too.
		task.Wake()
		handOver()
	}
}

// Loop is called in every iteration of a loop. It lets time pass for a task that spins.
func Loop() {
	task := current
	task.spins++
	switch {
	case task == driver:
		// The driver cannot sleep, because it is the one that advances the clock.
	case len(task.locks) == 0 && (task.spins > spinsMax || task.server.steps > stepsMax):
		// The task is probably polling. Let time pass, and do so again soon if it keeps spinning.
		pause(timerMin)
		task.spins = min(task.spins, spinsMax-spinsAfterSleep)
	case task.spins > lockedSpinsMax:
		// Only a task with a lock gets this far. Sleeping has not helped, so its loop counts as endless.
		Fail("loop")
	case task.spins > lockedSpinsFree && task.spins%spinsMax == 0:
		// A task with a lock has used up its free spins, and now sleeps once every spinsMax spins.
		pause(timerMin)
	}
}

// Count takes the place of Loop in a loop that counts up or down to a limit.
func Count() {
	current.rounds++
	if current.rounds > countedRoundsFree {
		Loop()
	}
}

// Fail ends the run because of what the running task has done. It does not return.
func Fail(kind string, details ...string) {
	if current == driver {
		panic(strings.Join(details, " "))
	}
	recordFailure(kind, details...)
	handOver()
}

func recordFailure(kind string, details ...string) {
	if Failed == nil {
		Failed = &Failure{Kind: kind, Details: details, Server: current.server.Index, At: fullStack()}
	}
}

// handOver lets other tasks run, and returns once this one is chosen again.
func handOver() {
	task := current
	current = chooseNextTask()
	if current != task {
		current.resume <- struct{}{}
		<-task.resume
	}
}

// chooseNextTask removes a random task from the ready list. It returns the driver if no task can run, or the run has
// failed.
func chooseNextTask() *Task {
	// Show watchForHangs that the run is making progress.
	choices.Add(1)
	for len(ready) > 0 && Failed == nil {
		task := drawReadyTask()
		if !task.server.isDown {
			return task
		}
	}
	return driver
}

// drawReadyTask takes a task from the ready list. It uses up a random number only if there is a choice.
func drawReadyTask() *Task {
	slot := 0
	last := len(ready) - 1
	if last > 0 {
		slot = ready[0].server.schedule.Intn(len(ready))
	}
	task := ready[slot]
	ready[slot] = ready[last]
	ready = ready[:last]
	return task
}

// runWorker is the body of a real goroutine, which runs one task after another.
func runWorker(resume chan struct{}) {
	for range resume {
		runTask(current)
	}
}

// runTask runs a task to its end, however it ends, and resumes the next one.
func runTask(task *Task) {
	hasReturned := false
	defer func() {
		if problem := recover(); problem != nil {
			recordFailure("panic", fmt.Sprint(problem))
		}
		task.isDone = true
		task.body = nil
		// Reuse the goroutine only after a normal return: runtime.Goexit ends it, and a panic ends the run.
		if hasReturned {
			idle = append(idle, task.resume)
		}
		current = chooseNextTask()
		current.resume <- struct{}{}
	}()
	task.body()
	hasReturned = true
}
