package main

// This file rewrites the for, go, range and select statements into calls to package sim. Each method returns the new
// source text. It gets the new text of the parts from r.rewritten, and adds line directives so that the student's code
// keeps its line numbers. The examples in the comments leave those directives out.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// forStatement adds a call to each iteration, so that the scheduler notices a goroutine that spins. A loop that counts
// toward a bound calls Count, which allows many more iterations than Loop.
func (r *rewriter) forStatement(loop *ast.ForStmt) string {
	call := "_sim.Loop()"
	if countsTowardBound(loop) {
		call = "_sim.Count()"
	}
	header := r.rewrittenRange(loop, r.offset(loop.Pos()), r.offset(loop.Body.Pos()))
	return header + "{" + call + ";" + r.block(loop.Body) + "}"
}

func countsTowardBound(loop *ast.ForStmt) bool {
	comparison, isBinary := loop.Cond.(*ast.BinaryExpr)
	bounds := []token.Token{token.LSS, token.LEQ, token.GTR, token.GEQ}
	return loop.Post != nil && isBinary && slices.Contains(bounds, comparison.Op)
}

func (r *rewriter) block(body *ast.BlockStmt) string {
	return r.lineDirective(body.Pos()) + r.rewrittenInside(body)
}

// goStatement evaluates the function and its arguments at once, as the go statement does. `go f(x, 1)` becomes:
//
//	{_simFunction := f; _simArgument0 := x; _sim.Go(func(){ _simFunction(_simArgument0, 1) })}
func (r *rewriter) goStatement(call *ast.CallExpr) string {
	functionSetup, function := r.goFunction(call)
	argsSetup, args := r.goArguments(call)
	body := r.lineDirective(call.Pos()) + function + "(" + strings.Join(args, ",") + ")"
	return "{" + functionSetup + argsSetup + "_sim.Go(func(){" + body + "})}"
}

// goFunction returns the statement that evaluates a go statement's function, if any, and the expression to call.
func (r *rewriter) goFunction(call *ast.CallExpr) (setup, function string) {
	function = r.rewritten(call.Fun)
	switch builtin := r.builtin(call); {
	case builtin == "close":
		return "", "_sim.Close"
	case builtin != "" || r.isGeneric(call.Fun):
		// Built-in and generic functions cannot be stored in a variable.
		return "", function
	default:
		return "_simFunction := " + function + ";", "_simFunction"
	}
}

// goArguments returns the statements that evaluate a go statement's arguments, and the expressions to pass.
func (r *rewriter) goArguments(call *ast.CallExpr) (setup string, args []string) {
	for _, arg := range call.Args {
		checked := r.info.Types[arg]
		// A constant has no type of its own to give to a variable.
		if checked.Value != nil || checked.IsNil() {
			args = append(args, r.rewritten(arg))
			continue
		}
		variables := argumentVariables(checked.Type, len(args))
		setup += strings.Join(variables, ",") + " := " + r.typedArgument(arg) + ";"
		args = append(args, variables...)
	}
	if call.Ellipsis.IsValid() {
		args[len(args)-1] += "..."
	}
	return setup, args
}

// argumentVariables names the variables that hold an argument. A call with several results needs one for each.
func argumentVariables(t types.Type, firstNumber int) (names []string) {
	count := 1
	if results, isTuple := t.(*types.Tuple); isTuple {
		count = results.Len()
	}
	for i := 0; i < count; i++ {
		names = append(names, fmt.Sprint("_simArgument", firstNumber+i))
	}
	return names
}

// typedArgument spells out the type of an expression such as 1<<n, which would otherwise take it from the parameter.
func (r *rewriter) typedArgument(arg ast.Expr) string {
	_, isOperation := withoutParentheses(arg).(*ast.BinaryExpr)
	basic, isBasic := r.info.Types[arg].Type.(*types.Basic)
	if isOperation && isBasic && basic.Info()&types.IsInteger != 0 {
		return basic.Name() + "(" + r.rewritten(arg) + ")"
	}
	return r.rewritten(arg)
}

func (r *rewriter) isGeneric(function ast.Expr) bool {
	switch function := function.(type) {
	case *ast.ParenExpr:
		return r.isGeneric(function.X)
	case *ast.IndexExpr:
		return r.isGeneric(function.X)
	case *ast.IndexListExpr:
		return r.isGeneric(function.X)
	case *ast.SelectorExpr:
		return r.isGeneric(function.Sel)
	}
	name, _ := function.(*ast.Ident)
	declared, isDeclared := r.info.Uses[name].(*types.Func)
	return isDeclared && declared.Type().(*types.Signature).TypeParams() != nil
}

