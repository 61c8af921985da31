package compatibility

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

// release is a small checkout that has each surface.
var release = map[string]string{
	"go.mod":                            "module " + module + "\ngo 1.27\n",
	"Makefile":                          "demo: lint\nlint:\n",
	"README.md":                         "Run make demo.",
	"docs/guide/quick-start.md":         "make e2e-kind",
	"docs/testing.md":                   "make lint",
	"hack/make/tests.mk":                "e2e-kind:\n",
	"config/crd/bases/models.yaml":      example,
	"config/webhook/manifests.yaml":     "  path: /validate\n",
	"docs/metrics.md":                   "| `writes_total` | counter | `verb`, `fault` | Writes. |\n",
	"docs/gateway.md":                   "| `serviceType` | a | b | | d |\n",
	"charts/gangway/values.schema.json": `{"properties": {"pods": {"type": "integer", "minimum": 1}, "mode": {"enum": ["auto", "own"]}}}`,
	"gateway/config/config.go":          "package config\ntype Config struct{ Delay int `json:\"settle\"` }",
	"plan/plan.go":                      "package plan\nfunc Compute() {}",
	"api/v1/types.go":                   "package v1\ntype Model struct{ Name string }\nfunc (*Model) Copy() {}\nconst Ready = \"Ready\"",
	"cmd/kubectl-gangway/cli/cli.go":    "package cli\nfunc Encode(_, _, _ any) {}",
	"cmd/kubectl-gangway/main.go": `package main
import ("os"; "` + module + `/cmd/kubectl-gangway/cli")
type row struct{ Age int; Parts []row }
func main() {
	cli.Encode(nil, nil, map[string]any{"rows": []row{}})
	switch os.Args[1] {
	case "--help":
		os.Stdout.WriteString("Available Commands:\n  undo   Undo\n")
	case "plan":
		os.Exit(2)
	default:
		os.Stdout.WriteString("  -o, --output string   One of: (wide, yaml). (default wide)\n")
	}
}`,
}

func TestChecksReportOnlyBreaks(t *testing.T) {
	record := t.TempDir()
	if err := Record(string(changed(t, "", "")), record); err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct{ check, old, new, want string }{
		{"go-api", "Model", "Server", "type api/v1.Model struct"},
		{"go-api", "Name string }", "Name []byte }", "field api/v1.Model.Name string"},
		{"go-api", "Copy()", "Copy(int)", "Copy()"},
		{"go-api", `"Ready"`, `"Available"`, `Ready untyped string = "Ready"`},
		{"go-api", "Name string }", "Name, Host string }", ""},
		{"go-api", "Compute()", "Decide()", ""},
		{"commands", "  undo ", "  revert ", "undo --output"},
		{"commands", "-o, ", "    ", "-o is --output"},
		{"commands", "wide, yaml", "wide", "--output=yaml"},
		{"commands", "default wide", "default yaml", "default wide"},
		{"commands", "wide, yaml", "name, wide, yaml", ""},
		{"exit-codes", "Exit(2)", "Exit(3)", "exits with 2"},
		{"plugin-json", "Age int", "Age string", "rows[].Age: int"},
		{"plugin-json", `"rows"`, `"items"`, "rows[].Parts"},
		{"plugin-json", "Age int", "Age, Pods int", ""},
		{"configuration", "settle", "wait", "file.settle"},
		{"configuration", "serviceType", "service", "parameters.serviceType"},
		{"chart-values", `"pods"`, `"replicas"`, "values.pods"},
		{"chart-values", `"minimum": 1`, `"minimum": 2`, "from 1"},
		{"chart-values", `, "own"`, "", "own"},
		{"chart-values", `"own"`, `"own", "other"`, ""},
		{"metrics", "counter", "gauge", "writes_total is a counter"},
		{"metrics", "`fault`", "`error`", "label fault"},
		{"metrics", "`fault`", "`fault`, `kind`", ""},
		{"make-targets", "demo:", "show:", "demo"},
		{"make-targets", "e2e-kind:", "e2e-docker:", "e2e-kind"},
		{"make-targets", "lint:", "vet:", ""},
		{"make-targets", "Run make demo.", "Run the demo.", ""},
		{"webhook-paths", "/validate", "/check", "/validate"},
	} {
		t.Run(tt.check+"/"+tt.old, func(t *testing.T) {
			t.Parallel()
			current, err := surfaces[tt.check](changed(t, tt.old, tt.new))
			if err != nil {
				t.Fatal(err)
			}
			changes := missing(read(t, filepath.Join(record, tt.check+".txt")), current)
			if got := strings.Join(changes, "\n"); (tt.want == "") != (got == "") || !strings.Contains(got, tt.want) {
				t.Errorf("with %q: want changes that contain %q, got %q", tt.new, tt.want, got)
			}
		})
	}
}

// changed returns a copy of the release in whose files and their names a text is replaced.
func changed(t *testing.T, from, to string) source {
	t.Helper()
	dir, files, found := t.TempDir(), fstest.MapFS{}, false
	for name, text := range release {
		found = found || strings.Contains(name+text, from)
		files[strings.ReplaceAll(name, from, to)] = &fstest.MapFile{Data: []byte(strings.ReplaceAll(text, from, to))}
	}
	if !found {
		t.Fatalf("the release does not contain %q", from)
	}
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return source(dir)
}
