package cluster

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestNamespace(t *testing.T) {
	dir := t.TempDir()
	for name, content := range map[string]string{"pod": "team-a\n", "empty": "\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	got := []string{}
	for _, name := range []string{"pod", "empty", "missing"} {
		got = append(got, namespaceIn(filepath.Join(dir, name)))
	}
	if diff := cmp.Diff("team-a gangway-system gangway-system", strings.Join(got, " ")); diff != "" {
		t.Errorf("namespaces (-want +got):\n%s", diff)
	}
}
