package main

// This file reads a student's solution into memory. Loading starts at the Raft package. Each package is parsed and
// pruned of the declarations that the Raft does not need, and its imports are then pointed at the new module that the
// builder writes. There are three kinds of imports:
//
// - One of the course's packages, such as labrpc, is replaced by our own version, a stand-in.
// - Another package of the student's project is loaded in the same way, and gets the path solution/pN.
// - The standard library and third-party libraries stay as they are.
//
// The kit is the part of our own module that is copied into the new one.

import (
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// solution is a Raft package and the packages of the same project that it imports.
type solution struct {
	module module
	// home is the Raft package's folder, and folder is where the new module is written.
	home, folder string
	// debug switches on the student's constants and variables called Debug.
	debug bool
	// kitFiles is the root of our own module, from which the kit is copied.
	kitFiles fs.FS
	// packages is sorted so that each package comes after its imports.
	packages []*pkg
	byFolder map[string]*pkg
	// external holds the imports that are not loaded from the project, and hasDependencies is set if any of them is a
	// third-party library.
	external        []string
	hasDependencies bool
	isVendored      bool
	// selected holds every name that the kept code uses after a dot, such as Printf in logger.Printf. Pruning uses it
	// to decide which declarations are still needed.
	selected  map[string]bool
	positions *token.FileSet
	info      *types.Info

	// replacedFolders names the project's packages that stand-ins replace, such as labrpc.
	replacedFolders []string
	// missing holds the names that the solution needs but the stand-ins lack, because the student has added them to the
	// course's packages. additions.go copies their declarations from replacedFolders.
	missing map[string]bool
}

type pkg struct {
	folder string
	// path is its import path in the new module.
	path  string
	files []*file
	// types is nil until the package has been checked.
	types *types.Package
	// These two are only set if files holds a student's additions to a stand-in. standIn is then the stand-in's own
	// source, and replaced holds the names that it declares.
	standIn  []*ast.File
	replaced map[string]*ast.Ident
}

type file struct {
	// name is the file's name in reports: raft.go, or logger/logger.go in another package.
	name, text string
	syntax     *ast.File
}

// standInPattern matches the import paths that we replace. The group that matches names the folder in standins/.
var standInPattern = regexp.MustCompile(
	`(?:^|/)(?:(labrpc|labgob)|(tester)1|go-(deadlock)|(?:golang|gogo)/protobuf/(proto))$`)

// keptBlankImports are the blank imports that must stay, because the compiler or package time needs them.
var keptBlankImports = []string{"embed", "time/tzdata", "unsafe"}

func newSolution(home, folder string, debug bool) *solution {
	return &solution{
		module: findModule(home), home: home, folder: folder, debug: debug, kitFiles: os.DirFS("."),
		selected: map[string]bool{}, missing: map[string]bool{}, positions: token.NewFileSet(),
		info: &types.Info{
			Types: map[ast.Expr]types.TypeAndValue{},
			Defs:  map[*ast.Ident]types.Object{},
			Uses:  map[*ast.Ident]types.Object{},
		},
	}
}

// loadAll loads the Raft package with its imports and returns it. A package may need a declaration that was already
// pruned from an earlier one, so loading repeats until s.selected stops growing.
func (s *solution) loadAll() (*pkg, error) {
	for {
		s.packages, s.external = nil, nil
		s.byFolder = map[string]*pkg{}
		s.hasDependencies = false

		selectedBefore := len(s.selected)
		raft, err := s.load(s.home)
		if err != nil || len(s.selected) == selectedBefore {
			return raft, err
		}
	}
}

// load reads a package without its tests, and recursively the project's packages that it imports.
func (s *solution) load(folder string) (*pkg, error) {
	if known := s.byFolder[folder]; known != nil {
		return known, nil
	}
	p := &pkg{folder: folder, path: fmt.Sprintf("%s/solution/p%d", s.module.name, len(s.byFolder))}
	s.byFolder[folder] = p
	if err := s.readFiles(p); err != nil {
		return nil, err
	}
	return p, s.add(p)
}

// add prunes a package, loads its imports and points them at the new module.
func (s *solution) add(p *pkg) error {
	if err := s.prune(p); err != nil {
		return err
	}
	for _, f := range p.files {
		if err := s.redirectImports(p, f); err != nil {
			return err
		}
	}
	s.packages = append(s.packages, p)
	return nil
}

func (s *solution) readFiles(p *pkg) error {
	entries, err := os.ReadDir(p.folder)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		name := entry.Name()
		isBuilt, _ := build.Default.MatchFile(p.folder, name)
		if !isBuilt || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			continue
		}
		f, err := s.readFile(p.folder, name)
		if err != nil {
			return err
		}
		p.files = append(p.files, f)
	}
	return nil
}

func (s *solution) readFile(folder, name string) (*file, error) {
	bytes, err := os.ReadFile(filepath.Join(folder, name))
	if err != nil {
		return nil, err
	}
	text := strings.TrimPrefix(string(bytes), "\ufeff")
	// Without carriage returns, a raw string or a comment is as long in the syntax tree as in the text.
	text = strings.ReplaceAll(text, "\r", "")

	f := &file{name: name}
	if folder != s.home {
		f.name = filepath.Base(folder) + "/" + name
	}
	err = s.setText(f, text)
	if err == nil && s.debug {
		err = s.setText(f, s.withDebugOn(f))
	}
	return f, err
}

