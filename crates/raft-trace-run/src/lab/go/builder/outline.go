package main

// This file summarizes a student's source code, so that a failure report can point to the line at fault. For example,
// after n := len(rf.log), the line rf.commitIndex = n is listed with the fields commitIndex and log.

import (
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// outline is what a report needs to know about the solution's code. It mirrors Outline in lab/solution/source.rs.
type outline struct {
	// Paths maps a file's name in reports to its path.
	Paths        map[string]string `json:"paths,omitempty"`
	Declarations []declaration     `json:"declarations,omitempty"`
	// Fields maps each Struct.field to the position of its declaration.
	Fields map[string]string `json:"fields,omitempty"`
	// These tell a report where our stand-ins can have made a difference; see additions.go.
	ReplacedFolders     []string `json:"replaced_folders,omitempty"`
	LinesUsingAdditions []string `json:"lines_using_additions,omitempty"`
	AddedVariables      []string `json:"added_variables,omitempty"`
}

// declaration is a top-level declaration. Function is empty unless it declares a function or a method.
type declaration struct {
	File       string `json:"file"`
	Function   string `json:"function"`
	Statements int    `json:"statements"`
	// IsLockWrapper is set for a function that is meant to return with a lock held.
	IsLockWrapper bool `json:"is_lock_wrapper,omitempty"`
	// Lines leaves out blank lines and comments.
	Lines map[int]*codeLine `json:"lines"`
}

// codeLine lists a line's inputs: what the line uses itself, and what its local variables were computed from.
type codeLine struct {
	Fields        []string `json:"fields,omitempty"`
	UsesParameter bool     `json:"uses_parameter,omitempty"`
}

// outline describes the loaded packages. They must have been type-checked.
func (s *solution) outline() outline {
	result := outline{
		Paths: map[string]string{}, Fields: map[string]string{},
		ReplacedFolders: s.replacedFolders, LinesUsingAdditions: s.linesUsingAdditions(),
		AddedVariables: s.addedVariables(),
	}
	for _, p := range s.packages {
		for _, f := range p.files {
			result.Paths[f.name] = filepath.Join(p.folder, path.Base(f.name))
			for _, syntax := range f.syntax.Decls {
				result.Declarations = append(result.Declarations, s.describe(f, syntax))
			}
		}
		s.addFieldPositions(result.Fields, p)
	}
	return result
}

func (s *solution) addFieldPositions(positions map[string]string, p *pkg) {
	for _, name := range p.types.Scope().Names() {
		owner, isStruct := p.types.Scope().Lookup(name).Type().Underlying().(*types.Struct)
		if !isStruct {
			continue
		}
		for i := 0; i < owner.NumFields(); i++ {
			positions[name+"."+owner.Field(i).Name()] = s.lineOf(owner.Field(i).Pos())
		}
	}
}

func (s *solution) describe(f *file, syntax ast.Decl) declaration {
	described := declaration{File: f.name, Lines: map[int]*codeLine{}}
	if function, isFunction := syntax.(*ast.FuncDecl); isFunction {
		described.Function = function.Name.Name
		described.IsLockWrapper = isLockWrapper(function)
	}

	// lineAt returns the line at a position, and adds it to the declaration if it is new.
	lineAt := func(position token.Pos) *codeLine {
		number := s.positions.PositionFor(position, false).Line
		if described.Lines[number] == nil {
			described.Lines[number] = &codeLine{}
		}
		return described.Lines[number]
	}

	flow := s.dataFlow(syntax)
	ast.Inspect(syntax, func(node ast.Node) bool {
		switch node := node.(type) {
		case nil:
			return false
		case *ast.Ident:
			flow.addInputs(lineAt(node.Pos()), node, map[types.Object]bool{})
		case *ast.BlockStmt:
			// Braces do not count as a statement.
		case ast.Stmt:
			described.Statements++
		}
		// A line has code if a node begins or ends on it.
		lineAt(node.Pos())
		lineAt(node.End() - 1)
		return true
	})
	return described
}

// lockerPattern matches names such as lock, RLock, acquireMutex and takeLock.
var lockerPattern = regexp.MustCompile(`^(?i:[rw]?lock|acquire)|^[A-Za-z][a-z]*Lock$`)

// isLockWrapper reports whether a function locks without unlocking and is named accordingly. The name matters because a
// function that forgets to unlock has the same shape.
func isLockWrapper(function *ast.FuncDecl) bool {
	locks, unlocks := false, false
	ast.Inspect(function, func(node ast.Node) bool {
		if selector, isSelector := node.(*ast.SelectorExpr); isSelector {
			name := strings.ToLower(selector.Sel.Name)
			locks = locks || name == "lock" || name == "rlock"
			unlocks = unlocks || strings.Contains(name, "unlock")
		}
		return true
	})
	return locks && !unlocks && lockerPattern.MatchString(function.Name.Name)
}

// dataFlow says where a function's variables get their values. It ignores the order of the statements.
type dataFlow struct {
	info *types.Info
	// values holds every expression that is assigned to each variable.
	values     map[types.Object][]ast.Expr
	parameters map[types.Object]bool
}

func (s *solution) dataFlow(syntax ast.Decl) dataFlow {
	flow := dataFlow{s.info, map[types.Object][]ast.Expr{}, map[types.Object]bool{}}
	ast.Inspect(syntax, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncType:
			flow.addParameters(node)
		case *ast.AssignStmt:
			// In a, b = f(), both targets come from the only value.
			for i, target := range node.Lhs {
				flow.assign(target, node.Rhs[min(i, len(node.Rhs)-1)])
			}
		case *ast.ValueSpec:
			for i := 0; i < len(node.Names) && len(node.Values) > 0; i++ {
				flow.assign(node.Names[i], node.Values[min(i, len(node.Values)-1)])
			}
		case *ast.RangeStmt:
			flow.assign(node.Key, node.X)
			flow.assign(node.Value, node.X)
		}
		return true
	})
	return flow
}

func (d dataFlow) addParameters(function *ast.FuncType) {
	for _, group := range function.Params.List {
		for _, name := range group.Names {
			// The Raft itself is no input, whether it is the receiver or a parameter.
			d.parameters[d.info.Defs[name]] = types.ExprString(group.Type) != "*Raft"
		}
	}
}

func (d dataFlow) assign(target, value ast.Expr) {
	if name, isVariable := target.(*ast.Ident); isVariable {
		variable := d.info.ObjectOf(name)
		d.values[variable] = append(d.values[variable], value)
	}
}

// addInputs adds the fields and parameters in an expression to the line, and follows each variable to its values.
func (d dataFlow) addInputs(line *codeLine, expression ast.Expr, seen map[types.Object]bool) {
	ast.Inspect(expression, func(node ast.Node) bool {
		if name, isName := node.(*ast.Ident); isName {
			d.addVariable(line, name, seen)
		}
		_, isClosure := node.(*ast.FuncLit)
		return !isClosure
	})
}

func (d dataFlow) addVariable(line *codeLine, name *ast.Ident, seen map[types.Object]bool) {
	variable, isVariable := d.info.Uses[name].(*types.Var)
	if !isVariable || seen[variable] {
		return
	}
	seen[variable] = true

	if variable.IsField() && !slices.Contains(line.Fields, name.Name) {
		line.Fields = append(line.Fields, name.Name)
	}
	if d.parameters[variable] {
		line.UsesParameter = true
	}
	for _, value := range d.values[variable] {
		d.addInputs(line, value, seen)
	}
}
