package main

// Students add helpers to the course's tester1, labrpc and labgob, which our stand-ins replace. If a solution does not
// compile with the stand-ins alone, the declarations that it misses are taken from the student's copy of those
// packages. They join the stand-in's package, and are rewritten like the rest of the solution.

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/types"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// addedFilePrefix keeps the student's labrpc.go from overwriting ours.
const addedFilePrefix = "added_"

// missingPattern finds the name in the type checker's errors about something undeclared.
var missingPattern = regexp.MustCompile(
	`(?:undefined: (?:[\pL\w]+\.)?|has no field or method |missing method )([\pL\w]+)`)

// member is a package-level declaration or a method.
type member struct {
	name *ast.Ident
	// definition is a function's signature or a type's definition, and nil for a variable or a constant.
	definition ast.Expr
}

// difference is a field or a signature that the student's copy of a package has, and our stand-in does not.
type difference struct {
	// symptom matches the type error that the difference causes.
	symptom *regexp.Regexp
	// kind and name describe the difference in a limit.
	kind, name string
}

// checkWithAdditions checks the solution, and loads it again for as long as the errors name new missing declarations.
func (s *solution) checkWithAdditions() error {
	for {
		if err := s.writeModule(); err != nil {
			return err
		}
		if err := s.checkImports(); err != nil {
			return err
		}
		problems, err := s.checkTypes()
		if err != nil || len(problems) == 0 {
			return err
		}

		known := len(s.missing)
		for _, problem := range problems {
			if found := missingPattern.FindStringSubmatch(problem.Msg); found != nil {
				s.missing[found[1]] = true
			}
		}
		if s.loadsAdditions && len(s.missing) == known {
			return s.explain(problems)
		}
		s.loadsAdditions = true
		if _, err := s.loadAll(); err != nil {
			return err
		}
	}
}

// explain turns type errors into the builder's error. If a stand-in has caused one of them, the student's compiler
// accepts that line, so it is reported as a limit of ours and not as the student's mistake.
func (s *solution) explain(problems []types.Error) error {
	const shownMax = 10
	var all []error
	for _, problem := range problems {
		for _, d := range s.differences {
			if d.symptom.MatchString(problem.Msg) {
				return &limit{Kind: d.kind, Text: d.name, At: s.lineOf(problem.Pos)}
			}
		}
		all = append(all, problem)
	}
	return errors.Join(all[:min(len(all), shownMax)]...)
}

// loadAdditions reads the student's copy of a replaced package. standIn is the replacement's folder in this module.
func (s *solution) loadAdditions(folder, standIn string) error {
	if s.byFolder[folder] != nil || !isFolder(folder) {
		return nil
	}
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
	if !s.declaresMissing(p) {
		return nil
	}
	return s.add(p)
}

func (s *solution) readStandIn(p *pkg, folder string) error {
	entries, err := fs.ReadDir(s.kitFiles, folder)
	if err != nil {
		return err
	}
	p.replaced = map[string]member{}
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

// hideReplaced renames everything that the stand-in also declares to _, so that pruning removes it. Unlike deleting,
// this also works for one constant in a group.
func (s *solution) hideReplaced(p *pkg, f *file) error {
	text := []byte(f.text)
	for key, theirs := range membersOf(f.syntax) {
		if ours, isReplaced := p.replaced[key]; isReplaced {
			s.noteDifferences(f.syntax.Name.Name+"."+key, theirs, ours)
			blank := "_" + strings.Repeat(" ", len(theirs.name.Name)-1)
			copy(text[s.offset(theirs.name.Pos()):], blank)
		}
	}
	return s.setText(f, string(text))
}

// noteDifferences compares the student's declaration with our stand-in's, so that explain can recognize the errors that
// come from replacing it.
func (s *solution) noteDifferences(fullName string, theirs, ours member) {
	note := func(kind, name, symptom string) {
		s.differences = append(s.differences, difference{regexp.MustCompile(symptom), kind, name})
	}
	switch definition := theirs.definition.(type) {
	case *ast.FuncType:
		original, isFunction := ours.definition.(*ast.FuncType)
		if isFunction && !isSameSignature(definition, original) {
			note("changed_function", fullName, `\b`+theirs.name.Name+`\b`)
		}
	case *ast.StructType:
		// A field that the stand-in has too never causes these errors.
		for _, group := range definition.Fields.List {
			for _, field := range group.Names {
				symptom := `(` + theirs.name.Name + ` has no field or method|unknown field) ` + field.Name + `\b`
				note("replaced_field", fullName+"."+field.Name, symptom)
			}
		}
	}
}

func (s *solution) declaresMissing(p *pkg) bool {
	for _, f := range p.files {
		for _, declared := range membersOf(f.syntax) {
			if s.missing[declared.name.Name] {
				return true
			}
		}
	}
	return false
}

// membersOf returns a file's declarations by their names. A method's key is Type.Method.
func membersOf(file *ast.File) map[string]member {
	members := map[string]member{}
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.FuncDecl:
			key := node.Name.Name
			if node.Recv != nil {
				key = receiverType(node) + "." + key
			}
			members[key] = member{node.Name, node.Type}
		case *ast.TypeSpec:
			members[node.Name.Name] = member{node.Name, node.Type}
		case *ast.ValueSpec:
			for _, name := range node.Names {
				members[name.Name] = member{name: name}
			}
		}
		return false
	})
	return members
}

func receiverType(method *ast.FuncDecl) string {
	return strings.TrimPrefix(types.ExprString(method.Recv.List[0].Type), "*")
}

func isSameSignature(a, b *ast.FuncType) bool {
	return slices.Equal(typeNames(a.Params), typeNames(b.Params)) &&
		slices.Equal(typeNames(a.Results), typeNames(b.Results))
}

// typeNames returns the type of each parameter or result.
func typeNames(list *ast.FieldList) (names []string) {
	if list == nil {
		return nil
	}
	for _, group := range list.List {
		name := strings.ReplaceAll(types.ExprString(group.Type), "interface{}", "any")
		for i := 0; i < max(len(group.Names), 1); i++ {
			names = append(names, name)
		}
	}
	return names
}
