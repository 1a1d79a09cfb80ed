package main

// The builder compiles a student's Raft (the solution) against stand-ins: our simulated versions of the course's
// packages tester1, labrpc and labgob. But students add their own helpers to those packages. This file carries these
// additions over. For example, if the solution calls its own labrpc.Trace:
//
//  1. The type checker reports "undefined: labrpc.Trace", and Trace is added to solution.missing.
//  2. The solution is loaded again, now with the student's copy of labrpc. Whatever the stand-in also declares is
//     hidden, and prune.go keeps only Trace and what it uses. That code joins the stand-in's package.
//  3. The added code can need further names, so this repeats until no new name is missing.

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/types"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// addedFilePrefix keeps the student's labrpc.go from overwriting ours.
const addedFilePrefix = "added_"

// labgobStandIn is the one package whose added init function is always kept, because it can register types. In the
// other packages, init may need the course's tester.
const labgobStandIn = "standins/labgob"

// missingPattern finds the name in the type checker's errors about something undeclared.
var missingPattern = regexp.MustCompile(
	`(?:undefined: (?:[\pL\w]+\.)?|has no field or method |missing method )([\pL\w]+)`)

// checkWithAdditions type-checks the solution. Whenever that reveals new undeclared names, it reloads the solution to
// take them from the student's packages, and checks again.
func (s *solution) checkWithAdditions() error {
	for {
		if err := s.writeModule(); err != nil {
			return err
		}
		if err := s.checkImports(); err != nil {
			return err
		}
		problems, err := s.checkTypes()
		if err != nil {
			return err
		}

		missingBefore := len(s.missing)
		s.noteUndeclaredNames(problems)
		s.noteAssertedMethods()
		if len(s.missing) == missingBefore {
			return s.buildError(problems)
		}
		if _, err := s.loadAll(); err != nil {
			return err
		}
	}
}

func (s *solution) noteUndeclaredNames(problems []types.Error) {
	for _, problem := range problems {
		if found := missingPattern.FindStringSubmatch(problem.Msg); found != nil {
			s.missing[found[1]] = true
		}
	}
}

// noteAssertedMethods counts the methods that type assertions and type switches ask for as missing, because the type
// checker does not complain if a stand-in lacks them.
func (s *solution) noteAssertedMethods() {
	var asserted []ast.Expr
	s.inspect(func(node ast.Node) {
		switch node := node.(type) {
		case *ast.TypeAssertExpr:
			asserted = append(asserted, node.Type)
		case *ast.CaseClause:
			asserted = append(asserted, node.List...)
		}
	})
	for _, expression := range asserted {
		// The cases of ordinary switches are values, and are skipped here.
		if target := s.info.Types[expression]; target.IsType() && types.IsInterface(target.Type) {
			methods := types.NewMethodSet(target.Type)
			for i := 0; i < methods.Len(); i++ {
				s.missing[methods.At(i).Obj().Name()] = true
			}
		}
	}
}

// buildError turns type errors, if there are any, into the builder's error. Once one of the student's packages is
// replaced, any error can be due to the stand-in, even on a line that does not mention it.
func (s *solution) buildError(problems []types.Error) error {
	const shownMax = 10
	var shown []error
	for _, problem := range problems[:min(len(problems), shownMax)] {
		shown = append(shown, problem)
	}
	err := errors.Join(shown...)
	// A limit attributes the failure to this tool rather than to the student.
	if err != nil && len(s.replacedFolders) > 0 {
		return &limit{Kind: "stand_ins", Text: err.Error()}
	}
	return err
}

// linesUsingAdditions returns the lines that use an added variable, or call an added function that has a result. Such
// a value can be unset, because the course's tester does not run.
func (s *solution) linesUsingAdditions() (lines []string) {
	s.inspect(func(node ast.Node) {
		if name, isName := node.(*ast.Ident); isName && s.isAddedValue(s.info.Uses[name]) {
			lines = append(lines, s.lineOf(name.Pos()))
		}
	})
	return slices.Compact(lines)
}

