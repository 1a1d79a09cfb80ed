package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"strconv"
	"strings"
)

// Line directives keep the solution's positions in stacks. Package sim recognizes them by this marker.
const marker = "@solution/"

var markerPattern = regexp.MustCompile(`\S*` + marker)

// rewriter turns one file's goroutines, channels, loops and uses of the standard library into calls to package sim,
// which runs them deterministically. For example, ch <- x becomes _sim.Send(ch)(x).
//
// It works on the source text. It walks the syntax tree, asks replace for each node's new text, and copies the text
// between the replaced nodes as it was written. A line directive after each replacement restores the original line
// number. The names that it adds begin with _sim, so that they hide none of the solution's.
type rewriter struct {
	*solution
	file *file
}

func (s *solution) rewriteFile(f *file) string {
	r := &rewriter{solution: s, file: f}
	body := r.rewrittenRange(f.syntax, s.offset(f.syntax.Name.End()), len(f.text))

	constraint := fmt.Sprintf("//go:build go1.%d\n\n", s.module.versionOf(f.syntax))
	header := fmt.Sprintf("package %s; import _sim %q", f.syntax.Name.Name, s.kit("sim"))
	// The import must be used even if nothing was replaced.
	footer := "\nvar _ = _sim.Go\n" + r.shareVariables()
	return constraint + header + r.lineDirective(f.syntax.Name.End()) + body + footer
}

func (r *rewriter) lineDirective(position token.Pos) string {
	return fmt.Sprintf("/*line %s%s:%d*/", marker, r.file.name, r.positions.PositionFor(position, false).Line)
}

// rewritten returns a node's new text.
func (r *rewriter) rewritten(node ast.Node) string {
	if text := r.replace(node); text != "" {
		return text
	}
	return r.rewrittenInside(node)
}

// rewrittenInside returns a node's text with only its children rewritten.
func (r *rewriter) rewrittenInside(node ast.Node) string {
	return r.rewrittenRange(node, r.offset(node.Pos()), r.offset(node.End()))
}

// rewrittenRange returns a range of the text, with the nodes below root rewritten.
func (r *rewriter) rewrittenRange(root ast.Node, from, to int) string {
	var text strings.Builder
	ast.Inspect(root, func(node ast.Node) bool {
		if node == nil || node == root || r.offset(node.Pos()) < from || r.offset(node.End()) > to {
			return true
		}
		replaced := r.replace(node)
		if replaced == "" {
			return true
		}
		text.WriteString(r.file.text[from:r.offset(node.Pos())] + replaced + r.lineDirective(node.End()))
		from = r.offset(node.End())
		// The replacement already includes the node's children.
		return false
	})
	return text.String() + r.file.text[from:to]
}

// replace returns the text that replaces a node. An empty string means that the node stays, although its children may
// change.
func (r *rewriter) replace(node ast.Node) string {
	switch node := node.(type) {
	case *ast.ImportSpec:
		if r.isOnlyReplaced(node) {
			return "_ " + node.Path.Value
		}
	case *ast.Ident:
		// After `import . "time"`, a name needs no qualifier.
		return replacement(r.info.Uses[node])
	case *ast.SelectorExpr:
		return replacement(r.info.Uses[node.Sel])
	case *ast.SendStmt:
		return "_sim.Send(" + r.rewritten(node.Chan) + ")(" + r.rewritten(node.Value) + ")"
	case *ast.UnaryExpr:
		return r.receive(node)
	case *ast.CallExpr:
		return r.builtinCall(node)
	case *ast.GoStmt:
		return r.goStatement(node.Call)
	case *ast.ForStmt:
		return r.forStatement(node)
	case *ast.BranchStmt:
		// A goto can form a loop too.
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

// isOnlyReplaced reports whether an import would be unused after the rewriting.
func (r *rewriter) isOnlyReplaced(spec *ast.ImportSpec) bool {
	uses := r.usesOfImport(spec)
	for _, object := range uses {
		if replacement(object) == "" {
			return false
		}
	}
	return len(uses) > 0
}

// usesOfImport returns the objects that the file refers to through an import.
func (r *rewriter) usesOfImport(spec *ast.ImportSpec) (uses []types.Object) {
	// The parser has already checked the string literal.
	path, _ := strconv.Unquote(spec.Path.Value)
	ast.Inspect(r.file.syntax, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.SelectorExpr:
			qualifier, _ := node.X.(*ast.Ident)
			if imported, isQualified := r.info.Uses[qualifier].(*types.PkgName); isQualified {
				if imported.Pos() == spec.Pos() {
					uses = append(uses, r.info.Uses[node.Sel])
				}
				return false
			}
		case *ast.Ident:
			isDotImport := spec.Name != nil && spec.Name.Name == "."
			if object := r.info.Uses[node]; isDotImport && isPackageLevel(object) && object.Pkg().Path() == path {
				uses = append(uses, object)
			}
		}
		return true
	})
	return uses
}

