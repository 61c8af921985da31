package mutating_test

import (
	"encoding/json"
	"errors"
	"testing"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/validation"

	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/pod/ganginjection"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/webhooks/mutating"
)

func TestGatedPodBecomesThePlannedPod(t *testing.T) {
	for name, tc := range map[string]struct {
		ofRevision, current string
		gateDropped         bool
		podGroup            string
	}{
		"gang":                                 {"volcano", "volcano", false, ""},
		"older revision with a gang":           {"volcano", "other", false, ""},
		"older revision without a gang":        {"default-scheduler", "volcano", false, ""},
		"another webhook has dropped the gate": {"volcano", "volcano", true, ""},
		"a PodGroup of Kubernetes":             {"default-scheduler", "default-scheduler", false, "sample-0-main-0"},
	} {
		t.Run(name, func(t *testing.T) {
			ms := MakeModelServing("sample").Role(MakeRole("main").Obj()).Obj()
			ms.Spec.SchedulerName = tc.ofRevision
			planned := children.Pod(ms, revision.TemplateOf(ms), "abc", children.PodID{Role: "main"})
			ms.Spec.SchedulerName = tc.current
			marks := 1
			if tc.podGroup != "" {
				kubernetes.API.Join(planned, tc.podGroup)
				marks++
			}

			pod := ganginjection.Gate(planned)
			if pod.Spec.SchedulerName != "" || pod.Spec.SchedulingGroup != nil || len(pod.Spec.SchedulingGates) != 1 || len(pod.Annotations) != marks {
				t.Fatalf("want only the gate and its annotation, got %v", pod)
			}
			if len(validation.ValidateAnnotations(pod.Annotations, nil)) < marks {
				t.Error("the Pod could be stored without the webhook")
			}
			pod.Spec.SchedulerName = corev1.DefaultSchedulerName // as the API server does
			if tc.gateDropped {
				pod.Spec.SchedulingGates = nil
			}
			in, invalid := mutating.ForPod(pod, ms)
			if invalid != nil {
				t.Fatal(invalid)
			}
			patched := afterPatch(t, pod, in)
			in.Apply(pod)
			if diff := cmp.Diff([]*corev1.Pod{planned, planned}, []*corev1.Pod{patched, pod}, cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("after Patch and after Apply (-want +got):\n%s", diff)
			}
		})
	}
}

func afterPatch(t *testing.T, pod *corev1.Pod, in mutating.Injection) *corev1.Pod {
	t.Helper()
	document, podErr := json.Marshal(pod)
	operations, operationsErr := json.Marshal(in.Patch(pod))
	patch, decodeErr := jsonpatch.DecodePatch(operations)
	document, applyErr := patch.Apply(document)
	patched := &corev1.Pod{}
	if err := errors.Join(podErr, operationsErr, decodeErr, applyErr, json.Unmarshal(document, patched)); err != nil {
		t.Fatal(err)
	}
	return patched
}

// A template can name Volcano while its ModelServing has no scheduler, and therefore no PodGroups.
func TestPodThatTheWebhookWouldChangeIsNotGated(t *testing.T) {
	for _, scheduler := range []string{"", "volcano"} {
		if gated := ganginjection.Gate(member(func(p *corev1.Pod) { p.Spec.SchedulerName = scheduler })); gated != nil {
			t.Errorf("scheduler %q without annotations: got %v", scheduler, gated)
		}
	}
}
