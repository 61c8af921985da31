package explain_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

func TestEachAnswerNamesTheNodeAndItsState(t *testing.T) {
	type pod = gangwaytesting.PodWrapper
	gpus := func(n string) corev1.ResourceList {
		return corev1.ResourceList{"nvidia.com/gpu": resource.MustParse(n)}
	}
	withReady := func(status corev1.ConditionStatus, message string) *corev1.Node {
		return &corev1.Node{Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: status, Message: message}}}}
	}
	serves := func(*pod, time.Time) {}
	loads := func(p *pod, now time.Time) { p.Starting(now) }
	isMarked := func(p *pod, _ time.Time) {
		(&state.Pod{Pod: p.Obj()}).Condition(corev1.PodReady).Status = corev1.ConditionFalse
	}
	crashes := func(p *pod, now time.Time) { p.Restarted(now.Add(-time.Minute)).Restarted(now) }
	for _, tc := range []struct {
		node           *corev1.Node
		change         func(*pod, time.Time)
		state, command string
	}{
		{withReady(corev1.ConditionUnknown, ""), isMarked, "lost", "kubectl delete node gpu-1"},
		{withReady(corev1.ConditionUnknown, ""), loads, "lost", "kubectl delete node gpu-1"},
		{nil, isMarked, "lost or not Ready", "kubectl describe node gpu-1"},
		{withReady(corev1.ConditionFalse, "PLEG is not healthy"), loads, "not Ready", "kubectl describe node gpu-1"},
		{withReady(corev1.ConditionFalse, "node is shutting down"), serves, "shutting down", "kubectl gangway gpus"},
		{&corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: "karpenter.sh/disrupted"}}}}, serves, "about to be terminated", "kubectl gangway gpus"},
		{&corev1.Node{Status: corev1.NodeStatus{Capacity: gpus("8"), Allocatable: gpus("7")}}, serves, "unhealthy device", "kubectl cordon gpu-1"},
		{&corev1.Node{Status: corev1.NodeStatus{Capacity: gpus("8"), Allocatable: gpus("7")}}, crashes, "unhealthy device", "ms-0-a-0-0; Gangway does not stop Pods"},
		{nil, crashes, "failed startups", "kubectl cordon gpu-1"},
	} {
		t.Run(tc.state, func(t *testing.T) {
			f := fixture.New(t, model(1, 1).RecoveryPolicy(workloadv1alpha1.RecoverNone)).Converge()
			p, o := f.Pod("ms-0-a-0-0"), explain.Observed{Now: f.Now.Add(time.Hour)}
			p.Spec.NodeName, p.Spec.Containers[0].Resources.Limits = "gpu-1", gpus("1")
			tc.change(p, o.Now)
			if tc.node != nil {
				tc.node.Name, f.Nodes = "gpu-1", map[string]*corev1.Node{"gpu-1": tc.node}
			}
			v := &aiinfrav1alpha1.VLLMService{Name: "qwen"}
			s := vllm.Snapshot{VLLMService: v, Route: route.ForVLLMService(v), Deployment: vllm.Deployment(v), Pods: f.Pods, Nodes: f.Nodes}
			ofPod, _ := explain.Pod(f.Snapshot, o, p.Name)
			ofDeploymentPod, _ := explain.VLLMServicePod(s, o, p.Name)
			for _, answer := range []explain.Answer{explain.ModelServing(f.Snapshot, o), ofPod, explain.VLLMService(s, o), ofDeploymentPod} {
				got := format(answer)
				if !strings.Contains(got, "Node gpu-1: "+tc.state+"\n") || !strings.Contains(got, tc.command) || strings.Contains(got, "long time to load") {
					t.Errorf("want the state %q and the command %q in:\n%s", tc.state, tc.command, got)
				}
			}
		})
	}
}

func TestTheOnlyNodeOfAnUnprovenRevisionIsNamedAfterTheLogs(t *testing.T) {
	f := fixture.New(t, model(2, 1).RecoveryPolicy(workloadv1alpha1.RecoverNone)).Converge()
	o := explain.Observed{Now: f.Now.Add(time.Hour)}
	crash := func(group, node string) {
		f.Pod(group + "-a-0-0").Restarted(o.Now.Add(-time.Minute)).Restarted(o.Now).Spec.NodeName = node
		record := workloadv1alpha1.FailedStartsStatus{Group: group, RoleID: "a-0", State: workloadv1alpha1.ReasonRevisionUnproven}
		f.ModelServing.Status.FailedStarts = append(f.ModelServing.Status.FailedStarts, record)
	}
	crash("ms-0", "gpu-1")
	ofPod, _ := explain.Pod(f.Snapshot, o, "ms-0-a-0-0")
	for _, answer := range []explain.Answer{explain.ModelServing(f.Snapshot, o), ofPod} {
		_, rest, _ := strings.Cut(format(answer), "read its logs")
		for _, want := range []string{"Node gpu-1: failed startups", "has not served on any node", "kubectl cordon gpu-1, and then kubectl delete pod"} {
			if !strings.Contains(rest, want) {
				t.Errorf("want %q after the advice to read the logs in:\n%s", want, format(answer))
			}
		}
	}
	crash("ms-1", "gpu-2")
	if got := format(explain.ModelServing(f.Snapshot, o)); strings.Contains(got, "cordon") {
		t.Errorf("a node is suspected although the revision fails on two:\n%s", got)
	}
}
