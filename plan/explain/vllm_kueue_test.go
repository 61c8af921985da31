package explain_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/vllm"
)

func TestWhyOfAVLLMServiceInAQueue(t *testing.T) {
	now := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	pod := func(name, hash string, change func(*corev1.Pod)) *corev1.Pod {
		p := &corev1.Pod{
			Name: name, Namespace: "team", UID: types.UID(name), CreationTimestamp: metav1.NewTime(now.Add(-time.Hour)),
			Labels:          map[string]string{appsv1.DefaultDeploymentUniqueLabelKey: hash},
			OwnerReferences: []metav1.OwnerReference{{Kind: "ReplicaSet", Name: "qwen-" + hash, Controller: new(true)}},
		}
		kueue.Submit(&p.ObjectMeta, &p.Spec, "serving", "")
		change(p)
		return p
	}
	gated := func(*corev1.Pod) {}
	ready := func(p *corev1.Pod) {
		p.Spec.SchedulingGates, p.Spec.NodeName, p.Status.Phase = nil, "node", corev1.PodRunning
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	}
	loading := func(p *corev1.Pod) {
		ready(p)
		p.Status.Conditions = nil
	}
	timedOut := func(p *corev1.Pod) {
		ready(p)
		p.DeletionTimestamp, p.Status.Phase = new(metav1.NewTime(now)), corev1.PodFailed
		p.Status.Conditions = []corev1.PodCondition{{Type: kueuepod.ConditionStopped, Status: corev1.ConditionTrue, Reason: "WorkloadEvictedDueToPodsReadyTimeout"}}
	}
	topologyGated := func(p *corev1.Pod) {
		p.Spec.SchedulingGates = []corev1.PodSchedulingGate{{Name: kueuepod.TopologyGate}}
	}
	outside := func(p *corev1.Pod) {
		ready(p)
		delete(p.Labels, kueue.LabelQueue)
	}
	waiting := &kueue.Workload{Name: "pod-waits", Status: kueue.WorkloadStatus{
		Conditions: []metav1.Condition{{Type: "QuotaReserved", Status: metav1.ConditionFalse, Message: "insufficient unused quota for nvidia.com/gpu"}},
	}}

	const afterTimeout, stopsFirst = "loading again after an eviction", "a rollout that stops old Pods first"
	stopped := func(pod string) corev1.Event {
		return corev1.Event{
			InvolvedObject: corev1.ObjectReference{Kind: "Pod", Name: pod}, LastTimestamp: metav1.NewTime(now.Add(-time.Minute)),
			Reason: "Stopped", Message: "Exceeded the PodsReady timeout team/pod-" + pod,
		}
	}

	var out strings.Builder
	for _, c := range []struct {
		name  string
		ready int32
		pods  []*corev1.Pod
	}{
		{"no quota", 0, []*corev1.Pod{pod("waits", "new", gated)}},
		{"no quota for the surge", 1, []*corev1.Pod{pod("serves", "old", ready), pod("waits", "new", gated)}},
		{"evicted while loading", 0, []*corev1.Pod{pod("loads", "new", timedOut), pod("waits", "new", gated)}},
		{afterTimeout, 0, []*corev1.Pod{pod("loads", "new", loading)}},
		{"waiting for a topology assignment", 0, []*corev1.Pod{pod("unassigned", "new", topologyGated)}},
		{stopsFirst, 1, []*corev1.Pod{pod("serves", "old", ready), pod("loads", "new", loading)}},
		{"Kueue is down", 0, []*corev1.Pod{pod("unseen", "new", gated)}},
		{"created before the label", 1, []*corev1.Pod{pod("serves", "old", outside)}},
	} {
		v := &aiinfrav1alpha1.VLLMService{Namespace: "team", Name: "qwen", UID: "uid", Labels: map[string]string{kueue.LabelQueue: "serving"}}
		v.Spec.Strategy = &appsv1.DeploymentStrategy{RollingUpdate: &appsv1.RollingUpdateDeployment{MaxUnavailable: new(intstr.FromInt32(0))}}
		if c.name == stopsFirst {
			v.Spec.Strategy, v.Spec.Replicas = nil, new(int32(2))
		}
		s := vllm.Snapshot{VLLMService: v, Route: route.ForVLLMService(v), Deployment: vllm.Deployment(v), Pods: c.pods}
		s.Route.Service = route.Service(s.Route)
		if template := &s.Deployment.Spec.Template; slices.ContainsFunc(c.pods, kueue.IsGated) {
			// Gated Pods come from a template that is already in the queue. Otherwise, the planner would update the Deployment.
			kueue.Submit(&template.ObjectMeta, &template.Spec, "serving", "")
		}
		s.Deployment.Status = appsv1.DeploymentStatus{Replicas: int32(len(c.pods)), UpdatedReplicas: 1, ReadyReplicas: c.ready, AvailableReplicas: c.ready}
		s.Kueue = kueue.ForDeployment{Enabled: true, Served: true, Workloads: map[types.UID]*kueue.Workload{"waits": waiting}}

		observed := explain.Observed{Now: now}
		if c.name == afterTimeout {
			observed.Events = []corev1.Event{stopped("qwen-new-abcde"), stopped("qwen-large-new-abcde")}
		}
		answer := explain.VLLMService(s, observed)
		fmt.Fprintf(&out, "# %s\n%s\n", c.name, answer.Summary)
		for _, f := range answer.Findings {
			fmt.Fprintf(&out, "%s %s: %s\n  why: %s\n  advice: %q\n", f.Subject, f.Names, f.State, strings.Join(f.Why, "\n  why: "), f.Advice)
		}
	}
	gangwaytesting.Golden(t, "testdata/vllmservice-kueue.golden", []byte(out.String()))
}

func TestWhyOfAVLLMServiceWhoseDeploymentIsRejected(t *testing.T) {
	const rejection = `failed calling webhook "mdeployment.kb.io"`
	v := &aiinfrav1alpha1.VLLMService{
		Name: "qwen", Namespace: "team", UID: "qwen",
		Spec: aiinfrav1alpha1.VLLMServiceSpec{Image: "vllm", ModelName: "qwen", ModelPath: "Qwen/Qwen3-8B"},
	}
	in, _ := route.For(v)
	s, now := vllm.Snapshot{VLLMService: v, Route: in}, time.Now()
	fault := action.Fault{Action: action.Action{Verb: action.Create, Object: vllm.Deployment(v)}, Kind: action.Transient, Message: rejection}
	v.Status, _ = vllm.Compute(s, now).StatusAfter(s, []action.Fault{fault}, now)

	answer := explain.VLLMService(s, explain.Observed{Now: now})
	if !strings.Contains(answer.Summary, rejection) || !strings.Contains(fmt.Sprint(answer.Findings), rejection) {
		t.Errorf("the summary or the findings lack the API server's message: %+v", answer)
	}
}
