package main

import "testing"

func TestProbesFollowWhatCanChangeAField(t *testing.T) {
	for _, example := range [][2]string{
		{"rf.term++", "rf.term++;_sim.Wrote(2)"},
		{"local := rf.term; local++", "local := rf.term; local++"},
		{"save(\n)", "save(\n);_sim.Wrote(2)"},
		{"term := rf.nextTerm()", "term := rf.nextTerm();_sim.Wrote(2)"},
		{"var term = rf.nextTerm()", "var term = rf.nextTerm();_sim.Wrote(2)"},
		{"if rf.swap() {}", "if rf.swap() {_sim.Wrote(2);}"},
		{"rf := &Raft{}", "_sim.Builds(2);rf := &Raft{}"},
		{"panic(1)", "panic(1)"},
		{"if stale { return }; return", "if stale { _sim.Returns(2);return }; return"},
		{"for i := 0; ; rf.applied++ {}", "for i := 0; ; func(){rf.applied++;_sim.Wrote(2)}() {}"},
	} {
		file := func(body string) string { return "package raft\nfunc f() { " + body + " }" }
		if probed := addProbes(file(example[0])); probed != file(example[1]) {
			t.Errorf("%q became %q", example[0], probed)
		}
	}
}
