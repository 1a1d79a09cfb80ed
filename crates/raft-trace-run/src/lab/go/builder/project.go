package main

// This file finds out how a student's solution would run in its course: which of Go's version-dependent behaviors
// apply, and which year's tester it has. A version is Go's minor version, so 23 means Go 1.23.

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// project is what the program must know about the solution's surroundings to treat it as the course does. It mirrors
// Project in sim/settings.go.
type project struct {
	// Folder is the Raft package's folder, in which the course's tests run.
	Folder               string
	HasSynchronousTimers bool
	IgnoresRandSeed      bool
	// TesterYear is the edition of MIT's test harness, or 0 for a solution to the TinyKV course.
	TesterYear int
	// PeersReadAt is the line at which a TinyKV solution reads Config.peers.
	PeersReadAt string
}

// project fills in the fields that all courses share. The caller adds TesterYear or PeersReadAt.
func (s *solution) project() project {
	return project{
		Folder:               s.home,
		HasSynchronousTimers: s.module.hasSynchronousTimers(installedVersion),
		IgnoresRandSeed:      s.module.ignoresRandSeed(installedVersion),
	}
}

// behaviorChange is a change in Go's behavior that a GODEBUG setting can turn on or off.
type behaviorChange struct {
	// since is the version that made the new behavior the default.
	since   int
	setting string
	// newValue is the setting's value that selects the new behavior.
	newValue string
}

var (
	synchronousTimersChange = behaviorChange{since: 23, setting: "asynctimerchan", newValue: "0"}
	ignoredRandSeedChange   = behaviorChange{since: 24, setting: "randseednop", newValue: "1"}
)

// hasSynchronousTimers reports whether timer channels are unbuffered, as they are by default since Go 1.23; see
// https://go.dev/doc/godebug. Go 1.27 has dropped the old timers, whatever go.mod says.
func (m module) hasSynchronousTimers(installed int) bool {
	return max(installed, m.wantedVersion) >= 27 || m.hasNewBehavior(synchronousTimersChange, installed)
}

// ignoresRandSeed reports whether rand.Seed does nothing, which is the default since Go 1.24.
func (m module) ignoresRandSeed(installed int) bool {
	return m.hasNewBehavior(ignoredRandSeedChange, installed)
}

// hasNewBehavior reports whether a change that came with a version of Go applies. The version in go.mod decides, unless
// a godebug line gives the change's setting a value.
func (m module) hasNewBehavior(change behaviorChange, installed int) bool {
	// The student's go command fetches the version that go.mod asks for, if that is newer than the installed one.
	if max(installed, m.wantedVersion) < change.since {
		return false
	}
	if value := m.godebug(change.setting); value != "" {
		return value == change.newValue
	}
	// A line such as `godebug default=go1.21` selects all defaults of that version.
	if defaults, err := strconv.Atoi(strings.TrimPrefix(m.godebug("default"), "go1.")); err == nil {
		return defaults >= change.since
	}
	return m.wantedVersion >= change.since
}

// godebug returns a setting's value in go.mod, or an empty string. It finds both `godebug name=value` and a line
// `name=value` in a godebug block.
func (m module) godebug(setting string) string {
	found := regexp.MustCompile(`(?m)^\s*(?:godebug\s+)?` + setting + `=(\S+)`).FindStringSubmatch(m.text)
	if found != nil {
		return found[1]
	}
	return ""
}

// testerYear dates the tester of MIT's course 6.5840 by identifiers that each edition introduced. A folder without a
// tester counts as 2022, whose tester is the strictest.
func testerYear(folder string) int {
	config := namesIn(filepath.Join(folder, "config.go"))
	proxy := namesIn(filepath.Join(folder, "proxy.go"))
	switch {
	case proxy["Rfproxy"]:
		return 2026
	case len(config) == 0 || config["ingestSnap"]:
		return 2022
	case config["applierSnap"]:
		return 2021
	default:
		return 2020
	}
}

// namesIn returns the identifiers in a file, or none if the file is missing.
func namesIn(file string) map[string]bool {
	names := map[string]bool{}
	if syntax, _ := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution); syntax != nil {
		ast.Inspect(syntax, func(node ast.Node) bool {
			if name, isName := node.(*ast.Ident); isName {
				names[name.Name] = true
			}
			return true
		})
	}
	return names
}

// peersReadAt returns the first line that uses the field peers of TinyKV's Config, or an empty string.
func (s *solution) peersReadAt(raft *pkg) (line string) {
	config := raft.types.Scope().Lookup("Config")
	if config == nil {
		return ""
	}
	field, _, _ := types.LookupFieldOrMethod(config.Type(), true, raft.types, "peers")
	if field == nil {
		return ""
	}
	s.inspect(func(node ast.Node) {
		if name, isName := node.(*ast.Ident); isName && line == "" && s.info.Uses[name] == field {
			line = s.lineOf(name.Pos())
		}
	})
	return line
}
