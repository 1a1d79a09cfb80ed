package main

import (
	"errors"
	"fmt"
	"go/token"
	"go/types"
	"os"
	"strings"
	"testing"
)

// A new Go that adds to one of these packages fails here, until the new name is kept or has a stand-in.
func TestEveryNameInTheReviewedPackagesIsKeptOrReplaced(t *testing.T) {
	t.Parallel()
	imports := importsOf(t, reviewedPackagesSource())

	sim := imports[0].Scope()
	for _, real := range imports[1:] {
		for _, name := range real.Scope().Names() {
			object := real.Scope().Lookup(name)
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

// importsOf type-checks a file that may import package sim.
func importsOf(t *testing.T, source string) []*types.Package {
	_, home := newProject(t, installedVersion, "")
	s := newSolution(home, t.TempDir(), false)
	s.kitFiles = os.DirFS("..")
	f := &file{name: "a.go"}
	check(t, s.setText(f, source))
	p := &pkg{path: "course/subject", files: []*file{f}}
	s.packages = []*pkg{p}
	for _, spec := range f.syntax.Imports {
		s.external = append(s.external, strings.Trim(spec.Path.Value, `"`))
	}
	check(t, s.prepare(driver(s, p)))
	return p.types.Imports()
}

// checkStandIn compares two functions, or the exported fields and methods of two types.
func checkStandIn(t *testing.T, real, standIn types.Object) {
	if standIn == nil || shape(standIn.Type()) != shape(real.Type()) {
		t.Errorf("the stand-in for %v is %v", real, standIn)
		return
	}
	if _, isType := real.(*types.TypeName); !isType {
		return
	}

	for _, member := range methodsAndFields(real) {
		if member.Exported() {
			own, _, _ := types.LookupFieldOrMethod(standIn.Type(), true, nil, member.Name())
			checkStandIn(t, member, own)
		}
	}
	if types.Comparable(real.Type()) && !types.Comparable(standIn.Type()) {
		t.Errorf("the stand-in for %v cannot be compared", real.Type())
	}
}

func methodsAndFields(real types.Object) []types.Object {
	var members []types.Object
	methods := types.NewMethodSet(types.NewPointer(real.Type()))
	for i := 0; i < methods.Len(); i++ {
		members = append(members, methods.At(i).Obj())
	}
	fields := real.Type().Underlying().(*types.Struct)
	for i := 0; i < fields.NumFields(); i++ {
		members = append(members, fields.Field(i))
	}
	return members
}

// shape spells a type without the names of packages and parameters.
func shape(t types.Type) string {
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
			text += shape(tuple.At(i).Type()) + ","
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
