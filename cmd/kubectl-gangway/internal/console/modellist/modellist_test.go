package modellist

import (
	"errors"
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

func condition(kind string, isTrue bool, reason string) metav1.Condition {
	return metav1.Condition{Type: kind, Reason: reason, Message: "of " + kind, Status: map[bool]metav1.ConditionStatus{true: "True", false: "False"}[isTrue]}
}

func TestPhases(t *testing.T) {
	ready, updating := condition("Ready", true, "AllGroupsAvailable"), condition("UpdateInProgress", true, "RollingUpdate")
	for want, conditions := range map[string][]metav1.Condition{
		"changing, New, Gangway has not processed it yet": nil,
		"serving, Ready, of Ready":                        {ready},
		"resting, Scaled to zero, of Ready":               {ready, condition("Asleep", true, "Idle")},
		"changing, Updating, of UpdateInProgress":         {condition("Ready", false, "PodsNotReady"), updating},
		"changing, Downloading, of Ready":                 {condition("Ready", false, "WeightsPending"), updating},
		"failing, Crash looping, of Ready":                {condition("Ready", false, "CrashLooping"), updating},
		"failing, PVC not found, of Ready":                {condition("Ready", false, "PVCNotFound")},
		"failing, Closed by policy, of Ready":             {condition("Ready", false, "RouteNotReady"), condition("RouteReady", false, "ClosedByPolicy")},
		"changing, Routing, of Ready":                     {condition("Ready", false, "RouteNotReady"), condition("RouteReady", false, "WaitingForGatewayController")},
	} {
		ms := gangwaytesting.MakeModelServing("llm").Obj()
		ms.Status.ObservedGeneration, ms.Status.Conditions = ms.Generation, conditions
		if p := NewModel(ms).Phase; fmt.Sprintf("%s, %s, %s", p.Tone, p.Word, p.Message) != want {
			t.Errorf("got %+v, want %s", p, want)
		}
	}
}

func TestOnlyAcceleratorsCountAsGPUs(t *testing.T) {
	prefill := gangwaytesting.MakeRole("prefill").Replicas(2).Workers(1).Limit("nvidia.com/gpu", "4").Limit("rdma/hca", "1").Limit("nvidia.com/gpumem", "8000")
	ms := gangwaytesting.MakeModelServing("llm").Replicas(3).Role(prefill.Obj()).Role(gangwaytesting.MakeRole("decode").Limit("amd.com/gpu", "1").Obj())
	if got := NewModel(ms.Obj()).GPUs(); got != 3*(16+1) {
		t.Errorf("got %d GPUs", got)
	}
}

func TestPodsBeyondTheSpecHaveExtraGPUs(t *testing.T) {
	prefill := gangwaytesting.MakeRole("prefill").Replicas(2).Workers(1).Limit("nvidia.com/gpu", "4").Obj()
	decode := gangwaytesting.MakeRole("decode").Limit("nvidia.com/gpu", "1").Obj()
	ms := gangwaytesting.MakeModelServing("llm").Replicas(3).Role(prefill).Role(decode).Obj()
	ms.Status.Roles = []workloadv1alpha1.RoleStatus{{Name: "prefill", Replicas: 7}, {Name: "decode", Replicas: 2}}
	if got := NewModel(ms).ExtraGPUs; got != 8 {
		t.Errorf("one more role replica of two Pods has %d extra GPUs, want 8", got)
	}
	service := &aiinfrav1alpha1.VLLMService{}
	service.Spec.Resources, service.Status.Replicas = prefill.EntryTemplate.Spec.Containers[0].Resources, 2
	if got := NewModel(service).ExtraGPUs; got != 4 {
		t.Errorf("one more Pod of a VLLMService has %d extra GPUs, want 4", got)
	}
}

func TestModelsOfOneName(t *testing.T) {
	routed := &aiinfrav1alpha1.VLLMService{Namespace: "a", Name: "llm"}
	routed.Status.Address = "http://llm.example.com"
	failing := gangwaytesting.MakeModelServing("llm").Namespace("b").Condition(condition("Ready", false, "CrashLooping"))
	objects := (&kubetest.Cache{}).Put(routed, gangwaytesting.MakeModelServing("llm").Namespace("a").Obj(), failing.Obj())
	listing, err := Lister{Reader: objects}.List(t.Context())
	var got []string
	for _, m := range listing.Models {
		got = append(got, fmt.Sprintf("%s has the traffic of %q", m.ID.Path(), m.Meter))
	}
	want := []string{`b/ms/llm has the traffic of "b/llm"`, `a/ms/llm has the traffic of ""`, `a/vllm/llm has the traffic of "a/llm"`}
	if err := errors.Join(err, gangwaytesting.Equal(want, got)); err != nil {
		t.Error(err)
	}
}

func TestARollbackMakesAnOldReplicaSetTheCurrentOne(t *testing.T) {
	objects := &kubetest.Cache{}
	for hash, revision := range map[string]string{"good": "10", "bad": "9"} {
		objects.Put(&appsv1.ReplicaSet{
			Name: hash, Annotations: map[string]string{"deployment.kubernetes.io/revision": revision},
			Labels: map[string]string{names.LabelVLLMService: "llm", appsv1.DefaultDeploymentUniqueLabelKey: hash},
		})
	}
	if got := currentTemplate(t.Context(), objects, &aiinfrav1alpha1.VLLMService{Name: "llm"}); got != "good" {
		t.Errorf("got %q", got)
	}
}

func TestOnlyPodsThatARolloutReplacesAreEarlier(t *testing.T) {
	for strategy, want := range map[workloadv1alpha1.RolloutStrategyType]map[string]bool{
		workloadv1alpha1.RoleRollingUpdate:         {"llm-0-a-0-0": true, "llm-0-b-0-0": false},
		workloadv1alpha1.ServingGroupRollingUpdate: {"llm-0-a-0-0": true, "llm-0-b-0-0": true},
	} {
		ms := gangwaytesting.MakeModelServing("llm").Replicas(1).Role(gangwaytesting.MakeRole("a").Obj()).Role(gangwaytesting.MakeRole("b").Obj())
		f := fixture.New(t, ms.Rollout(strategy).Paused(true)).Converge()
		gangwaytesting.ChangeSpec(f.ModelServing, "image", "a", "2")
		f.Reconcile()
		f.Reconcile()
		found, err := Inspect(t.Context(), &kubetest.Cache{}, evidence.Model{ModelServing: &f.Snapshot, Observed: f.Observed})
		got := map[string]bool{}
		for name, pod := range found.Pods {
			got[name] = pod.IsEarlier
		}
		if err := errors.Join(err, gangwaytesting.Equal(want, got)); err != nil {
			t.Errorf("%s: %v", strategy, err)
		}
	}
}