// rangeStatement rewrites a range over a map or a channel, and returns an empty string for any other range.
// `for k, v := range m` becomes:
//
//	for _simRange, k, v := _sim.RangeMap(m); _simRange.Next(&k, &v); {
//
// Because the variables are declared in the loop's head, the iterations share them exactly when they do in the
// original.
func (r *rewriter) rangeStatement(loop *ast.RangeStmt) string {
	var start string
	var targets []ast.Expr
	switch ranged := r.info.TypeOf(loop.X); {
	case canBe[*types.Chan](ranged):
		start = "_sim.RangeChannel"
		targets = []ast.Expr{loop.Key}
	case canBe[*types.Map](ranged):
		start = "_sim.RangeMap"
		targets = []ast.Expr{loop.Key, loop.Value}
	default:
		return ""
	}

	// A loop with = instead of := keeps our variables, and copies them to its targets in each iteration.
	names := []string{"_simKey", "_simValue"}[:len(targets)]
	assignments := ""
	for i, target := range targets {
		switch {
		case target == nil || r.rewritten(target) == "_":
			// The loop does not use this value.
		case loop.Tok == token.DEFINE:
			names[i] = r.rewritten(target)
		default:
			assignments += r.rewritten(target) + " = " + names[i] + ";"
		}
	}
	return fmt.Sprintf("for _simRange, %s := %s(%s); _simRange.Next(&%s); {%s%s}",
		strings.Join(names, ","), start, r.rewritten(loop.X),
		strings.Join(names, ",&"), assignments, r.block(loop.Body))
}

// selectStatement rewrites a select as a switch, in which break has the same meaning. `select { case x := <-c: }`
// becomes:
//
//	switch _simCase0 := _sim.ReceiveCase(c); _sim.Select(false, _simCase0.Operation) {
//	case 0: x := _simCase0.Value()
//	default: panic("unreachable")
//	}
func (r *rewriter) selectStatement(statement *ast.SelectStmt) string {
	var names, values, operations []string
	cases := ""
	hasDefault := false
	for _, clause := range statement.Body.List {
		clause := clause.(*ast.CommClause)
		name := fmt.Sprint("_simCase", len(names))
		head := fmt.Sprintf("case %d:", len(names))
		switch communication := clause.Comm.(type) {
		case nil:
			head = "default:"
			hasDefault = true
		case *ast.SendStmt:
			value := "_sim.SendCase(" + r.rewritten(communication.Chan) + ")(" + r.rewritten(communication.Value) + ")"
			names = append(names, name)
			values = append(values, value)
			operations = append(operations, name)
		default:
			value, assignment := r.receiveCase(communication, name)
			names = append(names, name)
			values = append(values, value)
			operations = append(operations, name+".Operation")
			head += assignment
		}
		body := r.rewrittenRange(clause, r.offset(clause.Colon)+1, r.offset(clause.End()))
		cases += head + r.lineDirective(clause.Colon) + body + "\n"
	}

	// A select whose cases all return can end a function. A switch can do so only if it has a default.
	if !hasDefault {
		cases += "default: panic(\"unreachable\")\n"
	}
	declaration := ""
	if names != nil {
		declaration = strings.Join(names, ",") + " := " + strings.Join(values, ",") + ";"
	}
	return fmt.Sprintf("switch %s %s_sim.Select(%v, %s) {\n%s}",
		declaration, r.lineDirective(statement.Pos()), hasDefault, strings.Join(operations, ","), cases)
}

// receiveCase returns the operation, and the statement that assigns its results.
func (r *rewriter) receiveCase(statement ast.Stmt, name string) (operation, assignment string) {
	var received ast.Expr
	if assign, isAssigned := statement.(*ast.AssignStmt); isAssigned {
		received = assign.Rhs[0]
		assignment = r.receiveAssignment(assign, name)
	} else {
		received = statement.(*ast.ExprStmt).X
	}
	return "_sim.ReceiveCase(" + r.rewritten(withoutParentheses(received).(*ast.UnaryExpr).X) + ")", assignment
}

// receiveAssignment assigns the results of the named case. It returns an empty string if all targets are blank.
func (r *rewriter) receiveAssignment(assign *ast.AssignStmt, name string) string {
	var targets []string
	for _, target := range assign.Lhs {
		targets = append(targets, r.rewritten(target))
	}
	if !slices.ContainsFunc(targets, func(target string) bool { return target != "_" }) {
		return ""
	}
	results := []string{name + ".Value()", name + ".OK"}[:len(targets)]
	return strings.Join(targets, ",") + assign.Tok.String() + strings.Join(results, ",") + ";"
}
