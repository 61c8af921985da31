package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// A sideEffect is a statement in the header of an if or a switch.
type sideEffect struct {
	file string
	line int
	// statement is the first line of the statement's source.
	statement string
}

// foreignFolders hold downloads, results of builds and inputs of tests.
var foreignFolders = []string{"bin", "dist", "node_modules", "testdata", "vendor"}

// findBelow returns the side effects in a Go file, or in all Go files below a folder.
func findBelow(root string) ([]sideEffect, error) {
	var all []sideEffect
	root = filepath.Clean(root)
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			isForeign := strings.HasPrefix(entry.Name(), ".") || slices.Contains(foreignFolders, entry.Name())
			if isForeign && path != root {
				return filepath.SkipDir
			}
			return nil
		}
		if filepath.Ext(path) != ".go" {
			return nil
		}
		found, err := findInFile(path)
		all = append(all, found...)
		return err
	})
	return all, err
}

func findInFile(path string) ([]sideEffect, error) {
	source, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil || ast.IsGenerated(file) {
		return nil, err
	}
	var found []sideEffect
	for node := range ast.Preorder(file) {
		statement := headerStatement(node)
		if statement == nil || isAllowed(statement) {
			continue
		}
		start, end := files.Position(statement.Pos()), files.Position(statement.End())
		firstLine, _, _ := strings.Cut(string(source[start.Offset:end.Offset]), "\n")
		found = append(found, sideEffect{filepath.ToSlash(path), start.Line, strings.TrimSpace(firstLine)})
	}
	return found, nil
}

// headerStatement returns the statement before the semicolon of an if or a switch, or nil.
func headerStatement(node ast.Node) ast.Stmt {
	switch node := node.(type) {
	case *ast.IfStmt:
		return node.Init
	case *ast.SwitchStmt:
		return node.Init
	case *ast.TypeSwitchStmt:
		return node.Init
	}
	return nil
}

// isAllowed reports whether a statement declares variables, or assigns an error and nothing else.
func isAllowed(statement ast.Stmt) bool {
	assignment, ok := statement.(*ast.AssignStmt)
	if !ok {
		return false
	}
	if assignment.Tok == token.DEFINE {
		return true
	}
	assignsError := false
	for _, target := range assignment.Lhs {
		name := nameOf(target)
		// Without types, an error is known by its conventional name.
		if name == "err" || strings.HasSuffix(name, "Err") {
			assignsError = true
		} else if name != "_" {
			return false
		}
	}
	return assignsError
}

// nameOf returns the name of a variable or a field, and "" for other expressions.
func nameOf(target ast.Expr) string {
	switch target := target.(type) {
	case *ast.Ident:
		return target.Name
	case *ast.SelectorExpr:
		return target.Sel.Name
	}
	return ""
}
