package swapping

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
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

func TestUnscheduledUnitsOfAModelServing(t *testing.T) {
	const (
		starting = `status: {turn: {wanted: [{groups: "0", role: a, replicas: "0"}, {groups: "1-2", role: a, replicas: "0", additional: true}]}}`
		running  = `status: {turn: {wanted: [{groups: "0-1,4", role: a, replicas: "0"}]}}`
		pairs    = `status: {turn: {wanted: [{groups: "0", role: a, replicas: "0-1"}, {groups: "1", role: a, replicas: "0-1", additional: true}]}}`
		optional = `status: {turn: {wanted: [{groups: "0", role: a, replicas: "1"}, {groups: "0", role: a, replicas: "0,2", optional: true, additional: true}]}}`
	)
	// A Pod is GROUP.REPLICA, with "!" if it has a node, and "-" if it terminates there. In a result, "+" marks a Pod that does not
	// exist, and "," joins the Pods of a unit.
	for name, tc := range map[string]struct{ change, pods, urgent, additional string }{
		"no Pods yet":            {starting, "", "0.0+", "1.0+ 2.0+"},
		"Pending Pods":           {starting, "0.0 1.0", "0.0", "1.0 2.0+"},
		"all Pods have nodes":    {running, "0.0! 1.0! 4.0!", "", ""},
		"groups of two Pods":     {pairs, "0.0 1.1", "0.0,0.1+", "1.0+,1.1"},
		"optional role replicas": {optional, "0.0 0.1!", "", "0.0 0.2+"},
		"scaled to zero":         {`status: {conditions: [{type: Asleep, status: "True"}]}`, "1.0!", "", "1.0+ 2.0+"},

		"a Pod was just scheduled":           {starting, "0.0! 1.0! 2.0", "", "2.0"},
		"half of a group was just scheduled": {pairs, "0.0! 0.1! 1.0! 1.1", "1.1", ""},
		"a Pod was just deleted":             {running, "0.0! 1.0- 4.0!", "1.0+", ""},
		"a Pod has just ended":               {running, "0.0! 1.0!", "4.0+", ""},
		"a Pod was just created":             {running, "0.0! 1.0! 2.0 4.0!", "2.0", ""},
		"a replaced Pod terminates":          {running, "0.0! 1.0! 2.0- 4.0!", "", ""},
		"the spec was just scaled to 0":      {"spec: {replicas: 0}\n" + starting, "0.0", "", ""},
		"the role was just renamed":          {"spec: {template: {roles: [{name: b}]}}\n" + running, "0.0! 1.0", "1.0 4.0+", ""},
		"no status yet":                      {`{}`, "0.0! 1.0 2.0", "1.0 2.0", ""},
		"no status yet, and no active Pods":  {`{}`, "0.0-", "0.0+", "1.0+ 2.0+"},
	} {
		created := decodeLayers[workloadv1alpha1.ModelServing](t, threeGroups)
		ms := decodeLayers[workloadv1alpha1.ModelServing](t, threeGroups, tc.change)
		var pods []*corev1.Pod
		for p := range strings.FieldsSeq(tc.pods) {
			pod := children.Pod(created, revision.TemplateOf(created), "", children.PodID{Group: int(p[0] - '0'), Role: "a", Replica: int(p[2] - '0')})
			pod.Spec.NodeName = p[3:]
			if p[3:] == "-" {
				pod.DeletionTimestamp = &metav1.Time{}
			}
			pods = append(pods, pod)
		}
		describe := func(units [][]*corev1.Pod) string {
			var all []string
			for _, unit := range units {
				var ids []string
				for _, pod := range unit {
					group, _, replica, _, _ := names.ParsePod("m", pod.Name)
					ids = append(ids, fmt.Sprintf("%d.%d", group, replica))
					if !slices.Contains(pods, pod) {
						ids[len(ids)-1] += "+"
					}
				}
				all = append(all, strings.Join(ids, ","))
			}
			return strings.Join(all, " ")
		}
		w := OfModelServing(ms, pods, nil)
		if urgent, additional := describe(w.Urgent), describe(w.Additional); urgent != tc.urgent || additional != tc.additional {
			t.Errorf("%s: got the urgent Pods %q and the additional Pods %q, want %q and %q", name, urgent, additional, tc.urgent, tc.additional)
		}
		if pod := w.FirstReplica[0]; pod.Namespace != "team" || pod.Spec.SchedulerName != "volcano" || pod.Annotations[names.AnnotationQueue] != "research" {
			t.Errorf("a new Pod does not show its limits: %v", pod)
		}
	}
}

