package main

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

var switchedOn = map[string]string{"false": "true", "0": "1"}

// withDebugOn returns a file's text with each constant or variable called Debug switched on.
func (s *solution) withDebugOn(f *file) string {
	text, from := "", 0
	set := func(target, value ast.Expr) {
		if on := switchedOn[types.ExprString(value)]; on != "" && strings.EqualFold(types.ExprString(target), "debug") {
			text, from = text+f.text[from:s.offset(value.Pos())]+on, s.offset(value.End())
		}
	}
	ast.Inspect(f.syntax, func(node ast.Node) bool {
		if spec, ok := node.(*ast.ValueSpec); ok && len(spec.Values) > 0 {
			set(spec.Names[0], spec.Values[0])
		} else if assignment, ok := node.(*ast.AssignStmt); ok && assignment.Tok == token.ASSIGN {
			set(assignment.Lhs[0], assignment.Rhs[0])
		}
		return true
	})
	return text + f.text[from:]
}
