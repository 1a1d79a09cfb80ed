package labgob

import (
	"bytes"
	"slices"
	"testing"
)

type reply struct {
	Term    int
	Success bool
	Entries []int
}

func TestDecodingIntoASetFieldIsNoted(t *testing.T) {
	votedFor := -1
	for _, c := range []struct {
		value, target any
		noted         []string
	}{
		{reply{Term: 2}, &reply{}, nil},
		{reply{Term: 2}, &reply{Entries: []int{1}}, nil},
		{reply{Term: 2}, &reply{Success: true}, []string{"reply.Success"}},
		{0, &votedFor, nil},
	} {
		var noted []string
		OnReuse = func(field string) { noted = append(noted, field) }
		var stream bytes.Buffer
		if err := NewEncoder(&stream).Encode(c.value); err != nil {
			t.Fatal(err)
		}
		if err := NewDecoder(&stream).Decode(c.target); err != nil || !slices.Equal(noted, c.noted) {
			t.Errorf("decoding into %+v notes %v: %v", c.target, noted, err)
		}
	}
	if votedFor != 0 {
		t.Error("gob has not overwritten a plain number with zero, so that needs a warning too")
	}
}
