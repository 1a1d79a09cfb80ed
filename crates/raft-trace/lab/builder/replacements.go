package main

import (
	"go/types"
	"slices"
	"strings"
)

// replaced lists the names in the standard library that package sim has a stand-in for. After an equals sign comes the
// stand-in's name, if it is a different one.
var replaced = map[string]string{
	"context":     "WithCancel WithCancelCause WithDeadline WithTimeout",
	"crypto/rand": "Reader Read=Reader.Read",
	"io/ioutil":   "WriteFile",
	"log":         "Fatal Fatalf Fatalln=Fatal",
	"net/http":    "ListenAndServe",
	"os":          "Create Exit Mkdir MkdirAll=Mkdir OpenFile Remove RemoveAll=Remove Rename Truncate WriteFile",
	"runtime":     "Gosched=Yield",
	"sync":        "Cond Map Mutex NewCond Once RWMutex WaitGroup",
	"time":        "After AfterFunc NewTicker NewTimer Now Since Sleep Tick Ticker Timer Until",
}

// replacement returns an empty text for a name that stays.
func replacement(object types.Object) string {
	if object == nil || object.Pkg() == nil || object.Parent() != object.Pkg().Scope() {
		return ""
	}
	from, name := object.Pkg().Path(), object.Name()
	// A generator that the solution creates itself depends only on its seed.
	if _, isFunction := object.(*types.Func); isFunction && !strings.HasPrefix(name, "New") {
		switch {
		case from == "math/rand":
			return "_sim.Rand()." + name
		case from == "math/rand/v2" && name == "N":
			return "_sim.N"
		case from == "math/rand/v2":
			return "_sim.RandV2()." + name
		}
	}
	entries := strings.Fields(replaced[from])
	slot := slices.IndexFunc(entries, func(entry string) bool { return entry == name || strings.HasPrefix(entry, name+"=") })
	if slot < 0 {
		return ""
	}
	return "_sim." + strings.TrimPrefix(entries[slot], name+"=")
}

// keepUsed returns a declaration that mentions a replaced name, so that its import is still used.
func keepUsed(object types.Object, qualified string) string {
	if _, isType := object.(*types.TypeName); isType {
		return "var _ *" + qualified
	}
	if object.Name() == "N" {
		return "var _ = " + qualified + "[int]"
	}
	return "var _ = " + qualified
}
