package preview

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

func TestRemoveFieldRemovesAnEntryOfASet(t *testing.T) {
	got := removeField(map[string]any{"set": []any{"a", "b"}}, fieldpath.MakePathOrDie("set", value.NewValueInterface("b")))
	if diff := cmp.Diff(map[string]any{"set": []any{"a"}}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
