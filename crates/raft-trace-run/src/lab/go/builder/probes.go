package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"sort"
	"strings"
)

// addProbes inserts probes into a rewritten file: calls that let the host compare a server's fields with their last
// values, and so find the line behind each change. The file calls sim.Wrote after each statement that can change a
// field, sim.Returns before each early return, and sim.Builds before it creates a Raft. Probes are not scheduling
// points, and add no lines. For example, line 42 might become:
//
//	rf.currentTerm++;_sim.Wrote(42)
func addProbes(text string) string {
	p := &prober{positions: token.NewFileSet()}
	file, err := parser.ParseFile(p.positions, "", text, parser.SkipObjectResolution)
	if err != nil {
		// Leave the syntax error to the compiler, whose message is more useful.
		return text
	}

	// Splice the probes into the text, because printing a changed syntax tree would move its lines.
	ast.Inspect(file, p.visit)
	sort.SliceStable(p.insertions, func(i, j int) bool { return p.insertions[i].offset < p.insertions[j].offset })

	var probed strings.Builder
	from := 0
	for _, insertion := range p.insertions {
		probed.WriteString(text[from:insertion.offset] + insertion.text)
		from = insertion.offset
	}
	return probed.String() + text[from:]
}

// prober walks a syntax tree and collects the probes to insert.
type prober struct {
	positions  *token.FileSet
	insertions []insertion
	// last is the last statement of the function that is being visited. A return there is not early.
	last ast.Stmt
}

type insertion struct {
	offset int
	text   string
}

// visit probes the statements that belong directly to a node. It returns true, so that ast.Inspect goes on to the
// node's children.
func (p *prober) visit(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.FuncDecl:
		if node.Body != nil && len(node.Body.List) > 0 {
			p.last = node.Body.List[len(node.Body.List)-1]
		}
	case *ast.BlockStmt:
		p.probeList(node.List)
	case *ast.CaseClause:
		p.probeList(node.Body)
	case *ast.ForStmt:
		p.probeHeader(node.Init)
		p.probeHeader(node.Post)
	case *ast.IfStmt:
		p.probeHeader(node.Init)
		// A call in the header can change a field. Probe at the start of the body, or else the change would be blamed
		// on the body's first statement.
		if hasCall(node.Init) || hasCall(node.Cond) {
			p.insert(node.Body.Lbrace+1, p.probeText("Wrote", node)+";")
		}
	}
	return true
}

func (p *prober) probeList(statements []ast.Stmt) {
	for _, statement := range statements {
		if createsRaft(statement) {
			p.insert(statement.Pos(), p.probeText("Builds", statement)+";")
		}
		if p.isEarlyBareReturn(statement) {
			p.insert(statement.Pos(), p.probeText("Returns", statement)+";")
		} else if assignsField(statement) || isReturningCall(statement) || storesResult(statement) {
			p.insert(statement.End(), ";"+p.probeText("Wrote", statement))
		}
	}
}

// isEarlyBareReturn reports whether a statement leaves a function early and without results, as an RPC handler does
// when it rejects a request.
func (p *prober) isEarlyBareReturn(statement ast.Stmt) bool {
	exit, isReturn := statement.(*ast.ReturnStmt)
	return isReturn && len(exit.Results) == 0 && statement != p.last
}

// probeHeader probes a statement in the header of a for or an if. A header has room for only one statement, so rf.x++
// becomes func(){rf.x++;_sim.Wrote(line)}().
func (p *prober) probeHeader(statement ast.Stmt) {
	if assignsField(statement) {
		p.insert(statement.Pos(), "func(){")
		p.insert(statement.End(), ";"+p.probeText("Wrote", statement)+"}()")
	}
}

// probeText returns a call that passes the statement's first line, which can differ from the probe's own line.
func (p *prober) probeText(function string, statement ast.Stmt) string {
	return fmt.Sprintf("_sim.%s(%d)", function, p.positions.Position(statement.Pos()).Line)
}

func (p *prober) insert(position token.Pos, text string) {
	const followsLineDirectives = false
	offset := p.positions.PositionFor(position, followsLineDirectives).Offset
	p.insertions = append(p.insertions, insertion{offset, text})
}

// assignsField reports whether a statement assigns to anything but plain variables.
func assignsField(statement ast.Stmt) bool {
	var targets []ast.Expr
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		targets = statement.Lhs
	case *ast.IncDecStmt:
		targets = []ast.Expr{statement.X}
	}
	for _, target := range targets {
		if _, isVariable := target.(*ast.Ident); !isVariable {
			return true
		}
	}
	return false
}

// storesResult reports whether a statement keeps the result of a call. The callee can change a field in its return
// statement, which no probe can follow.
func storesResult(statement ast.Stmt) bool {
	switch statement.(type) {
	case *ast.AssignStmt, *ast.DeclStmt:
		return hasCall(statement)
	}
	return false
}

// createsRaft reports whether a simple statement contains Raft{} or new(Raft).
func createsRaft(statement ast.Stmt) bool {
	switch statement.(type) {
	case *ast.AssignStmt, *ast.DeclStmt, *ast.ReturnStmt:
		return containsNode(statement, isNewRaft)
	}
	return false
}

func isNewRaft(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.CompositeLit:
		return node.Type != nil && types.ExprString(node.Type) == "Raft"
	case *ast.CallExpr:
		return types.ExprString(node) == "new(Raft)"
	}
	return false
}

func hasCall(root ast.Node) bool {
	return root != nil && containsNode(root, func(node ast.Node) bool {
		_, isCall := node.(*ast.CallExpr)
		return isCall
	})
}

func containsNode(root ast.Node, matches func(ast.Node) bool) (found bool) {
	ast.Inspect(root, func(node ast.Node) bool {
		found = found || matches(node)
		return !found
	})
	return found
}

// isReturningCall reports whether a statement calls anything but panic. No probe may follow a panic, which can be the
// terminating statement of a function with results.
func isReturningCall(statement ast.Stmt) bool {
	expression, _ := statement.(*ast.ExprStmt)
	if expression == nil {
		return false
	}
	call, isCall := expression.X.(*ast.CallExpr)
	if !isCall {
		return false
	}
	name, isName := call.Fun.(*ast.Ident)
	return !isName || name.Name != "panic"
}
