package main

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const limitFunc = `
// Limit returns the limit.
func Limit(size, most int) int {
	start()
	defer stop()
	if strings.HasPrefix(first, "a") == true {
		return size + 1
	}
	return min(size, most)
}
`

var original = map[string]string{
	"go.mod": "module example.com/m\n",
	"app/app.go": `//go:build linux

package app

import (
	"strings"

	"example.com/m/links/gate"
)

// +kubebuilder:rbac:verbs=get

//go:embed page.html
var page string

var (
	first  = "one"
	second = "two"
)

const (
	low = iota
	high
)

type Spec struct {
	// +kubebuilder:validation:Minimum=1
	Size  int ` + "`json:\"size\"`" + `
	Queue string
}

func list() { run("go list ./links/... example.com/m/links/gate", "links/gate/gate.go", gate.Open) }

func shadow(gate Spec) Spec { return Spec{Size: gate.Size} }
` + limitFunc,
	"links/gate/gate.go":           "package gate\n\n// Open is long enough for Git to detect that this file was renamed.\nconst Open = 1\n",
	"links/gate/testdata/want.txt": "expected output\n",
	"app/page.golden":              "expected page\n",
}

func TestMovesAndRenamesPass(t *testing.T) {
	for name, tt := range map[string]struct {
		edits []string
		added map[string]string
	}{
		"no change":           {},
		"renamed identifiers": {edits: []string{"Limit", "bound", "most", "max", "Spec", "Options", "first", "primary"}},
		"rewritten comment":   {edits: []string{"returns the limit.", "is a\n// function.", "start()", "start() // It starts.\n"}},
		"formatting":          {edits: []string{"{ return Spec{Size: gate.Size} }", "{\nreturn Spec{\nSize: gate.Size,\n}\n}"}},
		"split group":         {edits: []string{"\tsecond = \"two\"\n)", ")\nvar second = `two`"}},
		"import alias":        {edits: []string{`"strings"`, `text "strings"`, "strings.", "text."}},
		"moved directory":     {edits: []string{"links", "middleware"}},
		"renamed package":     {edits: []string{"gate", "filter"}},
		"merged package": {
			edits: []string{`"example.com/m/links/gate"`, "", "gate.Open", "open", "const Open = 1", ""},
			added: map[string]string{"app/gate.go": "package app\nconst open = 1\n"},
		},
		"split file": {
			edits: []string{limitFunc, ""},
			added: map[string]string{"app/limit.go": "//go:build linux\n\npackage app\nimport \"strings\"\n" + limitFunc},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if r := checkEdits(t, tt.added, tt.edits...); len(r.differences)+len(r.warnings) > 0 {
				t.Errorf("got the differences %q and the warnings %q", r.differences, r.warnings)
			}
		})
	}
}

func TestOtherChangesFail(t *testing.T) {
	const limit = "only in NEW: func Limit"
	for _, tt := range []struct{ name, old, new, want string }{
		{"string", `"one"`, `"uno"`, `app/app.go:17: only in NEW: string "uno"`},
		{"struct tag", `json:"size"`, `json:"length"`, "length"},
		{"path that did not move", "./links/...", "./app/...", "./app/..."},
		{"operator", "size + 1", "size - 1", limit},
		{"number", "size + 1", "size + 2", limit},
		{"statement order", "start()\n\tdefer stop()", "defer stop()\n\tstart()", limit},
		{"predeclared constant", "true", "false", limit},
		{"built-in function", "min(", "max(", limit},
		{"function of another module", "HasPrefix", "HasSuffix", limit},
		{"other variable", "size + 1", "most + 1", limit},
		{"parameter that shadows a variable", "most", "first", limit},
		{"removed declaration", limitFunc, "", "only in OLD: func Limit"},
		{"constant that leaves its group", "\thigh\n)", ")\nconst high = iota", "const high"},
		{"directive", "page.html", "index.html", "var page"},
		{"build constraint", "linux", "darwin", limit},
		{"marker of a field", "Minimum=1", "Minimum=2", "type Spec"},
		{"marker outside a declaration", "verbs=get", "verbs=list", "verbs=list"},
		{"test data", "expected output", "other output", "links/gate/testdata/want.txt: only in NEW"},
		{"golden file", "expected page", "other page", "app/page.golden: only in NEW"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if got := strings.Join(checkEdits(t, nil, tt.old, tt.new).differences, "\n"); !strings.Contains(got, tt.want) {
				t.Errorf("want differences that contain %q, got %q", tt.want, got)
			}
		})
	}
}

func TestOtherTextNextToAMovedPathMustNotChange(t *testing.T) {
	if r := checkEdits(t, nil, "links", "middleware", "go list", "go vet"); len(r.differences) == 0 {
		t.Error("got no differences")
	}
}

func TestRenamedUntaggedFieldIsAWarning(t *testing.T) {
	r := checkEdits(t, nil, "Queue", "QueueName", "Size", "Length")
	if len(r.differences) > 0 || len(r.warnings) != 1 || !strings.Contains(r.warnings[0], "Queue is now QueueName") {
		t.Errorf("got the differences %q and the warnings %q", r.differences, r.warnings)
	}
}

func TestUnknownRevisionIsAnError(t *testing.T) {
	dir := t.TempDir()
	if _, err := check(dir, writeTree(t, dir, original), "missing"); err == nil {
		t.Error("got no error")
	}
}

// checkEdits compares the original files with a copy. The edits are pairs of old and new texts, and apply to both the
// paths and the contents.
func checkEdits(t *testing.T, added map[string]string, edits ...string) *report {
	t.Helper()
	edit, edited := strings.NewReplacer(edits...).Replace, map[string]string{}
	for name, text := range original {
		edited[edit(name)] = edit(text)
	}
	if len(edits) > 0 && maps.Equal(edited, original) {
		t.Fatalf("the edits %q change nothing", edits)
	}
	maps.Copy(edited, added)
	dir := t.TempDir()
	r, err := check(dir, writeTree(t, dir, original), writeTree(t, dir, edited))
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// writeTree stores files in the repository in dir, which it creates if necessary, and returns the hash of their tree.
func writeTree(t *testing.T, dir string, files map[string]string) string {
	t.Helper()
	run := func(args ...string) string {
		out, err := git(dir, "", args...)
		if err != nil {
			t.Fatal(err)
		}
		return strings.TrimSpace(string(out))
	}
	run("init")
	run("rm", "-rf", "--ignore-unmatch", ".")
	for name, text := range files {
		name = filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	run("add", ".")
	return run("write-tree")
}
