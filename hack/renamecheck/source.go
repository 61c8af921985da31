package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/build/constraint"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// contents holds the items of one revision.
type contents struct {
	module             string
	literals, testData []item
	declarations       []declaration
}

// declaration is a top-level declaration, or a directive that is not part of one.
type declaration struct {
	position, description string
	words                 []word
	// untaggedFields lists the struct fields that have no tag although a sibling has a json or yaml tag.
	untaggedFields []string
}

// word is a token in the form in which it is compared.
type word struct {
	kind token.Token
	text string
}

func (d declaration) key(movedLiterals map[string]bool) string {
	var key strings.Builder
	for _, w := range d.words {
		if w.kind == token.STRING && movedLiterals[w.text] {
			w.text = "a moved path"
		}
		key.WriteString(w.kind.String() + " " + w.text + "\x00")
	}
	return key.String()
}

var (
	directive     = regexp.MustCompile(`^//(go:|\s*\+[a-zA-Z])`)
	majorVersion  = regexp.MustCompile(`/v([2-9]|[1-9]\d+)$|\.v\d+$`)
	serializedTag = regexp.MustCompile(`\b(json|yaml):`)
)

// goFile is a file whose items are being collected.
type goFile struct {
	*contents
	source    []byte
	positions *token.File
	// imports maps package qualifiers to import paths.
	imports map[string]string
	// constraint is the //go:build line. It counts as part of each declaration, so that a file that has one can be split.
	constraint string
	// attached holds the positions of the directives that are part of a declaration.
	attached map[token.Pos]bool
}

func (c *contents) addGoFile(name string, source []byte) error {
	files := token.NewFileSet()
	syntax, err := parser.ParseFile(files, name, source, parser.ParseComments)
	if err != nil {
		return err
	}
	f := &goFile{contents: c, source: source, positions: files.File(syntax.Pos()), imports: map[string]string{}, attached: map[token.Pos]bool{}}
	for _, spec := range syntax.Imports {
		importPath := unquote(spec.Path.Value)
		if spec.Name != nil {
			f.imports[spec.Name.Name] = importPath
		} else {
			f.imports[path.Base(majorVersion.ReplaceAllString(importPath, ""))] = importPath
		}
	}
	var directives []*ast.Comment
	for _, group := range syntax.Comments {
		for _, comment := range group.List {
			if constraint.IsGoBuild(comment.Text) {
				f.constraint = comment.Text
			} else if directive.MatchString(comment.Text) {
				directives = append(directives, comment)
			}
		}
	}
	for _, decl := range syntax.Decls {
		switch decl := decl.(type) {
		case *ast.FuncDecl:
			f.add(token.FUNC, decl.Name, decl.Doc, decl)
		case *ast.GenDecl:
			f.addGroup(decl)
		}
	}
	for _, comment := range directives {
		if !f.attached[comment.Pos()] {
			c.declarations = append(c.declarations, declaration{
				position: f.position(comment.Pos()), description: comment.Text, words: []word{{token.COMMENT, comment.Text}},
			})
		}
	}
	return nil
}

// addGroup adds each member of a group separately, so that the group can be split. Constants whose values depend on their
// order stay together.
func (f *goFile) addGroup(group *ast.GenDecl) {
	if group.Tok == token.CONST && dependsOnOrder(group) {
		f.add(group.Tok, group.Specs[0].(*ast.ValueSpec).Names[0], group.Doc, group)
		return
	}
	var doc *ast.CommentGroup
	if !group.Lparen.IsValid() {
		doc = group.Doc
	}
	for _, spec := range group.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			f.add(group.Tok, spec.Name, cmp.Or(spec.Doc, doc), spec)
		case *ast.ValueSpec:
			f.add(group.Tok, spec.Names[0], cmp.Or(spec.Doc, doc), spec)
		}
	}
}

func dependsOnOrder(constants *ast.GenDecl) bool {
	for node := range ast.Preorder(constants) {
		if spec, ok := node.(*ast.ValueSpec); ok && len(spec.Values) == 0 {
			return true
		}
		if name, ok := node.(*ast.Ident); ok && name.Name == "iota" {
			return true
		}
	}
	return false
}

