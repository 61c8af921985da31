package swapping

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// decodeLayers returns a model with the fields of all manifests.
func decodeLayers[T any](t *testing.T, manifests ...string) *T {
	t.Helper()
	model := new(T)
	for _, manifest := range manifests {
		if err := yaml.UnmarshalStrict([]byte(manifest), model); err != nil {
			t.Fatal(err)
		}
	}
	return model
}

const threeGroups = `
metadata: {name: m, namespace: team, annotations: {scheduling.volcano.sh/queue-name: research}}
spec: {replicas: 3, schedulerName: volcano, template: {roles: [{name: a, entryTemplate: {spec: {containers: [{name: vllm}]}}}]}}`

func TestUrgentAndFurtherUnitsOfAModelServing(t *testing.T) {
	// A Pod is GROUP.REPLICA, with "!" if it has a node, and "-" if it terminates there. In a result, "+" marks a Pod that does not exist.
	for _, tc := range []struct{ change, pods, urgent, further string }{
		{`{}`, "", "0.0+", "1.0+ 2.0+"},
		{`{}`, "0.0 1.0", "0.0", "1.0 2.0+"},
		{`{}`, "0.0 4.0!", "", "0.0 1.0+"},
		{`status: {conditions: [{type: Asleep, status: "True"}]}`, "1.0!", "", "1.0+ 2.0+"},
		{`status: {surgeReplicas: 1}`, "0.0! 1.0! 2.0", "3.0+", "2.0"},
		{`status: {standIns: [{group: m-3, position: 0, node: old}]}`, "0.0! 1.0!", "3.0+", "2.0+"},
		{`status: {standIns: [{group: m-3, position: 0, node: old}]}`, "0.0- 1.0!", "3.0+", "2.0+"},
		{`status: {standIns: [{group: m-0, position: 0, node: old}, {group: m-3, position: 0}]}`, "0.0 3.0- 1.0!", "0.0", "2.0+"},
		{`status: {standIns: [{group: m-3, position: 0}]}`, "0.0! 3.0- 1.0! 2.0!", "", ""},
		{`status: {standIns: [{group: m-3, position: 0, node: old}]}`, "0.0! 1.0! 2.0! 3.0-", "", ""},
		{`status: {recoveries: [{group: m-2}]}`, "0.0!", "2.0+", "1.0+"},
		{`status: {groups: [{name: m-1, replacement: {}}, {name: m-2, replacement: {scheduledReplicas: {a: 1}}}]}`, "0.0!", "2.0+", "1.0+"},
		{`{spec: {rolloutStrategy: {paused: true}}, status: {currentRevision: old}}`, "0.0! 1.0", "1.0", "2.0+"},
		{`spec: {replicas: 2, template: {roles: [{name: a, replicas: 2}]}}`, "0.0! 0.1! 1.0! 1.1", "1.1", ""},
		{`spec: {replicas: 1, template: {gangPolicy: {minRoleReplicas: {a: 1}}, roles: [{name: a, replicas: 3}]}}`, "0.0 0.1!", "", "0.0 0.2+"},
	} {
		ms := decodeLayers[workloadv1alpha1.ModelServing](t, threeGroups, tc.change)
		var pods []*corev1.Pod
		for p := range strings.FieldsSeq(tc.pods) {
			pod := children.Pod(ms, revision.TemplateOf(ms), "", children.PodID{Group: int(p[0] - '0'), Role: "a", Replica: int(p[2] - '0')})
			pod.Spec.NodeName = p[3:]
			if p[3:] == "-" {
				pod.DeletionTimestamp = &metav1.Time{}
			}
			pods = append(pods, pod)
		}
		describe := func(units [][]*corev1.Pod) string {
			var all []string
			for _, pod := range slices.Concat(units...) {
				group, _, replica, _, _ := names.ParsePod("m", pod.Name)
				all = append(all, fmt.Sprintf("%d.%d", group, replica))
				if !slices.Contains(pods, pod) {
					all[len(all)-1] += "+"
				}
			}
			return strings.Join(all, " ")
		}
		w := OfModelServing(ms, pods, nil)
		if urgent, further := describe(w.Urgent), describe(w.Additional); urgent != tc.urgent || further != tc.further {
			t.Errorf("%+v: got the urgent Pods %q and the further Pods %q", tc, urgent, further)
		}
		if pod := w.FirstReplica[0]; pod.Namespace != "team" || pod.Spec.SchedulerName != "volcano" || pod.Annotations[names.AnnotationQueue] != "research" {
			t.Errorf("a new Pod does not show its limits: %v", pod)
		}
	}
}

