package main

import (
	"reflect"
	"testing"
)

func TestTheOutlineFollowsLocalVariables(t *testing.T) {
	s, err := preparedSource(t, `package subject

type Raft struct {
	next, term int
	log        []int
}

func Make() { new(Raft).read(0) }

func (rf *Raft) read(base int) int {
	next, other := rf.next, rf.term
	/* rf.term
	 */
	i := next - base
	_ = other
	return rf.log[i]
}
`)
	check(t, err)
	found := s.outline()
	want := declaration{File: "a.go", Function: "read", Statements: 4, Lines: map[int]*codeLine{
		10: {},
		11: {Fields: []string{"next", "term"}},
		14: {Fields: []string{"next"}, UsesParameter: true},
		15: {Fields: []string{"term"}},
		16: {Fields: []string{"log", "next"}, UsesParameter: true},
		17: {},
	}}
	if got := found.Declarations[2]; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v", got)
	}
	if position := found.Fields["Raft.log"]; position != "a.go:5" {
		t.Errorf("Raft.log is declared at %q", position)
	}
}
