package main

// This file inserts the hooks into the files of the Raft package. ../watch implements them.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// watchedFields returns the struct fields that hold the watched state, or a struct that contains some of it.
func (l *lab) watchedFields() map[types.Object]bool {
	watched := map[types.Object]bool{}
	for _, f := range l.fields() {
		for name, path := range l.Fields {
			if path == f.Path && f.Kind != "lock" && !strings.HasPrefix(name, "entry") {
				for _, part := range f.chain {
					watched[part] = true
				}
			}
		}
	}
	return watched
}

type fileRewriter struct {
	*lab
	editor
	watched map[types.Object]bool
	// suffix is added to the file's end, to keep imports in use.
	suffix string
}

func (l *lab) rewriteRaftFile(file *ast.File, watched map[types.Object]bool) string {
	r := &fileRewriter{lab: l, editor: editor{file: l.fset.File(file.Pos())}, watched: watched, suffix: "\nvar _ labwatch.Mutex\n"}
	r.insert(file.Name.End(), "; import labwatch %q", l.labrpcImport)
	isTester := l.isTester(file)
	for _, f := range functions(file) {
		if !isTester && receiver(f) == "Raft" {
			r.hookMethod(f)
		}
	}
	ast.Inspect(file, func(node ast.Node) bool {
		r.replaceMutex(node)
		if isTester {
			r.hookTester(node)
		} else {
			r.hookStudent(node)
		}
		return true
	})
	return r.text() + r.suffix
}

func (r *fileRewriter) replaceMutex(node ast.Node) {
	if s, ok := node.(*ast.SelectorExpr); ok {
		if t, ok := r.info.Uses[s.Sel].(*types.TypeName); ok && isMutex(t.Pkg().Name(), t.Name()) {
			r.replace(s.X.Pos(), s.X.End(), "labwatch")
			r.suffix += fmt.Sprintf("var _ %s.%s\n", s.X, s.Sel)
		}
	}
}

func (r *fileRewriter) hookTester(node ast.Node) {
	switch n := node.(type) {
	case *ast.CallExpr:
		if name, ok := n.Fun.(*ast.Ident); ok && r.info.Uses[name] == r.pkg.Scope().Lookup("Make") {
			r.replace(name.Pos(), name.End(), "labwatchMake")
		}
	case *ast.RangeStmt:
		if n.Key != nil && r.isApplyChannel(n.X) && types.ExprString(n.Key) != "_" {
			r.insert(n.Body.Lbrace+1, "labwatch.WatchApplied(%s, %s);", types.ExprString(n.X), types.ExprString(n.Key))
		}
	}
	for _, s := range statements(node) {
		if call, ok := s.(*ast.ExprStmt); ok && strings.HasPrefix(types.ExprString(call.X), "log.Fatal") {
			r.insert(s.Pos(), "labwatch.WatchFatal();")
		}
	}
}

func (r *fileRewriter) hookStudent(node ast.Node) {
	if loop, ok := node.(*ast.ForStmt); ok && r.VirtualTime {
		r.hookLoop(loop)
	}
	for _, s := range statements(node) {
		line := r.file.Line(s.Pos())
		if send, ok := s.(*ast.SendStmt); ok && r.isApplyChannel(send.Chan) && !hasCall(send.Chan) {
			r.insert(s.Pos(), "labwatch.WatchApplying(%s, %d);", types.ExprString(send.Chan), line)
		}
		if persister := r.savedTo(s); persister != nil {
			r.insert(s.Pos(), "labwatch.WatchSaving(%s);", types.ExprString(persister))
		}
		for _, target := range r.writtenBy(s) {
			r.insert(s.End(), ";labwatch.WatchWrote(&%s, %d)", types.ExprString(target), line)
		}
	}
}

// savedTo returns the persister on which a statement calls Save, SaveRaftState or SaveStateAndSnapshot, or nil.
func (r *fileRewriter) savedTo(s ast.Stmt) ast.Expr {
	var call *ast.CallExpr
	switch s := s.(type) {
	case *ast.ExprStmt:
		call, _ = s.X.(*ast.CallExpr)
	case *ast.DeferStmt:
		call = s.Call
	case *ast.GoStmt:
		call = s.Call
	}
	if call == nil {
		return nil
	}
	method, ok := call.Fun.(*ast.SelectorExpr)
	if ok && strings.HasPrefix(method.Sel.Name, "Save") && r.info.TypeOf(method.X) != nil && !hasCall(method.X) {
		if _, name := typeName(r.info.TypeOf(method.X)); name == "Persister" {
			return method.X
		}
	}
	return nil
}

// hookLoop makes `for {` and `for condition {` count their iterations, because virtual time stands still while a goroutine spins.
func (r *fileRewriter) hookLoop(loop *ast.ForStmt) {
	header := read(r.file.Name())[r.file.Offset(loop.For):r.file.Offset(loop.Body.Lbrace)]
	if loop.Init == nil && loop.Post == nil && !strings.Contains(string(header), ";") {
		r.insert(loop.For+token.Pos(len("for")), " labwatchLoop := (labwatch.WatchLoop{});")
		r.insert(loop.Body.Lbrace, "; labwatchLoop.Next(%d) ", loop.For)
	}
}

