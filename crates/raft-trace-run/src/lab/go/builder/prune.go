package main

// This file removes the code that a student's Raft does not need from our copy of the solution. The code is
// overwritten with spaces, so that line numbers stay the same. A stand-in is our replacement for one of the course's
// packages.

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// The course's tester has files in the Raft package that do not end in _test.go.
var testerFiles = []string{"config.go", "proxy.go", "server.go", "test.go"}

// prune removes the declarations that the Raft does not need from the tester's files and from other packages, and the
// functions that only tests call. They would pull in the rest of the course, and libraries that may not be installed.
func (s *solution) prune(p *pkg) error {
	unused := s.unusedDeclarations(p)
	for _, f := range p.files {
		if err := s.setText(f, s.prunedText(p, f, unused)); err != nil {
			return err
		}
	}
	return nil
}

// unusedDeclarations works like a garbage collector. It starts with the names that are certainly needed, and keeps each
// declaration of a needed name, whose own names are then needed too. It goes by names alone, because the package may
// not pass the type checker until it is pruned.
func (s *solution) unusedDeclarations(p *pkg) (unused []ast.Decl) {
	needed := s.entryPoints(p)
	needed["init"] = true
	for _, f := range p.files {
		for _, declaration := range f.syntax.Decls {
			if s.canPrune(p, f, declaration) {
				unused = append(unused, declaration)
			} else {
				s.markNames(needed, declaration, f.syntax)
			}
		}
	}

	isNeeded := func(name string) bool { return needed[name] }
	for {
		var stillUnused []ast.Decl
		for _, declaration := range unused {
			if slices.ContainsFunc(p.namesThatKeep(declaration), isNeeded) {
				s.markNames(needed, declaration, s.fileOf(p, declaration))
			} else if !isImport(declaration) {
				// Imports are left to blankUnusedImports.
				stillUnused = append(stillUnused, declaration)
			}
		}
		// Stop once a whole pass has changed nothing.
		if len(stillUnused) == len(unused) {
			return unused
		}
		unused = stillUnused
	}
}

// canPrune reports whether a declaration may be removed if it is unused. In the student's own Raft files, only
// functions may be.
func (s *solution) canPrune(p *pkg, f *file, declaration ast.Decl) bool {
	if isForAdapter(f) {
		return false
	}
	_, isFunction := declaration.(*ast.FuncDecl)
	isRaftFile := p.folder == s.home && !slices.Contains(testerFiles, f.name)
	return isFunction || !isRaftFile
}

// entryPoints returns the names by which other code can use the package.
func (s *solution) entryPoints(p *pkg) map[string]bool {
	switch {
	case p.folder == s.home:
		// The Raft package: our adapters call Make for MIT's course, and the others for TinyKV.
		return map[string]bool{"Make": true, "NewRawNode": true, "IsEmptySnap": true, "IsEmptyHardState": true}
	case p.standIn != nil:
		// The student's copy of a replaced package: only what the stand-in lacks is needed; see additions.go.
		return maps.Clone(s.missing)
	default:
		// Any other package: every name that the kept code uses after a dot, such as Printf in logger.Printf.
		return maps.Clone(s.selected)
	}
}

// namesThatKeep returns the names whose use makes a declaration needed. A method of a stand-in's type must be asked for
// by its own name, because the type's other methods can depend on fields that the stand-in lacks.
func (p *pkg) namesThatKeep(declaration ast.Decl) []string {
	if method, isFunction := declaration.(*ast.FuncDecl); isFunction && method.Recv != nil {
		if _, isReplaced := p.replaced[receiverType(method)]; isReplaced {
			return []string{method.Name.Name}
		}
	}
	return declaredNames(declaration)
}

func (s *solution) fileOf(p *pkg, declaration ast.Decl) *ast.File {
	contains := func(f *file) bool { return slices.Contains(f.syntax.Decls, declaration) }
	return p.files[slices.IndexFunc(p.files, contains)].syntax
}

// isForAdapter reports whether our adapter for TinyKV uses the file.
func isForAdapter(f *file) bool { return strings.HasPrefix(f.name, "eraftpb/") }

func isImport(declaration ast.Decl) bool {
	general, ok := declaration.(*ast.GenDecl)
	return ok && general.Tok == token.IMPORT
}

