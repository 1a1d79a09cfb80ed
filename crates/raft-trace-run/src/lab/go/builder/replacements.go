package main

// This file decides what happens to each name from a library that a solution uses. A name that blocks, or depends on
// the clock or on chance, is replaced with a stand-in from package sim. If there is no stand-in, the solution is
// refused. All other names are kept. The tables map a package's path to names that are separated by spaces.

import (
	"go/ast"
	"go/types"
	"slices"
	"strconv"
	"strings"
)

// replaced lists the names in the standard library that package sim has a stand-in for. After an equals sign comes the
// stand-in's name, if it is a different one.
var replaced = map[string]string{
	"context": "AfterFunc=AfterContext Cause WithCancel WithCancelCause WithDeadline WithDeadlineCause WithTimeout " +
		"WithTimeoutCause",
	"crypto/rand":  "Reader Read=Reader.Read",
	"io/ioutil":    "ReadFile WriteFile",
	"log":          "Fatal Fatalf Fatalln=Fatal",
	"maps":         "All=MapsAll DeleteFunc=MapsDeleteFunc EqualFunc=MapsEqualFunc Keys=MapsKeys Values=MapsValues",
	"math/rand":    "Seed",
	"math/rand/v2": "N",
	"net/http":     "ListenAndServe",
	"os": "Create Exit Mkdir MkdirAll=Mkdir Open OpenFile ReadFile Remove " +
		"RemoveAll=Remove Rename Stat Truncate WriteFile",
	"runtime": "Gosched=Yield",
	"sync":    "Cond Map Mutex NewCond Once OnceFunc OnceValue OnceValues Pool RWMutex WaitGroup",
	"time":    "After AfterFunc NewTicker NewTimer Now Since Sleep Tick Ticker Timer Until",
}

// generators maps each of these packages to a generator whose methods replace the package's functions.
var generators = map[string]string{"math/rand": "_sim.Rand()", "math/rand/v2": "_sim.RandV2()"}

// kept lists the names that neither block nor depend on the clock or on chance, apart from constants. In these
// packages, any other name without a stand-in is refused, so that what a later Go adds cannot slip past the scheduler.
var kept = map[string]string{
	"context": "Background CancelCauseFunc CancelFunc Canceled Context DeadlineExceeded TODO WithValue WithoutCancel",
	"maps":    "Clone Collect Copy Equal Insert",
	// A generator that the solution creates itself depends only on its seed.
	"math/rand":    "New NewSource NewZipf Rand Source Source64 Zipf",
	"math/rand/v2": "ChaCha8 New NewChaCha8 NewPCG NewZipf PCG Rand Source Zipf",
	"sync":         "Locker",
	"time": "Date Duration FixedZone LoadLocation LoadLocationFromTZData Local Location Month Parse ParseDuration " +
		"ParseError ParseInLocation Time UTC Unix UnixMicro UnixMilli Weekday",
}

// refused lists the functions of other packages that use real channels or call the solution from a real goroutine.
var refused = []string{
	"os/signal.NotifyContext", "reflect.Select", "runtime.AddCleanup", "runtime.SetFinalizer",
	"(reflect.Value).Close", "(reflect.Value).Recv", "(reflect.Value).Send",
	"(reflect.Value).TryRecv", "(reflect.Value).TrySend",
}

// refusedModules lists libraries that start goroutines or wait. Libraries are not rewritten.
var refusedModules = []string{
	"github.com/panjf2000/ants", "github.com/sourcegraph/conc", "golang.org/x/sync", "golang.org/x/time",
}

// replacement returns the source text that replaces a name, such as _sim.Now for time.Now. It returns an empty string
// if the name has no stand-in.
func replacement(object types.Object) string {
	if !isPackageLevel(object) {
		return ""
	}
	from := object.Pkg().Path()
	name := object.Name()
	for _, entry := range strings.Fields(replaced[from]) {
		if entry == name || strings.HasPrefix(entry, name+"=") {
			return "_sim." + strings.TrimPrefix(entry, name+"=")
		}
	}
	if _, isFunction := object.(*types.Func); isFunction && generators[from] != "" {
		generator := object.Pkg().Scope().Lookup("Rand").Type()
		if method, _, _ := types.LookupFieldOrMethod(generator, true, nil, name); method != nil {
			return generators[from] + "." + name
		}
	}
	return ""
}

func isPackageLevel(object types.Object) bool {
	return object != nil && object.Pkg() != nil && object.Parent() == object.Pkg().Scope()
}

// refusal returns the full name of something that cannot be simulated, and an empty string for everything else.
func refusal(object types.Object) string {
	if function, isFunction := object.(*types.Func); isFunction && slices.Contains(refused, function.FullName()) {
		return function.FullName()
	}
	if _, isConstant := object.(*types.Const); isConstant || !isPackageLevel(object) || replacement(object) != "" {
		return ""
	}
	names, isReviewed := kept[object.Pkg().Path()]
	if isReviewed && !slices.Contains(strings.Fields(names), object.Name()) {
		return object.Pkg().Path() + "." + object.Name()
	}
	return ""
}

// checkNames refuses the first use of something that cannot be simulated.
func (s *solution) checkNames() (err error) {
	s.inspect(func(node ast.Node) {
		if name, isName := node.(*ast.Ident); isName && err == nil {
			if fullName := refusal(s.info.Uses[name]); fullName != "" {
				err = &limit{Kind: "unsupported", Text: fullName, At: s.lineOf(name.Pos())}
			}
		}
	})
	return err
}

// checkImports refuses the first import of one of the refusedModules. It needs no types, so it can run before Go tries
// to download the library.
func (s *solution) checkImports() (err error) {
	s.inspect(func(node ast.Node) {
		if spec, isImport := node.(*ast.ImportSpec); isImport && err == nil {
			imported, _ := strconv.Unquote(spec.Path.Value)
			isImported := func(module string) bool { return strings.HasPrefix(imported+"/", module+"/") }
			if slices.ContainsFunc(refusedModules, isImported) {
				err = &limit{Kind: "unsupported", Text: imported, At: s.lineOf(spec.Pos())}
			}
		}
	})
	return err
}
