package controllers_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestConditionsReasonsAndEventsAreDocumented(t *testing.T) {
	t.Parallel()
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	for source, pages := range map[string][]string{
		"api/workload/v1alpha1/modelserving_conditions.go":      {"status.md", "routing.md"},
		"api/gangway/v1alpha1/rolescalingadapter_conditions.go": {"autoscaling.md"},
		"api/gangway/v1alpha1/modelautoscaler_conditions.go":    {"autoscaling.md"},
	} {
		text := ""
		for _, page := range pages {
			b, err := os.ReadFile(filepath.Join(root, "docs", page))
			if err != nil {
				t.Fatal(err)
			}
			text += string(b)
		}
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(root, source), nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		found := 0
		ast.Inspect(file, func(n ast.Node) bool {
			spec, ok := n.(*ast.ValueSpec)
			if !ok {
				return true
			}
			for i, value := range spec.Values {
				word, err := strconv.Unquote(value.(*ast.BasicLit).Value)
				if err != nil {
					t.Fatal(err)
				}
				found++
				if !strings.Contains(text, "`"+word+"`") {
					t.Errorf("%s (%s) is not in docs/%s", word, spec.Names[i], strings.Join(pages, " or docs/"))
				}
			}
			return true
		})
		if found < 7 {
			t.Errorf("only %d constants were found in %s", found, source)
		}
	}
}
