package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

// Line directives keep the solution's positions in stacks. Package sim recognizes them by this marker.
const marker = "@solution/"

var markerPattern = regexp.MustCompile(`\S*` + marker)

// rewriter turns one file's goroutines, channels, loops and uses of the standard library into calls to package sim. It
// copies the text around them, so everything else stays as it was written.
type rewriter struct {
	*solution
	file *file
	// mentions keep the imports used.
	mentions []string
}

func (s *solution) rewriteFile(f *file) string {
	r := &rewriter{solution: s, file: f}
	body := r.between(f.syntax, s.offset(f.syntax.Name.End()), len(f.text))
	slices.Sort(r.mentions)
	return fmt.Sprintf("//go:build go1.%d\n\npackage %s; import _sim %q%s%s\nvar _ = _sim.Go\n%s\n",
		s.module.goVersion, f.syntax.Name.Name, s.kit("sim"), r.line(f.syntax.Name.End()), body,
		strings.Join(slices.Compact(r.mentions), "\n"))
}

func (r *rewriter) line(position token.Pos) string {
	return fmt.Sprintf("/*line %s%s:%d*/", marker, r.file.name, r.positions.PositionFor(position, false).Line)
}

// show returns a node's new text.
func (r *rewriter) show(node ast.Node) string {
	if text := r.replace(node); text != "" {
		return text
	}
	return r.inside(node)
}

// inside returns a node's text with only its children rewritten.
func (r *rewriter) inside(node ast.Node) string {
	return r.between(node, r.offset(node.Pos()), r.offset(node.End()))
}

// between returns a range of the text, with the nodes below root rewritten.
func (r *rewriter) between(root ast.Node, from, to int) string {
	var text strings.Builder
	ast.Inspect(root, func(node ast.Node) bool {
		if node == nil || node == root || r.offset(node.Pos()) < from || r.offset(node.End()) > to {
			return true
		}
		replaced := r.replace(node)
		if replaced != "" {
			text.WriteString(r.file.text[from:r.offset(node.Pos())] + replaced + r.line(node.End()))
			from = r.offset(node.End())
		}
		return replaced == ""
	})
	return text.String() + r.file.text[from:to]
}

// replace returns an empty text for a node that stays, although its children may change.
func (r *rewriter) replace(node ast.Node) string {
	switch node := node.(type) {
	case *ast.SelectorExpr:
		object := r.info.Uses[node.Sel]
		standIn := replacement(object)
		if standIn != "" {
			r.mentions = append(r.mentions, keepUsed(object, types.ExprString(node)))
		}
		return standIn
	case *ast.SendStmt:
		return "_sim.Send(" + r.show(node.Chan) + ")(" + r.show(node.Value) + ")"
	case *ast.UnaryExpr:
		return r.receive(node)
	case *ast.CallExpr:
		return r.builtinCall(node)
	case *ast.GoStmt:
		return r.goStatement(node.Call)
	case *ast.ForStmt:
		return r.between(node, r.offset(node.Pos()), r.offset(node.Body.Pos())) + "{_sim.Loop();" + r.block(node.Body) + "}"
	case *ast.BranchStmt:
		if node.Tok == token.GOTO {
			return "{_sim.Loop(); goto " + node.Label.Name + "}"
		}
	case *ast.RangeStmt:
		return r.rangeStatement(node)
	case *ast.SelectStmt:
		return r.selectStatement(node)
	}
	return ""
}

func (r *rewriter) block(body *ast.BlockStmt) string { return r.line(body.Pos()) + r.inside(body) }

func (r *rewriter) receive(node *ast.UnaryExpr) string {
	if node.Op != token.ARROW {
		return ""
	}
	if _, hasTwoResults := r.info.TypeOf(node).(*types.Tuple); hasTwoResults {
		return "_sim.ReceiveOK(" + r.show(node.X) + ")"
	}
	return "_sim.Receive(" + r.show(node.X) + ")"
}

func (r *rewriter) builtinCall(call *ast.CallExpr) string {
	switch name := r.builtin(call); {
	case name == "close":
		return "_sim.Close(" + r.show(call.Args[0]) + ")"
	case name == "len" && is[*types.Chan](r.info, call.Args[0]):
		return "_sim.Len(" + r.show(call.Args[0]) + ")"
	// A TinyKV sends a message by appending it to this field.
	case name == "append" && strings.HasSuffix(types.ExprString(call.Args[0]), ".msgs"):
		return "_sim.Mark(" + r.inside(call) + ")"
	}
	return ""
}

func (r *rewriter) builtin(call *ast.CallExpr) string {
	if name, ok := call.Fun.(*ast.Ident); ok {
		if _, isBuiltin := r.info.Uses[name].(*types.Builtin); isBuiltin {
			return name.Name
		}
	}
	return ""
}

func is[T types.Type](info *types.Info, expression ast.Expr) bool {
	_, ok := info.TypeOf(expression).Underlying().(T)
	return ok
}