func TestMistypedReplicasAreBounded(t *testing.T) {
	ms := decodeLayers[workloadv1alpha1.ModelServing](t, threeGroups, `spec: {replicas: 2000000000}`)
	if w := OfModelServing(ms, nil, nil); len(w.Urgent) != 1 || len(w.Additional) != maxAdditional {
		t.Errorf("got %d urgent and %d additional units", len(w.Urgent), len(w.Additional))
	}
}

// A model that is scaled to zero has no status.turn, so its Workload is a prediction from the spec.
func TestColdStartMatchesThePlanner(t *testing.T) {
	const model = `
metadata: {name: m, namespace: team, uid: m}
spec:
  replicas: 3
  gatewayRef: {name: llm, scaleToZero: {idleSeconds: 600, yieldSeconds: 30}}
  template:
    roles:
    - {name: a, replicas: 3, workerReplicas: 1, entryTemplate: &pod {spec: {containers: [{name: vllm}]}}, workerTemplate: *pod}
    - {name: b, replicas: 2, entryTemplate: *pod}
    - {name: c, replicas: 0, entryTemplate: *pod}`
	namesOf := func(units ...[]*corev1.Pod) (all []string) {
		for _, unit := range units {
			var pods []string
			for _, pod := range unit {
				pods = append(pods, pod.Name)
			}
			all = append(all, strings.Join(slices.Sorted(slices.Values(pods)), ","))
		}
		return slices.Sorted(slices.Values(all))
	}
	for policy, size := range map[string]int{
		`null`:                                  8,
		`{minRoleReplicas: {a: 2, b: 2}}`:       6,
		`{minRoleReplicas: {a: 2}}`:             5,
		`{minRoleReplicas: {a: 9, b: 0}}`:       6,
		`{minRoleReplicas: {a: 0, b: 0, c: 1}}`: 3,
	} {
		ms := decodeLayers[workloadv1alpha1.ModelServing](t, model, "spec: {template: {gangPolicy: "+policy+"}}")
		ms.Status.Conditions = []metav1.Condition{{Type: workloadv1alpha1.ConditionAsleep, Status: metav1.ConditionTrue}}
		predicted := OfModelServing(ms, nil, nil)

		in := route.ForModelServing(ms)
		in.Installed, in.HTTPRoute = true, route.HTTPRoute(in)
		in.HTTPRoute.Status.Parents = []gatewayv1.RouteParentStatus{{
			ParentRef: in.HTTPRoute.Spec.ParentRefs[0], ControllerName: names.GatewayController,
			Conditions: []metav1.Condition{{Type: names.ConditionIdle, Status: metav1.ConditionFalse}, *swapstate.State{Withholds: true}.Condition()},
		}}
		p := plan.Compute(state.Snapshot{ModelServing: ms, Route: in}, time.Unix(1e9, 0))
		var created []*corev1.Pod
		for _, sequence := range p.Sequences {
			for _, a := range slices.Concat(sequence.Stages...) {
				if pod, isPod := a.Object.(*corev1.Pod); isPod {
					created = append(created, pod)
				}
			}
		}
		if got, want := namesOf(predicted.FirstReplica), namesOf(created); !slices.Equal(got, want) || len(created) != size {
			t.Errorf("%s: the first replica is %v, and the planner creates %v; want %d Pods", policy, got, want, size)
		}
		ms.Status = p.Status
		published := OfModelServing(ms, created, nil)
		if got, want := namesOf(predicted.Additional...), namesOf(published.Additional...); !slices.Equal(got, want) || len(p.Status.Turn.Wanted) == 0 {
			t.Errorf("%s: the additional units are %v, but the planner publishes %v", policy, got, want)
		}
		if got := namesOf(published.Urgent...); !slices.Equal(got, namesOf(created)) {
			t.Errorf("%s: the urgent units are %v, want the first replica", policy, got)
		}
	}
}