// setText replaces a file's text and parses it again. Nodes of the old syntax tree no longer fit the text.
func (s *solution) setText(f *file, text string) (err error) {
	f.text = text
	f.syntax, err = parser.ParseFile(s.positions, f.name, text, 0)
	return err
}

func (s *solution) offset(position token.Pos) int {
	return s.positions.PositionFor(position, false).Offset
}

// lineOf returns a string such as raft.go:12.
func (s *solution) lineOf(position token.Pos) string {
	at := s.positions.PositionFor(position, false)
	return fmt.Sprintf("%s:%d", at.Filename, at.Line)
}

// inspect visits the nodes of all packages in the order of their files.
func (s *solution) inspect(visit func(ast.Node)) {
	for _, p := range s.packages {
		for _, f := range p.files {
			ast.Inspect(f.syntax, func(node ast.Node) bool {
				visit(node)
				return true
			})
		}
	}
}

// redirectImports rewrites a file's import paths to those in the new module.
func (s *solution) redirectImports(p *pkg, f *file) error {
	text := f.text
	// Go backwards, so that an edit does not move the imports that are still to come.
	for i := len(f.syntax.Imports) - 1; i >= 0; i-- {
		spec := f.syntax.Imports[i]
		target, err := s.importTarget(p, spec)
		if err != nil {
			return err
		}
		text = text[:s.offset(spec.Path.Pos())] + strconv.Quote(target) + text[s.offset(spec.Path.End()):]
	}
	return s.setText(f, text)
}

// importTarget returns the path to import instead. A blank import is only there for its side effects, such as a
// profiler, so a harmless package replaces it.
func (s *solution) importTarget(importer *pkg, spec *ast.ImportSpec) (string, error) {
	// The parser has already checked the string literal.
	imported, _ := strconv.Unquote(spec.Path.Value)
	isBlank := spec.Name != nil && spec.Name.Name == "_"
	if isBlank && !slices.Contains(keptBlankImports, imported) {
		return "errors", nil
	}
	return s.resolve(importer, imported)
}

// resolve returns an import's path in the new module. If the package is part of the project, resolve also loads it.
func (s *solution) resolve(importer *pkg, imported string) (string, error) {
	if found := standInPattern.FindStringSubmatch(imported); found != nil {
		// Only one group matches and the others are empty, so course/tester1 becomes standins/tester.
		standIn := "standins/" + strings.Join(found[1:], "")
		if err := s.replace(s.folderOf(importer, imported), standIn); err != nil {
			return "", err
		}
		return s.addExternal(s.kit(standIn)), nil
	}
	if isStandardLibrary(imported) {
		return s.addExternal(imported), nil
	}

	folder := s.folderOf(importer, imported)
	if folder == "" {
		s.hasDependencies = true
		return s.addExternal(imported), nil
	}
	p, err := s.load(folder)
	if err != nil {
		return "", err
	}
	return p.path, nil
}

// addExternal records an import that is not loaded from the project, and returns its path.
func (s *solution) addExternal(imported string) string {
	s.external = append(s.external, imported)
	return imported
}

func isStandardLibrary(imported string) bool {
	return isFolder(filepath.Join(goRoot(), "src", imported)) && !build.IsLocalImport(imported)
}

// folderOf returns an imported package's folder, or an empty string if the package is not part of the project.
func (s *solution) folderOf(importer *pkg, imported string) string {
	if build.IsLocalImport(imported) {
		return filepath.Join(importer.folder, imported)
	}
	if s.module.folder != "" {
		if rest, isInModule := strings.CutPrefix(imported+"/", s.module.name+"/"); isInModule {
			return filepath.Join(s.module.folder, rest)
		}
		return ""
	}

	// Without a module, the project lies in a GOPATH, possibly under another name. For a/b/c, look for a/b/c, b/c and c
	// beside the Raft package.
	for rest := imported; rest != ""; _, rest, _ = strings.Cut(rest, "/") {
		if folder := filepath.Join(filepath.Dir(s.home), rest); isFolder(folder) {
			return folder
		}
	}
	return ""
}

// pathOf returns the new import path of the loaded package whose folder has this name, or else the name itself.
func (s *solution) pathOf(folderName string) string {
	for _, p := range s.packages {
		if filepath.Base(p.folder) == folderName {
			return p.path
		}
	}
	return folderName
}

func isFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// goRoot reads GOROOT from the environment, because a program built with -trimpath does not know it.
func goRoot() string { return os.Getenv("GOROOT") }

// writePackages writes the loaded packages into the new module. Each file is rewritten to run on the simulated
// scheduler, and gets probes: calls that record which line changes which field.
func (s *solution) writePackages() error {
	for _, p := range s.packages {
		folder := strings.TrimPrefix(p.path, s.module.name)
		// A go:embed pattern can match source files too, so copy first and let the rewritten files overwrite them.
		if err := s.copyEmbedded(p, folder); err != nil {
			return err
		}
		for _, f := range p.files {
			name := path.Base(f.name)
			if p.standIn != nil {
				name = addedFilePrefix + name
			}
			if err := s.write(filepath.Join(folder, name), addProbes(s.rewriteFile(f))); err != nil {
				return err
			}
		}
	}
	return nil
}
