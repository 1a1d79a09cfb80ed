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

// countsTowardBound reports whether a loop has the shape of `for i := 0; i < n; i++`.
func countsTowardBound(loop *ast.ForStmt) bool {
	comparison, isBinary := loop.Cond.(*ast.BinaryExpr)
	bounds := []token.Token{token.LSS, token.LEQ, token.GTR, token.GEQ}
	return loop.Post != nil && isBinary && slices.Contains(bounds, comparison.Op)
}

// block returns the new text of a block, without its braces.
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

// isGeneric reports whether an expression names a generic function, as in f, pkg.f or f[int].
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
	// Each of these has one element for each case except the default.
	var variables, initializers, operations []string
	cases := ""
	hasDefault := false
	for _, clause := range statement.Body.List {
		clause := clause.(*ast.CommClause)
		if clause.Comm == nil {
			hasDefault = true
			cases += "default:" + r.caseBody(clause)
			continue
		}
		// Select returns the position of the operation that it chose.
		position := len(operations)
		variable := fmt.Sprint("_simCase", position)
		parts := r.channelCase(clause.Comm, variable)
		variables = append(variables, variable)
		initializers = append(initializers, parts.initializer)
		operations = append(operations, parts.operation)
		cases += fmt.Sprintf("case %d:", position) + parts.assignment + r.caseBody(clause)
	}

	// A select whose cases all return can end a function. A switch can do so only if it has a default.
	if !hasDefault {
		cases += "default: panic(\"unreachable\")\n"
	}
	declaration := ""
	if variables != nil {
		declaration = strings.Join(variables, ",") + " := " + strings.Join(initializers, ",") + ";"
	}
	return fmt.Sprintf("switch %s %s_sim.Select(%v, %s) {\n%s}",
		declaration, r.lineDirective(statement.Pos()), hasDefault, strings.Join(operations, ","), cases)
}

// caseBody returns the new text of everything after a case's colon.
func (r *rewriter) caseBody(clause *ast.CommClause) string {
	body := r.rewrittenRange(clause, r.offset(clause.Colon)+len(":"), r.offset(clause.End()))
	return r.lineDirective(clause.Colon) + body + "\n"
}

// caseParts is the source text for one send or receive in a select.
type caseParts struct {
	// initializer is the value of the case's variable, such as _sim.ReceiveCase(c).
	initializer string
	// operation is the argument for _sim.Select.
	operation string
	// assignment stores what was received, if the case uses it.
	assignment string
}

// channelCase rewrites a case of the form `c <- x`, `x := <-c` or `<-c`, which is kept in the given variable.
func (r *rewriter) channelCase(statement ast.Stmt, variable string) caseParts {
	if send, isSend := statement.(*ast.SendStmt); isSend {
		initializer := "_sim.SendCase(" + r.rewritten(send.Chan) + ")(" + r.rewritten(send.Value) + ")"
		return caseParts{initializer: initializer, operation: variable}
	}

	parts := caseParts{operation: variable + ".Operation"}
	var receive ast.Expr
	if assign, isAssigned := statement.(*ast.AssignStmt); isAssigned {
		receive = assign.Rhs[0]
		parts.assignment = r.receiveAssignment(assign, variable)
	} else {
		receive = statement.(*ast.ExprStmt).X
	}
	channel := withoutParentheses(receive).(*ast.UnaryExpr).X
	parts.initializer = "_sim.ReceiveCase(" + r.rewritten(channel) + ")"
	return parts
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
	// The second result is only for `x, ok := <-c`.
	results := []string{name + ".Value()", name + ".OK"}[:len(targets)]
	return strings.Join(targets, ",") + assign.Tok.String() + strings.Join(results, ",") + ";"
}