func TestUrgentAndFurtherUnitsOfAVLLMService(t *testing.T) {
	pods := []*corev1.Pod{{Spec: corev1.PodSpec{NodeName: "a"}}, {}}
	for status, want := range map[string][2]int{
		`{}`:                          {0, 3},
		`{turn: {urgentReplicas: 2}}`: {1, 2},
		`{turn: {urgentReplicas: 5}}`: {4, 0},
		`{conditions: [{type: Asleep, status: "True"}]}`: {0, 3},
	} {
		w := OfVLLMService(decodeLayers[aiinfrav1alpha1.VLLMService](t, `spec: {replicas: 4}`, "status: "+status), pods, nil)
		hasPendingPod := slices.Concat(w.Urgent, w.Additional)[0][0] == pods[1]
		if got := [2]int{len(w.Urgent), len(w.Additional)}; got != want || hasPendingPod == w.HasScaledToZero {
			t.Errorf("%s: got %v urgent and further units, want %v; the first is the Pending Pod: %t", status, got, want, hasPendingPod)
		}
	}
}

func TestTemplateChangesWithEditsAndNotWithScaling(t *testing.T) {
	templates := func(change string) (string, string) {
		return OfModelServing(decodeLayers[workloadv1alpha1.ModelServing](t, threeGroups, change), nil, nil).Template,
			OfVLLMService(decodeLayers[aiinfrav1alpha1.VLLMService](t, change), nil, nil).Template
	}
	servingBefore, serviceBefore := templates(`{}`)
	for change, isEdit := range map[string]bool{`spec: {replicas: 7}`: false, `spec: {schedulerName: other}`: true, `spec: {weights: {model: a/b}}`: true} {
		if serving, service := templates(change); (serving != servingBefore) != isEdit || (service != serviceBefore) != isEdit {
			t.Errorf("%s: the templates %s and %s become %s and %s", change, servingBefore, serviceBefore, serving, service)
		}
	}
}

func TestWorkloadHasTheReplicasOnWaking(t *testing.T) {
	for model, want := range map[string]int{
		`{spec: {replicas: 0}}`:                                                     0,
		`{metadata: {deletionTimestamp: "2026-01-01T00:00:00Z"}}`:                   0,
		`{spec: {weights: {model: a/b}}, status: {weights: [{model: a/b}]}}`:        0,
		`{spec: {weights: {model: a/b}}, status: {weights: [{commit: c}]}}`:         1,
		`{spec: {weights: {model: a/b}}, status: {weights: [{}, {commit: other}]}}`: 1,
	} {
		ms, v := &workloadv1alpha1.ModelServing{}, &aiinfrav1alpha1.VLLMService{}
		if err := errors.Join(yaml.UnmarshalStrict([]byte(model), ms), yaml.UnmarshalStrict([]byte(model), v)); err != nil {
			t.Fatal(err)
		}
		if got := []int{OfModelServing(ms, nil, nil).Replicas, OfVLLMService(v, nil, nil).Replicas}; !slices.Equal(got, []int{want, want}) {
			t.Errorf("both kinds of %s wake with %v replicas, want %d", model, got, want)
		}
	}
}

func TestReplicaHasTheRequiredPods(t *testing.T) {
	ms := &workloadv1alpha1.ModelServing{}
	if err := yaml.UnmarshalStrict([]byte(`
spec:
  replicas: 3
  plugins: [{name: vllm}]
  template:
    gangPolicy: {minRoleReplicas: {server: 2}}
    roles:
    - name: server
      replicas: 5
      workerReplicas: 1
      entryTemplate: {spec: {containers: [{name: vllm, image: vllm/vllm-openai, args: [Org/a], resources: {limits: {nvidia.com/gpu: 4}}}]}}`), ms); err != nil {
		t.Fatal(err)
	}
	classes := []schedulingv1.PriorityClass{{ObjectMeta: metav1.ObjectMeta{Name: "high"}, Value: 9}, {Value: 5, GlobalDefault: true}}
	w := OfModelServing(ms, nil, classes)
	if got, want := capacity.Need(w.FirstReplica), "4 Pods with 4 nvidia.com/gpu each"; got != want || w.Priority != 5 || w.Replicas != 3 {
		t.Errorf("got %d times %s with priority %d, want 3 times %s with 5", w.Replicas, got, w.Priority, want)
	}
	if got := priorityOf(&corev1.Pod{Spec: corev1.PodSpec{PriorityClassName: "high"}}, classes); got != 9 {
		t.Errorf("the class high has priority %d", got)
	}
}