// hookMethod reports what the tester's calls return, and where an RPC handler returns.
func (r *fileRewriter) hookMethod(f *ast.FuncDecl) {
	names, params := f.Recv.List[0].Names, parameters(f)
	if len(names) == 0 || names[0].Name == "_" {
		return
	}
	rf, start, results := names[0].Name, f.Body.Lbrace+1, f.Type.Results.NumFields()
	switch name := f.Name.Name; {
	case name == "GetState" && results == 2:
		r.insert(start, "defer labwatch.WatchGetState(%s, %s)();", rf, r.resultPointers(f))
	case name == "Start" && results == 3 && len(params) == 1 && params[0] != "_":
		r.insert(start, "defer labwatch.WatchStartCommand(%s, %s, %s)();", rf, params[0], r.resultPointers(f))
	case name == "Snapshot":
		r.insert(start, "labwatch.WatchSnapshot(%s);", rf)
	case f.Name.IsExported() && results == 0 && len(params) == 2 && params[1] != "_":
		if _, ok := f.Type.Params.List[len(f.Type.Params.List)-1].Type.(*ast.StarExpr); !ok {
			return
		}
		r.insert(start, "labwatchReply := %s; labwatch.WatchReturn(labwatchReply, %d);", params[1], r.file.Line(f.Body.Rbrace))
		ast.Inspect(f.Body, func(node ast.Node) bool {
			for _, s := range statements(node) {
				if _, ok := s.(*ast.ReturnStmt); ok {
					r.insert(s.Pos(), "labwatch.WatchReturn(labwatchReply, %d);", r.file.Line(s.Pos()))
				}
			}
			_, isClosure := node.(*ast.FuncLit)
			return !isClosure
		})
	}
}

// resultPointers names a function's results where they have no names, and returns a list of pointers to them.
func (r *fileRewriter) resultPointers(f *ast.FuncDecl) string {
	var pointers []string
	for _, group := range f.Type.Results.List {
		if len(group.Names) == 0 {
			r.insert(group.Pos(), "labwatch%d ", len(pointers))
			pointers = append(pointers, fmt.Sprint("&labwatch", len(pointers)))
		}
		for _, ident := range group.Names {
			name := ident.Name
			if name == "_" {
				name = fmt.Sprint("labwatch", len(pointers))
				r.replace(ident.Pos(), ident.End(), "%s", name)
			}
			pointers = append(pointers, "&"+name)
		}
	}
	return strings.Join(pointers, ", ")
}

// writtenBy returns the watched fields that a statement assigns, passes by address, copies into, deletes from or stores atomically.
func (r *fileRewriter) writtenBy(s ast.Stmt) (written []ast.Expr) {
	var targets []ast.Expr
	switch s := s.(type) {
	case *ast.AssignStmt:
		targets = s.Lhs
	case *ast.IncDecStmt:
		targets = []ast.Expr{s.X}
	case *ast.ExprStmt:
		call, ok := s.X.(*ast.CallExpr)
		if !ok || len(call.Args) == 0 {
			break
		}
		if address, ok := call.Args[0].(*ast.UnaryExpr); ok && address.Op == token.AND && !strings.Contains(types.ExprString(call.Fun), "panic") {
			targets = []ast.Expr{address.X}
		} else if name := types.ExprString(call.Fun); name == "copy" || name == "delete" || name == "clear" {
			targets = call.Args[:1]
		} else if method, ok := call.Fun.(*ast.SelectorExpr); ok && r.info.TypeOf(method.X) != nil {
			if pkg, _ := typeName(r.info.TypeOf(method.X)); pkg == "atomic" {
				targets = []ast.Expr{method.X}
			}
		}
	}
	for _, target := range targets {
		if field := r.watchedPart(target); field != nil && !hasCall(field) {
			written = append(written, field)
		}
	}
	return written
}

// watchedPart returns the watched field that expr is or lies in, such as rf.log for rf.log[i].Term.
func (r *fileRewriter) watchedPart(expr ast.Expr) ast.Expr {
	switch e := expr.(type) {
	case *ast.SelectorExpr:
		if r.watched[r.info.Uses[e.Sel]] {
			return e
		} else if _, ok := e.X.(*ast.IndexExpr); ok {
			return r.watchedPart(e.X)
		}
	case *ast.IndexExpr:
		return r.watchedPart(e.X)
	case *ast.SliceExpr:
		return r.watchedPart(e.X)
	case *ast.ParenExpr:
		return r.watchedPart(e.X)
	case *ast.StarExpr:
		// A method of the log's own type writes through its receiver: *l = append(*l, entry).
		if name, ok := e.X.(*ast.Ident); ok && r.info.TypeOf(e) != nil {
			for field := range r.watched {
				if _, isBasic := field.Type().(*types.Basic); !isBasic && types.Identical(deref(field.Type()), r.info.TypeOf(e)) {
					return &ast.StarExpr{X: name}
				}
			}
		}
		return r.watchedPart(e.X)
	}
	return nil
}

func (r *fileRewriter) isApplyChannel(expr ast.Expr) bool {
	if t := r.info.TypeOf(expr); t != nil {
		if channel, ok := t.Underlying().(*types.Chan); ok {
			_, name := typeName(channel.Elem())
			return name == "ApplyMsg"
		}
	}
	return false
}

// hasCall reports whether evaluating expr a second time could have an effect.
func hasCall(expr ast.Expr) bool {
	return strings.ContainsAny(strings.TrimPrefix(types.ExprString(expr), "("), "(<{")
}

// statements returns the statements that node lists. Only there can a statement be added.
func statements(node ast.Node) []ast.Stmt {
	switch n := node.(type) {
	case *ast.BlockStmt:
		return n.List
	case *ast.CaseClause:
		return n.Body
	case *ast.CommClause:
		return n.Body
	}
	return nil
}