// markNames adds the package-level names that a declaration declares or uses. It also adds the names after a dot to
// s.selected, which decides what is kept of the imported packages.
func (s *solution) markNames(names map[string]bool, declaration ast.Decl, syntax *ast.File) {
	for _, name := range declaredNames(declaration) {
		names[name] = true
	}
	// The parser leaves a name unresolved if it is not declared in this file, or if it names an imported package.
	for _, name := range syntax.Unresolved {
		if declaration.Pos() <= name.Pos() && name.End() <= declaration.End() {
			names[name.Name] = true
		}
	}
	ast.Inspect(declaration, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.Ident:
			// Count a name from this file only if it is declared at the top level, and not locally.
			if node.Obj != nil && syntax.Scope.Lookup(node.Name) == node.Obj {
				names[node.Name] = true
			}
		case *ast.SelectorExpr:
			s.selected[node.Sel.Name] = true
		case *ast.KeyValueExpr:
			// The parser cannot tell whether a key is a field or a constant.
			s.selected[types.ExprString(node.Key)] = true
		}
		return true
	})
}

// declaredNames returns the names that a declaration introduces. For a method, it returns the receiver's type, because
// a method is needed whenever that type is.
func declaredNames(declaration ast.Decl) (names []string) {
	switch declaration := declaration.(type) {
	case *ast.FuncDecl:
		if declaration.Recv == nil {
			return []string{declaration.Name.Name}
		}
		ast.Inspect(declaration.Recv.List[0].Type, func(node ast.Node) bool {
			if name, ok := node.(*ast.Ident); ok {
				names = append(names, name.Name)
			}
			return true
		})
	case *ast.GenDecl:
		for _, spec := range declaration.Specs {
			switch spec := spec.(type) {
			case *ast.TypeSpec:
				names = append(names, spec.Name.Name)
			case *ast.ValueSpec:
				for _, name := range spec.Names {
					names = append(names, name.Name)
				}
			}
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "_" })
}

// prunedText returns the file with spaces in place of the unused declarations, and its imports adjusted to match.
func (s *solution) prunedText(p *pkg, f *file, unused []ast.Decl) string {
	text := []byte(f.text)
	used := map[string]bool{}
	end := f.syntax.Name.End()
	for _, declaration := range f.syntax.Decls {
		// Remove the text before a declaration too, because a directive such as go:embed must not stay behind.
		start := end
		end = declaration.End()
		if slices.Contains(unused, declaration) {
			eraseKeepingLines(text[s.offset(start):s.offset(end)])
		} else {
			s.markNames(used, declaration, f.syntax)
		}
	}

	result := string(text)
	// An unpruned file keeps all its imports, even if we have guessed a package's name wrongly.
	if result == f.text {
		return result
	}
	return s.blankUnusedImports(p, f, result, used)
}

func eraseKeepingLines(text []byte) {
	for i := range text {
		if text[i] != '\n' {
			text[i] = ' '
		}
	}
}

// blankUnusedImports turns import "fmt" into import _ "fmt" if the remaining code does not use it, because Go rejects
// unused imports. The text must have the same offsets as the file.
func (s *solution) blankUnusedImports(p *pkg, f *file, text string, used map[string]bool) string {
	// Go backward, so that an edit does not shift the offsets of the remaining imports.
	for i := len(f.syntax.Imports) - 1; i >= 0; i-- {
		spec := f.syntax.Imports[i]
		imported, _ := strconv.Unquote(spec.Path.Value)
		name := s.packageName(p, imported)
		if spec.Name != nil {
			name = spec.Name.Name
		}
		if !used[name] && name != "." {
			text = text[:s.offset(spec.Pos())] + "_ " + text[s.offset(spec.Path.Pos()):]
		}
	}
	return text
}

// decorationPattern matches the parts of an import path that are not in the package's name, as in go-yaml or yaml.v3.
var decorationPattern = regexp.MustCompile(`[/.]v\d+$|\bgo-|[-.]go$`)

// packageName reads the name of one of the project's packages, and infers that of a library from its path.
func (s *solution) packageName(importer *pkg, imported string) string {
	if folder := s.folderOf(importer, imported); folder != "" {
		files, _ := filepath.Glob(filepath.Join(folder, "*.go"))
		for _, name := range files {
			syntax, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.PackageClauseOnly)
			if err == nil && !strings.HasSuffix(name, "_test.go") && syntax.Name.Name != "main" {
				return syntax.Name.Name
			}
		}
	}
	// The course's folder tester1 holds a package called tester.
	imported = strings.Replace(imported, "/tester1", "/tester", 1)
	return path.Base(decorationPattern.ReplaceAllString(imported, ""))
}
