package explain

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// constants returns the values of the string constants of a package whose names start with a prefix.
func constants(t *testing.T, dir, prefix string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no files in %s (%v)", dir, err)
	}
	var values []string
	for _, name := range files {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			spec, ok := n.(*ast.ValueSpec)
			if !ok || !strings.HasPrefix(spec.Names[0].Name, prefix) || len(spec.Values) == 0 {
				return true
			}
			if literal, ok := spec.Values[0].(*ast.BasicLit); ok && literal.Kind == token.STRING {
				value, err := strconv.Unquote(literal.Value)
				if err != nil {
					t.Fatal(err)
				}
				values = append(values, value)
			}
			return true
		})
	}
	return values
}

func expectKeys(t *testing.T, table string, want, got []string) {
	t.Helper()
	slices.Sort(want)
	slices.Sort(got)
	if diff := cmp.Diff(slices.Compact(want), got); diff != "" {
		t.Errorf("%s in words.go must explain all reasons and no others (-planner +table):\n%s", table, diff)
	}
}

func TestAllReasonsOfThePlannersHaveWords(t *testing.T) {
	writes := append(constants(t, "../action", "Reason"), constants(t, "../internal/arbiter", "Reason")...)
	for _, dir := range []string{"../internal/write", "../route", "../vllm"} {
		writes = append(writes, constants(t, dir, "reason")...)
	}
	writes = append(writes, constants(t, "../internal/weights", "reasonAction")...)
	writes = append(writes, constants(t, "../internal/write", "Reason")...)
	writes = append(writes, constants(t, "../internal/facts", "Reason")...)
	writes = append(writes, constants(t, "../../internal/modelinfo", "RemovalReason")...)
	expectKeys(t, "writeReasons", writes, slices.Collect(maps.Keys(writeReasons)))

	var waits []string
	for reason := range waitWords {
		waits = append(waits, string(reason))
	}
	expectKeys(t, "waitWords", append(constants(t, "../action", "Wait"), constants(t, "../internal/arbiter", "Wait")...), waits)

	var documented []string
	for _, row := range gangwaytesting.MarkdownTable(t, "docs/status.md", "## Reasons") {
		for reason := range strings.SplitSeq(row[0], ",") {
			documented = append(documented, strings.Trim(strings.TrimSpace(reason), "`"))
		}
	}
	expectKeys(t, "problems", documented, slices.Collect(maps.Keys(problems)))
}