// shareVariables returns an initializer that shows package sim the file's package variables that can lead to a
// sync.Once. All servers share such a Once, so the goroutines that it starts must survive a crash.
func (r *rewriter) shareVariables() string {
	var addresses []string
	for _, declaration := range r.file.syntax.Decls {
		group, isGroup := declaration.(*ast.GenDecl)
		if !isGroup || group.Tok != token.VAR {
			continue
		}
		for _, spec := range group.Specs {
			for _, name := range spec.(*ast.ValueSpec).Names {
				if name.Name != "_" && canHoldOnce(r.info.TypeOf(name)) {
					addresses = append(addresses, "&"+name.Name)
				}
			}
		}
	}
	if len(addresses) == 0 {
		return ""
	}
	return "func init() { _sim.Share(" + strings.Join(addresses, ", ") + ") }\n"
}

func canHoldOnce(t types.Type) bool {
	switch t.Underlying().(type) {
	case *types.Basic, *types.Chan, *types.Signature:
		return false
	}
	return true
}

// receive rewrites <-c, and returns an empty string for any other unary expression.
func (r *rewriter) receive(node *ast.UnaryExpr) string {
	if node.Op != token.ARROW {
		return ""
	}
	if _, hasTwoResults := r.info.TypeOf(node).(*types.Tuple); hasTwoResults {
		return "_sim.ReceiveOK(" + r.rewritten(node.X) + ")"
	}
	return "_sim.Receive(" + r.rewritten(node.X) + ")"
}

// builtinCall rewrites the calls to close, len and append that package sim must see. For any other call, it returns an
// empty string.
func (r *rewriter) builtinCall(call *ast.CallExpr) string {
	switch name := r.builtin(call); {
	case name == "close":
		return "_sim.Close(" + r.rewritten(call.Args[0]) + ")"
	case name == "len" && canBe[*types.Chan](r.info.TypeOf(call.Args[0])):
		return "_sim.Len(" + r.rewritten(call.Args[0]) + ")"
	// TinyKV sends a message by appending it to this field.
	case name == "append" && strings.HasSuffix(types.ExprString(call.Args[0]), ".msgs"):
		return "_sim.Mark(" + r.rewrittenInside(call) + ")"
	}
	return ""
}

// builtin returns the name of the built-in function that is called, or an empty string.
func (r *rewriter) builtin(call *ast.CallExpr) string {
	if name, ok := withoutParentheses(call.Fun).(*ast.Ident); ok {
		if _, isBuiltin := r.info.Uses[name].(*types.Builtin); isBuiltin {
			return name.Name
		}
	}
	return ""
}

func withoutParentheses(expression ast.Expr) ast.Expr {
	if parenthesized, ok := expression.(*ast.ParenExpr); ok {
		return withoutParentheses(parenthesized.X)
	}
	return expression
}

// canBe reports whether a type is of a kind. For a type parameter, it reports whether the constraint allows that kind.
func canBe[T types.Type](t types.Type) bool {
	if _, isOfKind := t.Underlying().(T); isOfKind {
		return true
	}
	// The underlying type of a type parameter is its constraint.
	switch t := t.Underlying().(type) {
	case *types.Interface:
		for i := 0; i < t.NumEmbeddeds(); i++ {
			if canBe[T](t.EmbeddedType(i)) {
				return true
			}
		}
	case *types.Union:
		for i := 0; i < t.Len(); i++ {
			if canBe[T](t.Term(i).Type()) {
				return true
			}
		}
	}
	return false
}
