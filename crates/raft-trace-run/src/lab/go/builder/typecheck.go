package main

import (
	"fmt"
	"go/importer"
	"go/types"
	"io"
	"os"
	"slices"
	"strings"
)

// importFunc lets a function serve as a types.Importer.
type importFunc func(string) (*types.Package, error)

func (f importFunc) Import(path string) (*types.Package, error) { return f(path) }

// checkTypes type-checks the student's packages and fills s.info, from which the rewriter learns which expressions are
// channels or maps. problems are the solution's compile errors, and err means that the check could not run.
func (s *solution) checkTypes() (problems []types.Error, err error) {
	// Go compiles the external packages and prints path=file for each one's export data (its compiled types). Package
	// errors keeps the list from being empty, which would mean the current folder.
	args := []string{"-export", "-deps", "-f", "{{.ImportPath}}={{.Export}}", "errors"}
	listed, err := s.goCommand("list", append(args, s.external...)...)
	if err != nil {
		return nil, err
	}
	exports := map[string]string{}
	for _, line := range strings.Split(listed, "\n") {
		name, export, _ := strings.Cut(strings.TrimSpace(line), "=")
		exports[name] = export
	}
	openExport := func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) }
	compiled := importer.ForCompiler(s.positions, "gc", openExport)

	// The solution's own packages are checked from their source, each after its imports.
	checked := map[string]*types.Package{}
	config := types.Config{
		GoVersion: fmt.Sprint("go1.", s.module.goVersion),
		Error:     func(problem error) { problems = append(problems, problem.(types.Error)) },
		Importer: importFunc(func(path string) (*types.Package, error) {
			if own := checked[path]; own != nil {
				return own, nil
			}
			return compiled.Import(path)
		}),
	}
	for _, p := range s.packages {
		syntax := slices.Clone(p.standIn)
		for _, f := range p.files {
			syntax = append(syntax, f.syntax)
		}
		// config.Error has already collected the error that Check returns.
		p.types, _ = config.Check(p.path, s.positions, syntax, s.info)
		checked[p.path] = p.types
	}
	return problems, nil
}
