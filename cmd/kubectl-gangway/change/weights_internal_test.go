package change

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/revision"
)

func TestHistoryNamesEveryFieldOfTheWeights(t *testing.T) {
	for field := range reflect.TypeFor[workloadv1alpha1.WeightsSpec]().Fields() {
		if field.Name == "JobPod" {
			continue // Revisions do not store it.
		}
		changed := &workloadv1alpha1.WeightsSpec{}
		if value := reflect.ValueOf(changed).Elem().FieldByIndex(field.Index); value.Kind() == reflect.Slice {
			value.Set(reflect.MakeSlice(field.Type, 2, 2))
		} else {
			value.SetString("new")
		}
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		got := describeChanges(revision.Template{Weights: &workloadv1alpha1.WeightsSpec{}}, revision.Template{Weights: changed})
		if len(got) != 1 || !strings.HasPrefix(got[0], "weights."+name+" ") {
			t.Errorf("the changes for weights.%s are %q", name, got)
		}
	}
}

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
