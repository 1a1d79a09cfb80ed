package main

import "testing"

// Go 1.23 made timer channels synchronous, and Go 1.24 made rand.Seed do nothing. The student's go.mod chooses between
// the old and the new behavior. installed is the toolchain's minor version: 26 means Go 1.26.
func TestTimersAndSeedsFollowTheStudentsGo(t *testing.T) {
	for _, c := range []struct {
		goMod                      string
		installed                  int
		isSynchronous, ignoresSeed bool
	}{
		{"go 1.22", 26, false, false},
		{"go 1.23.0", 26, true, false},
		{"go 1.24", 26, true, true},
		{"go 1.24", 22, true, true},
		// From Go 1.27 on, timers are synchronous whatever go.mod says.
		{"go 1.15", 27, true, false},
		// A godebug line overrides the go line.
		{"go 1.24\ngodebug asynctimerchan=1", 26, false, true},
		{"go 1.22\ngodebug (\n\trandseednop=1\n\tasynctimerchan=0\n)", 26, true, true},
		{"go 1.24\ngodebug default=go1.22", 26, false, false},
	} {
		folder := t.TempDir()
		check(t, (&solution{folder: folder}).write("go.mod", "module course\n"+c.goMod+"\n"))
		m := findModule(folder)
		timers := m.hasSynchronousTimers(c.installed)
		seed := m.ignoresRandSeed(c.installed)
		if timers != c.isSynchronous || seed != c.ignoresSeed {
			t.Errorf("%q with Go 1.%d: synchronous timers: %v, ignores rand.Seed: %v", c.goMod, c.installed, timers, seed)
		}
	}
}

// The course's tester has changed over the years. Each version is recognized by the names that it declares.
func TestTheTestersYearFollowsFromItsFiles(t *testing.T) {
	for _, c := range []struct {
		file, text string
		year       int
	}{
		{"config.go", "func (cfg *config) start1() // no applierSnap", 2020},
		{"config.go", "func (cfg *config) applierSnap()", 2021},
		{"config.go", "func (cfg *config) applierSnap() { cfg.ingestSnap() }", 2022},
		{"server.go", "func (rs *rfsrv) applierSnap() { rs.ingestSnap() }", 2022},
		{"proxy.go", "type Rfproxy struct{}", 2026},
	} {
		folder := t.TempDir()
		check(t, (&solution{folder: folder}).write(c.file, "package raft\n"+c.text))
		if year := testerYear(folder); year != c.year {
			t.Errorf("%s with %q is taken for %d", c.file, c.text, year)
		}
	}
}
