package facts

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// A Pod that has lost its revision label is replaced unless its content matches the revision.
func TestPodsWithWeightsOfEveryReleaseMatchTheirRevision(t *testing.T) {
	for _, file := range []string{"models-with-weights.yaml", "models-with-places-and-ranks.yaml", "models-of-serve.yaml"} {
		gangwaytesting.ForEachRelease(t, file, func(t *testing.T, recorded []byte) {
			objects, compared := gangwaytesting.RecordedObjects(t, recorded), 0
			revisions := decodeAll[appsv1.ControllerRevision](t, objects, "ControllerRevision")
			for _, pod := range decodeAll[corev1.Pod](t, objects, "Pod") {
				stored := revisions[names.RevisionName(pod.Labels[names.LabelModelServing], pod.Labels[names.LabelRevision])]
				if stored == nil {
					continue // It belongs to a Job or a Deployment.
				}
				template, err := revision.Decode(stored)
				if err != nil {
					t.Fatal(err)
				}
				if template.Weights == nil {
					continue
				}
				compared++
				r, p := &state.Replica{Role: pod.Labels[names.LabelRole]}, &state.Pod{Pod: pod, Index: int(pod.Name[len(pod.Name)-1] - '0')}
				if matchPod(r, p, &state.Revision{Template: template}) == 0 {
					t.Errorf("Pod %q of %s does not match its revision", pod.Name, file)
				}
				template.Commit = "other"
				if len(pod.Spec.Volumes) > 1 && matchPod(r, p, &state.Revision{Template: template}) > 0 {
					t.Errorf("Pod %q of %s matches a revision with other weights", pod.Name, file)
				}
			}
			if compared == 0 {
				t.Errorf("%s has no Pod with weights", file)
			}
		})
	}
}

func decodeAll[T any](t *testing.T, objects []*unstructured.Unstructured, kind string) map[string]*T {
	t.Helper()
	all := map[string]*T{}
	for _, o := range objects {
		if o.GetKind() != kind {
			continue
		}
		all[o.GetName()] = new(T)
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, all[o.GetName()]); err != nil {
			t.Fatal(err)
		}
	}
	return all
}
