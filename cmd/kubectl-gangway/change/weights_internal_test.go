package change

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/revision"
)

func TestHistoryAndRollBackOfWeights(t *testing.T) {
	for _, tc := range []struct {
		was, is, change string
		restored        map[string]any
	}{
		{"x", "y", "weights.model org/x -> org/y", map[string]any{"model": "org/x", "revision": "main", "claimName": "models", "secretName": "token"}},
		{"x", "none", "weights org/x removed", map[string]any{"model": "org/x", "revision": "main", "claimName": "models"}},
		{"x@node", "x", "weights.claimName none -> models; weights.hostPath /mnt/models -> none", map[string]any{"model": "org/x", "revision": "main", "hostPath": "/mnt/models"}},
		{"x@pod", "x@pod", "weights.secretName none -> token", map[string]any{"model": "org/x", "revision": "main"}},
		{"none", "y", "weights org/y added", nil},
	} {
		t.Run(tc.change, func(t *testing.T) {
			old, now := gangwaytesting.ParseSpec("m", "roles=a:1:0 weights="+tc.was), gangwaytesting.ParseSpec("m", "roles=a:1:0 weights="+tc.is)
			if now.Spec.Weights != nil {
				now.Spec.Weights.SecretName = "token"
			}
			if got := describeChanges(revision.TemplateOf(old), revision.TemplateOf(now)); !slices.Equal(got, strings.Split(tc.change, "; ")) {
				t.Errorf("the changes are %q", got)
			}
			target, _, _, err := revision.Resolve(old, nil)
			if err != nil {
				t.Fatal(err)
			}
			shown, err := manifest(target)
			if model, _, _ := unstructured.NestedFieldNoCopy(shown, "spec", "weights", "model"); err != nil || model != tc.restored["model"] {
				t.Errorf("diff shows %v, error %v", shown, err)
			}
			obj := toUnstructured(t, now)
			if _, err := rollBack(now, obj, target); err != nil {
				t.Fatal(err)
			}
			got, _, _ := unstructured.NestedMap(obj.Object, "spec", "weights")
			if diff := cmp.Diff(tc.restored, got); diff != "" {
				t.Errorf("spec.weights (-want +got):\n%s", diff)
			}
		})
	}
}
