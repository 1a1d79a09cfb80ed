package main

// The builder rewrites a student's code to run in a simulation. Each name that the code can use from a reviewed
// package, such as time or sync, is treated in one of three ways:
//
//   - kept, if it is deterministic, as time.Duration is;
//   - replaced by a stand-in from package sim, as time.Now is by sim.Now;
//   - refused, which stops the build with an error.

import (
	"errors"
	"fmt"
	"go/token"
	"go/types"
	"os"
	"strings"
	"testing"
)

// This fails when a new Go release adds a name to a reviewed package, until that name is kept or gets a stand-in.
func TestEveryNameInTheReviewedPackagesIsKeptOrReplaced(t *testing.T) {
	t.Parallel()
	imports := importsOf(t, reviewedPackagesSource())

	sim := imports[0].Scope()
	for _, original := range imports[1:] {
		for _, name := range original.Scope().Names() {
			object := original.Scope().Lookup(name)
			if !object.Exported() {
				continue
			}
			checkKeptOrReplaced(t, object, sim)
		}
	}
}

func checkKeptOrReplaced(t *testing.T, object types.Object, sim *types.Scope) {
	if refused := refusal(object); refused != "" {
		t.Errorf("%s is neither kept nor replaced", refused)
	}
	// A replacement with a dot, such as Rand().Intn, is a method of Go's own generator and needs no check.
	standIn, _ := strings.CutPrefix(replacement(object), "_sim.")
	if standIn != "" && !strings.Contains(standIn, ".") {
		checkStandIn(t, object, sim.Lookup(standIn))
	}
}

// reviewedPackagesSource returns a file that imports package sim first, and then the packages that it stands in for.
// The blank variables only keep the imports from being unused. math/rand/v2 exists since Go 1.22.
func reviewedPackagesSource() string {
	source := `package subject

import (. "course/kit/sim"; "context"; "maps"; "math/rand"; "sync"; "time"; %s)

var _, _, _, _, _, _ = Yield, context.TODO, maps.Clone[map[int]int], rand.Int, sync.NewCond, time.Now
%s`
	if installedVersion >= 22 {
		return fmt.Sprintf(source, `v2 "math/rand/v2"`, "var _ = v2.Int")
	}
	return fmt.Sprintf(source, "", "")
}

// importsOf type-checks a file that may import package sim, and returns the packages that it imports, in order.
func importsOf(t *testing.T, source string) []*types.Package {
	_, home := newProject(t, installedVersion, "")
	const debug = false
	loaded := newSolution(home, t.TempDir(), debug)
	loaded.kitFiles = os.DirFS("..")

	// Make the file the solution's only package.
	sourceFile := &file{name: "a.go"}
	check(t, loaded.setText(sourceFile, source))
	subject := &pkg{path: "course/subject", files: []*file{sourceFile}}
	loaded.packages = []*pkg{subject}
	for _, spec := range sourceFile.syntax.Imports {
		loaded.external = append(loaded.external, strings.Trim(spec.Path.Value, `"`))
	}

	check(t, loaded.prepare(driver(loaded, subject)))
	return subject.types.Imports()
}

// checkStandIn checks that a stand-in can be used like the original. A function must have the same signature, and a
// type must have all of the original's exported fields and methods.
func checkStandIn(t *testing.T, original, standIn types.Object) {
	if standIn == nil || typeWithoutNames(standIn.Type()) != typeWithoutNames(original.Type()) {
		t.Errorf("the stand-in for %v is %v", original, standIn)
		return
	}
	if _, isType := original.(*types.TypeName); !isType {
		return
	}

	for _, member := range methodsAndFields(original) {
		if member.Exported() {
			const addressable = true
			counterpart, _, _ := types.LookupFieldOrMethod(standIn.Type(), addressable, nil, member.Name())
			checkStandIn(t, member, counterpart)
		}
	}
	if types.Comparable(original.Type()) && !types.Comparable(standIn.Type()) {
		t.Errorf("the stand-in for %v cannot be compared", original.Type())
	}
}

func methodsAndFields(original types.Object) []types.Object {
	var members []types.Object
	methods := types.NewMethodSet(types.NewPointer(original.Type()))
	for i := 0; i < methods.Len(); i++ {
		members = append(members, methods.At(i).Obj())
	}
	fields := original.Type().Underlying().(*types.Struct)
	for i := 0; i < fields.NumFields(); i++ {
		members = append(members, fields.Field(i))
	}
	return members
}

// typeWithoutNames formats a type without the names of packages and parameters, so that time.Timer and sim.Timer
// compare equal.
func typeWithoutNames(t types.Type) string {
	signature, isFunction := t.(*types.Signature)
	if !isFunction {
		return types.TypeString(t, func(*types.Package) string { return "" })
	}
	// The names of type parameters can differ, so the programs in testdata check generic functions.
	if count := signature.TypeParams().Len(); count > 0 {
		return fmt.Sprint("a function with type parameters: ", count)
	}
	text := "func"
	for _, tuple := range []*types.Tuple{signature.Params(), signature.Results()} {
		text += "("
		for i := 0; i < tuple.Len(); i++ {
			text += typeWithoutNames(tuple.At(i).Type()) + ","
		}
		text += ")"
	}
	return text
}

func TestANameFromALaterGoIsRefused(t *testing.T) {
	for _, path := range []string{"context", "maps", "sync", "time"} {
		p := types.NewPackage(path, path)
		added := types.NewFunc(token.NoPos, p, "Later", nil)
		p.Scope().Insert(added)
		if refused := refusal(added); refused != path+".Later" {
			t.Errorf("%s.Later is refused as %q", path, refused)
		}
	}
}

func TestRefusalsNameTheItemAndItsLine(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ imported, statement, name, at string }{
		{"reflect", "reflect.Select(nil)", "reflect.Select", "a.go:6"},
		{"reflect", "reflect.ValueOf(0).Recv()", "(reflect.Value).Recv", "a.go:6"},
		{"golang.org/x/sync/errgroup", "new(errgroup.Group).Wait()", "golang.org/x/sync/errgroup", "a.go:3"},
	} {
		source := fmt.Sprintf("package subject\n\nimport %q\n\nfunc Make() {\n\t%s\n}\n", c.imported, c.statement)

		_, err := preparedSource(t, source)

		var got *limit
		if !errors.As(err, &got) || *got != (limit{Kind: "unsupported", Text: c.name, At: c.at}) {
			t.Errorf("%s: %v", c.statement, err)
		}
	}
}