// goStatement evaluates the function and its arguments at once, as the go statement does.
func (r *rewriter) goStatement(call *ast.CallExpr) string {
	text, function := "{", r.show(call.Fun)
	if r.builtin(call) == "close" {
		function = "_sim.Close"
	} else if r.builtin(call) == "" && !r.isGeneric(call.Fun) {
		text, function = "{_f := "+function+";", "_f"
	}
	var args []string
	for _, arg := range call.Args {
		known, first, count := r.info.Types[arg], len(args), 1
		// A constant has no type of its own to give to a variable.
		if known.Value != nil || known.IsNil() {
			args = append(args, r.show(arg))
			continue
		}
		if results, isTuple := known.Type.(*types.Tuple); isTuple {
			count = results.Len()
		}
		for len(args) < first+count {
			args = append(args, fmt.Sprint("_a", len(args)))
		}
		text += strings.Join(args[first:], ",") + " := " + r.show(arg) + ";"
	}
	if call.Ellipsis.IsValid() {
		args[len(args)-1] += "..."
	}
	return text + "_sim.Go(func(){" + r.line(call.Pos()) + function + "(" + strings.Join(args, ",") + ")})}"
}

func (r *rewriter) isGeneric(function ast.Expr) bool {
	if selector, isQualified := function.(*ast.SelectorExpr); isQualified {
		function = selector.Sel
	}
	name, _ := function.(*ast.Ident)
	declared, isDeclared := r.info.Uses[name].(*types.Func)
	return isDeclared && declared.Type().(*types.Signature).TypeParams() != nil
}

// rangeStatement declares the variables in the head of a three-part loop. There they are shared by all rounds, or not,
// exactly as in the original.
func (r *rewriter) rangeStatement(loop *ast.RangeStmt) string {
	targets, start := []ast.Expr{loop.Key, loop.Value}, "_sim.RangeMap"
	if is[*types.Chan](r.info, loop.X) {
		targets, start = targets[:1], "_sim.RangeChannel"
	} else if !is[*types.Map](r.info, loop.X) {
		return ""
	}
	names, assignments := []string{"_k", "_v"}[:len(targets)], ""
	for i, target := range targets {
		switch {
		case target == nil || r.show(target) == "_":
		case loop.Tok == token.DEFINE:
			names[i] = r.show(target)
		default:
			assignments += r.show(target) + " = " + names[i] + ";"
		}
	}
	return fmt.Sprintf("for _r, %s := %s(%s); _r.Next(&%s); {%s%s}",
		strings.Join(names, ","), start, r.show(loop.X), strings.Join(names, ",&"), assignments, r.block(loop.Body))
}

// selectStatement becomes a switch, in which break means the same.
func (r *rewriter) selectStatement(statement *ast.SelectStmt) string {
	var names, values, operations []string
	cases, hasDefault := "", false
	for _, clause := range statement.Body.List {
		clause := clause.(*ast.CommClause)
		name, head := fmt.Sprint("_c", len(names)), fmt.Sprintf("case %d:", len(names))
		switch communication := clause.Comm.(type) {
		case nil:
			head, hasDefault = "default:", true
		case *ast.SendStmt:
			value := "_sim.SendCase(" + r.show(communication.Chan) + ")(" + r.show(communication.Value) + ")"
			names, values, operations = append(names, name), append(values, value), append(operations, name)
		default:
			value, assignment := r.receiveCase(communication, name)
			names, values, operations = append(names, name), append(values, value), append(operations, name+".Operation")
			head += assignment
		}
		cases += head + r.line(clause.Colon) + r.between(clause, r.offset(clause.Colon)+1, r.offset(clause.End())) + "\n"
	}
	// Without a default, a switch would not count as the end of a function.
	if !hasDefault {
		cases += "default: panic(\"unreachable\")\n"
	}
	declaration := ""
	if names != nil {
		declaration = strings.Join(names, ",") + " := " + strings.Join(values, ",") + ";"
	}
	return fmt.Sprintf("switch %s %s_sim.Select(%v, %s) {\n%s}",
		declaration, r.line(statement.Pos()), hasDefault, strings.Join(operations, ","), cases)
}

// receiveCase returns the operation, and the statement that assigns its results.
func (r *rewriter) receiveCase(statement ast.Stmt, name string) (operation, assignment string) {
	var received ast.Expr
	if assign, isAssigned := statement.(*ast.AssignStmt); isAssigned {
		received = assign.Rhs[0]
		var targets []string
		for _, target := range assign.Lhs {
			targets = append(targets, r.show(target))
		}
		results := []string{name + ".Value()", name + ".OK"}[:len(targets)]
		if slices.ContainsFunc(targets, func(target string) bool { return target != "_" }) {
			assignment = strings.Join(targets, ",") + assign.Tok.String() + strings.Join(results, ",") + ";"
		}
	} else {
		received = statement.(*ast.ExprStmt).X
	}
	for parenthesized, ok := received.(*ast.ParenExpr); ok; parenthesized, ok = received.(*ast.ParenExpr) {
		received = parenthesized.X
	}
	return "_sim.ReceiveCase(" + r.show(received.(*ast.UnaryExpr).X) + ")", assignment
}
