package main

import "testing"

func TestTheBuilderRunsTheGoOfItsRoot(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	_, err := preparedSource(t, "package subject\n\nfunc Make() {}\n")
	check(t, err)
}