// addedVariables returns the package-level variables that were kept from replaced packages, such as tester.Servers.
func (s *solution) addedVariables() (names []string) {
	for _, object := range s.info.Uses {
		_, isVariable := object.(*types.Var)
		if isVariable && s.isAddedValue(object) && object.Parent() == object.Pkg().Scope() {
			names = append(names, object.Pkg().Name()+"."+object.Name())
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// isAddedValue reports whether the object yields a value and is declared in the student's copy of a replaced package.
func (s *solution) isAddedValue(object types.Object) bool {
	return yieldsValue(object) && slices.Contains(s.replacedFolders, path.Dir(s.lineOf(object.Pos())))
}

func yieldsValue(object types.Object) bool {
	switch object.(type) {
	case *types.Var:
		return true
	case *types.Func:
		return object.Type().(*types.Signature).Results().Len() > 0
	default:
		return false
	}
}

// replace notes that a stand-in takes the place of a folder, if the project has that folder. If the student's
// additions to it may be needed, it also loads them, once.
func (s *solution) replace(folder, standIn string) error {
	if !isFolder(folder) {
		return nil
	}
	if name := filepath.Base(folder); !slices.Contains(s.replacedFolders, name) {
		s.replacedFolders = append(s.replacedFolders, name)
	}
	mayBeNeeded := len(s.missing) > 0 || standIn == labgobStandIn
	if !mayBeNeeded || s.byFolder[folder] != nil {
		return nil
	}
	return s.loadAdditions(folder, standIn)
}

// loadAdditions reads the student's copy of a replaced package. standIn is the replacement's folder in this module.
func (s *solution) loadAdditions(folder, standIn string) error {
	p := &pkg{folder: folder, path: s.kit(standIn)}
	s.byFolder[folder] = p
	if err := s.readStandIn(p, standIn); err != nil {
		return err
	}
	if err := s.readFiles(p); err != nil {
		return err
	}
	for _, f := range p.files {
		if err := s.hideReplaced(p, f); err != nil {
			return err
		}
	}
	hasInit := func(f *file) bool { return membersOf(f.syntax)["init"] != nil }
	mayRegisterTypes := standIn == labgobStandIn && slices.ContainsFunc(p.files, hasInit)
	if !s.declaresMissing(p) && !mayRegisterTypes {
		return nil
	}
	return s.add(p)
}

// readStandIn parses our own files for the package into p.standIn, and lists what they declare in p.replaced.
func (s *solution) readStandIn(p *pkg, folder string) error {
	entries, err := fs.ReadDir(s.kitFiles, folder)
	if err != nil {
		return err
	}
	p.replaced = map[string]*ast.Ident{}
	for _, entry := range entries {
		name := path.Join(folder, entry.Name())
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		text, err := fs.ReadFile(s.kitFiles, name)
		if err != nil {
			return err
		}
		syntax, err := parser.ParseFile(s.positions, name, text, 0)
		if err != nil {
			return err
		}
		p.standIn = append(p.standIn, syntax)
		maps.Copy(p.replaced, membersOf(syntax))
	}
	return nil
}

// hideReplaced renames everything that the stand-in also declares to _, so that prune removes it as unused. Unlike
// deleting a declaration, renaming also works for one constant in a group.
func (s *solution) hideReplaced(p *pkg, f *file) error {
	text := []byte(f.text)
	for key, name := range membersOf(f.syntax) {
		if _, isReplaced := p.replaced[key]; isReplaced {
			// Pad to the same length, so that the other names keep their offsets.
			blank := "_" + strings.Repeat(" ", len(name.Name)-1)
			copy(text[s.offset(name.Pos()):], blank)
		}
	}
	return s.setText(f, string(text))
}

// declaresMissing reports whether the student's copy of a package has any of the names that the solution lacks.
func (s *solution) declaresMissing(p *pkg) bool {
	for _, f := range p.files {
		for _, declared := range membersOf(f.syntax) {
			if s.missing[declared.Name] {
				return true
			}
		}
	}
	return false
}

// membersOf returns the names of a file's package-level declarations and methods. A method's key is Type.Method.
func membersOf(file *ast.File) map[string]*ast.Ident {
	members := map[string]*ast.Ident{}
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.FuncDecl:
			key := node.Name.Name
			if node.Recv != nil {
				key = receiverType(node) + "." + key
			}
			members[key] = node.Name
		case *ast.TypeSpec:
			members[node.Name.Name] = node.Name
		case *ast.ValueSpec:
			for _, name := range node.Names {
				members[name.Name] = name
			}
		}
		return false
	})
	return members
}

func receiverType(method *ast.FuncDecl) string {
	return strings.TrimPrefix(types.ExprString(method.Recv.List[0].Type), "*")
}