func TestUnscheduledUnitsOfAVLLMService(t *testing.T) {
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
			t.Errorf("%s: got %v urgent and additional units, want %v; the first is the Pending Pod: %t", status, got, want, hasPendingPod)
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

// If these hashes change, an upgrade looks like an edit and ends the backoff of a failed model.
func TestTemplateSurvivesAnUpgrade(t *testing.T) {
	const weights = `spec: {weights: {model: Qwen/Qwen3-8B, hostPath: /var/lib/models}}`
	for plugin, want := range map[string]string{"vllm": "74695018b9", "sglang": "64d1f8cc04"} {
		ms := decodeLayers[workloadv1alpha1.ModelServing](t, threeGroups, weights, `spec: {plugins: [{name: `+plugin+`}]}`)
		if got := OfModelServing(ms, nil, nil).Template; got != want {
			t.Errorf("the template with the %s plugin is %s, want %s", plugin, got, want)
		}
	}
	v := decodeLayers[aiinfrav1alpha1.VLLMService](t, `{metadata: {name: m, namespace: team}, spec: {image: "vllm/vllm-openai:v0.36.0"}}`, weights)
	if got, want := OfVLLMService(v, nil, nil).Template, "ce5b9a007a"; got != want {
		t.Errorf("the template of a VLLMService is %s, want %s", got, want)
	}
}

func TestTemplateChangesWithEachRestart(t *testing.T) {
	const annotation = `{kubectl.kubernetes.io/restartedAt: "%d"}`
	// Stored backoffs contain this hash.
	const neverRestarted = "5b0e20f145"
	if got := OfVLLMService(&aiinfrav1alpha1.VLLMService{}, nil, nil).Template; got != neverRestarted {
		t.Errorf("the template of a VLLMService that was never restarted is %s, want %s", got, neverRestarted)
	}
	seen := sets.New(neverRestarted)
	for n := range 2 {
		for _, restart := range []string{`status: {restartedAt: "%d"}`, `spec: {podAnnotations: ` + annotation + `}`} {
			seen.Insert(OfVLLMService(decodeLayers[aiinfrav1alpha1.VLLMService](t, fmt.Sprintf(restart, n)), nil, nil).Template)
		}
		restart := fmt.Sprintf(`spec: {template: {roles: [{name: a, entryTemplate: {metadata: {annotations: `+annotation+`}}}]}}`, n)
		seen.Insert(OfModelServing(decodeLayers[workloadv1alpha1.ModelServing](t, restart), nil, nil).Template)
	}
	if seen.Len() != 7 {
		t.Errorf("some of 6 restarts did not change the template: %v", sets.List(seen))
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
	classes := []schedulingv1.PriorityClass{{Name: "high", Value: 9}, {Value: 5, GlobalDefault: true}}
	w := OfModelServing(ms, nil, classes)
	if got, want := capacity.Need(w.FirstReplica), "4 Pods with 4 nvidia.com/gpu each"; got != want || w.Priority != 5 || w.Replicas != 3 {
		t.Errorf("got %d times %s with priority %d, want 3 times %s with 5", w.Replicas, got, w.Priority, want)
	}
	if got := priorityOf(&corev1.Pod{Spec: corev1.PodSpec{PriorityClassName: "high"}}, classes); got != 9 {
		t.Errorf("the class high has priority %d", got)
	}
}

func TestPodsCountAgainstKueueOnlyIfTheManagerSubmitsThem(t *testing.T) {
	const labelled = "metadata: {labels: {" + kueuepod.LabelQueue + ": team}}"
	status := func(reason string) string {
		return "status: {conditions: [{type: GangSchedulingReady, reason: " + reason + "}]}"
	}
	ofModelServing := func(status string) Workload {
		return OfModelServing(decodeLayers[workloadv1alpha1.ModelServing](t, threeGroups, labelled, status), nil, nil)
	}
	ofVLLMService := func(status string) Workload {
		return OfVLLMService(decodeLayers[aiinfrav1alpha1.VLLMService](t, labelled, status), nil, nil)
	}
	for name, c := range map[string]struct {
		workload Workload
		queue    string
	}{
		"an admitted ModelServing":     {ofModelServing(status("GangScheduled")), "team"},
		"a waiting ModelServing":       {ofModelServing(status("WaitingForQuota")), "team"},
		"a ModelServing without Kueue": {ofModelServing(status("SchedulerHasNoGangs")), ""},
		"an admitted VLLMService":      {ofVLLMService(status("GangScheduled")), "team"},
		"a VLLMService without Kueue":  {ofVLLMService("status: {}"), ""},
	} {
		if got := c.workload.FirstReplica[0].Labels[kueuepod.LabelQueue]; got != c.queue {
			t.Errorf("the Pods of %s are in the queue %q, want %q", name, got, c.queue)
		}
	}
}
