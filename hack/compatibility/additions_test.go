package compatibility

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"
)

func TestAdditionsMustBeListedExactly(t *testing.T) {
	added := []string{"plan.A: added", "plan.B: added"}
	for list, want := range map[string]string{
		"- {names: [plan.A, plan.B], reason: needed}":         "",
		"- {names: [plan.A], reason: needed}":                 `"plan.B" is new`,
		"# no entries":                                        `"plan.A" is new`,
		"- {names: [plan.A, plan.B, plan.C], reason: needed}": `"plan.C", which is gone`,
		"- {names: [plan.A, plan.B]}":                         "no reason",
	} {
		got := ""
		if err := checkAdditions(added, []byte(list)); err != nil {
			got = err.Error()
		}
		if (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", list, got, want)
		}
	}
}

func TestAdditionsIncludeTheContentsOfANewPackage(t *testing.T) {
	const code = `package p
		type Base struct{ Field, private int }
		type inner struct{ Promoted int }
		type T struct{ Base; inner }
		func (*T) Method() {}`
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "p.go", code, 0)
	if err != nil {
		t.Fatal(err)
	}
	p, err := new(types.Config).Check(module+"/p", files, []*ast.File{file}, nil)
	if err != nil {
		t.Fatal(err)
	}
	nothing, err := encodeGoAPI(nil)
	if err != nil {
		t.Fatal(err)
	}
	want := []string{
		"p.Base.Field: added", "p.Base: added",
		"p.T.Base: added", "p.T.Method: added", "p.T.Promoted: added", "p.T: added",
		"package p: added",
	}
	if got, err := goAdditions(nothing, []*types.Package{p}); err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}
