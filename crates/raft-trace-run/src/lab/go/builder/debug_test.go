package main

import "testing"

func TestOnlyDebugIsSwitchedOn(t *testing.T) {
	for _, example := range [][2]string{
		{"const Debug = false", "const Debug = true"},
		{"var (debug int = 0; level = 0)", "var (debug int = 1; level = 0)"},
		{"func init() { Debug = false }", "func init() { Debug = true }"},
		{"const help = `\nDebug = false`", "const help = `\nDebug = false`"},
	} {
		s, f := newSolution(t.TempDir(), "", true), &file{}
		check(t, s.setText(f, "package raft\n"+example[0]))
		checkLines(t, s.withDebugOn(f), "package raft\n"+example[1])
	}
}