// add records a declaration and its string literals.
func (f *goFile) add(kind token.Token, name *ast.Ident, doc *ast.CommentGroup, node ast.Node) {
	d := declaration{
		position: f.position(node.Pos()), description: kind.String() + " " + name.Name,
		words: []word{{kind, f.constraint}}, untaggedFields: untaggedFields(node),
	}
	addComment := func(pos token.Pos, text string) {
		if directive.MatchString(text) {
			f.attached[pos] = true
			d.words = append(d.words, word{token.COMMENT, text})
		}
	}
	if doc != nil {
		for _, comment := range doc.List {
			addComment(comment.Pos(), comment.Text)
		}
	}
	names := f.replacementNames(node)
	source := f.source[f.positions.Offset(node.Pos()):f.positions.Offset(node.End())]
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", int(node.Pos()), len(source)), source, nil, scanner.ScanComments)
	for pos, kind, text := s.Scan(); kind != token.EOF; pos, kind, text = s.Scan() {
		switch kind {
		case token.COMMENT:
			addComment(pos, text)
			continue
		case token.IDENT:
			if text = names[pos]; text == "" {
				s.Scan() // The dot after a package qualifier is dropped with it.
				continue
			}
		case token.STRING:
			text = unquote(text)
			f.literals = append(f.literals, item{key: text, position: f.position(pos), description: fmt.Sprintf("string %.200q", text)})
		case token.SEMICOLON:
			text = ""
		case token.RBRACE, token.RPAREN, token.RBRACK:
			// A separator before a closing bracket only shows where the line ends.
			if last := len(d.words) - 1; d.words[last].kind == token.COMMA || d.words[last].kind == token.SEMICOLON {
				d.words = d.words[:last]
			}
		}
		d.words = append(d.words, word{kind, text})
	}
	f.declarations = append(f.declarations, d)
}

// erased replaces a name that a rename may change.
const erased = "name"

// replacementNames returns the text that is compared in place of each identifier of a declaration. Predeclared names are
// kept, because a rename cannot change them. Local names are numbered, which reveals a rename that makes one variable
// shadow another.
//
//nolint:staticcheck // ast.Object is deprecated, but it resolves local names without type-checking both revisions.
func (f *goFile) replacementNames(declaration ast.Node) map[token.Pos]string {
	names, locals := map[token.Pos]string{}, map[*ast.Object]string{}
	for node := range ast.Preorder(declaration) {
		f.replaceMemberNames(node, names)
		id, isName := node.(*ast.Ident)
		if _, isReplaced := names[node.Pos()]; !isName || isReplaced {
			continue
		}
		switch {
		case id.Obj == nil && types.Universe.Lookup(id.Name) != nil:
			names[id.Pos()] = id.Name
		case id.Obj != nil && declaration.Pos() <= id.Obj.Pos() && id.Obj.Pos() < declaration.End():
			locals[id.Obj] = cmp.Or(locals[id.Obj], strconv.Itoa(len(locals)))
			names[id.Pos()] = locals[id.Obj]
		default:
			names[id.Pos()] = erased
		}
	}
	return names
}

// replaceMemberNames handles fields, methods and qualified names, which can be spelled like a local or predeclared name.
// A package qualifier gets an empty text. Names from other modules are kept, because a rename cannot change them.
//
//nolint:staticcheck // See replacementNames.
func (f *goFile) replaceMemberNames(node ast.Node, names map[token.Pos]string) {
	switch node := node.(type) {
	case *ast.FuncDecl:
		names[node.Name.Pos()] = erased
	case *ast.KeyValueExpr:
		// The parser cannot tell a field from a variable here.
		if key, ok := node.Key.(*ast.Ident); ok && key.Name != "true" && key.Name != "false" {
			names[key.Pos()] = erased
		}
	case *ast.SelectorExpr:
		names[node.Sel.Pos()] = erased
		if qualifier, ok := node.X.(*ast.Ident); ok && qualifier.Obj == nil && f.imports[qualifier.Name] != "" {
			names[qualifier.Pos()] = ""
			if importPath := f.imports[qualifier.Name]; !strings.HasPrefix(importPath+"/", f.module+"/") {
				names[node.Sel.Pos()] = importPath + "." + node.Sel.Name
			}
		}
	}
}

func untaggedFields(declaration ast.Node) (names []string) {
	isSerialized := func(field *ast.Field) bool { return field.Tag != nil && serializedTag.MatchString(field.Tag.Value) }
	for node := range ast.Preorder(declaration) {
		s, ok := node.(*ast.StructType)
		if !ok || !slices.ContainsFunc(s.Fields.List, isSerialized) {
			continue
		}
		for _, field := range slices.DeleteFunc(slices.Clone(s.Fields.List), isSerialized) {
			for _, name := range field.Names {
				names = append(names, name.Name)
			}
		}
	}
	return names
}

func (f *goFile) position(pos token.Pos) string {
	return f.positions.Name() + ":" + strconv.Itoa(f.positions.Line(pos))
}

func unquote(literal string) string {
	value, _ := strconv.Unquote(literal) // The parser has already accepted the literal.
	return value
}
