package explain_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
	"github.com/gangway-serving/gangway/plan/explain"
)

func TestAnErrorOfTheSchedulerIsShown(t *testing.T) {
	const message = "selector #0: CEL runtime error: no such key: brand"
	f := fixture.New(t, gangwaytesting.MakeModelServing("ms").SchedulerName(corev1.DefaultSchedulerName).Role(gangwaytesting.MakeRole("a").Obj())).Converge()
	pod := f.Pod("ms-0-a-0-0")
	pod.Spec.NodeName, pod.Status = "", corev1.PodStatus{Phase: corev1.PodPending, Conditions: []corev1.PodCondition{
		{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonSchedulerError, Message: message},
	}}
	if got := format(explain.ModelServing(f.Snapshot, f.Observed)); !strings.Contains(got, message) {
		t.Errorf("the scheduler's message is missing:\n%s", got)
	}
}

func TestTheStatusMentionsClaimedDevices(t *testing.T) {
	for want, requests := range map[string]corev1.ResourceList{
		"it needs the devices in resourceClaims; cannot allocate all claims":             nil,
		"it needs 1 cpu, plus the devices in resourceClaims; cannot allocate all claims": {corev1.ResourceCPU: resource.MustParse("1")},
	} {
		role := gangwaytesting.MakeRole("a").Obj()
		role.EntryTemplate.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimTemplateName: new("gpus")}}
		role.EntryTemplate.Spec.Containers[0].Resources.Requests = requests
		f := fixture.New(t, gangwaytesting.MakeModelServing("ms").SchedulerName(corev1.DefaultSchedulerName).Role(role)).Converge()
		pod := f.Pod("ms-0-a-0-0")
		pod.Spec.NodeName, pod.Status = "", corev1.PodStatus{Phase: corev1.PodPending, Conditions: []corev1.PodCondition{
			{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: "cannot allocate all claims"},
		}}
		if got := explain.ModelServing(f.Snapshot, f.Observed).Summary; !strings.Contains(got, want) {
			t.Errorf("%q is missing: %s", want, got)
		}
	}
}

func TestARecoveryDoesNotHideAMissingTemplate(t *testing.T) {
	const name = "ms-0-a-0-0"
	role := gangwaytesting.MakeRole("a").Workers(1).Obj()
	role.EntryTemplate.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimTemplateName: new("deleted")}}
	f := fixture.New(t, gangwaytesting.MakeModelServing("ms").SchedulerName(corev1.DefaultSchedulerName).Role(role)).Converge()
	f.RemovePod(name)
	for range 3 {
		f.Reconcile()
	}
	objects := nvidia.Objects{Classes: nvidia.Classes()}
	objects.Slices = append(objects.Slices, *nvidia.Slice("node", nvidia.L4, 2))
	node := corev1.Node{Name: "node"}
	node.Status.Allocatable = corev1.ResourceList{corev1.ResourcePods: resource.MustParse("10")}
	pods := []corev1.Pod{*f.Pod(name).Obj()}
	f.Capacity = new(capacity.NewView(&corev1.NodeList{Items: []corev1.Node{node}}, pods, capacity.Rules{DRA: capacity.NewDRA(objects.Read(), pods)}))

	got := format(explain.ModelServing(f.Snapshot, f.Observed))
	for _, want := range []string{"is being recreated after a failure", "ResourceClaimTemplate deleted does not exist"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing:\n%s", want, got)
		}
	}
}

// A scheduler sets no condition on a Pod whose claim does not exist. That must not be reported as a scheduler that is down.
func TestAPodWithoutItsClaim(t *testing.T) {
	const key, name = "gpu.nvidia.com.deviceclass.resource.k8s.io/devices", "ms-0-a-0-0"
	for template, want := range map[string][]string{
		"missing": {"waiting for a ResourceClaimTemplate", "ResourceClaimTemplate missing does not exist", "advice: create it"},
		"gpus":    {"waiting for its quota", "it needs 1 Pod with 2 deviceclass/gpu.nvidia.com", "has 1 of " + key + " left, but 2 are needed", "advice: raise the quota"},
	} {
		for _, scheduler := range []string{corev1.DefaultSchedulerName, "volcano"} {
			for _, age := range []time.Duration{0, time.Minute} {
				role := gangwaytesting.MakeRole("a").Obj()
				role.EntryTemplate.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimTemplateName: &template}}
				f := fixture.New(t, gangwaytesting.MakeModelServing("ms").SchedulerName(scheduler).Role(role)).Converge()
				pod := f.Pod(name)
				pod.Spec.NodeName, pod.Status, pod.CreationTimestamp.Time = "", corev1.PodStatus{Phase: corev1.PodPending}, f.Now.Add(-age)
				objects := nvidia.Objects{Classes: nvidia.Classes()}
				objects.Slices = append(objects.Slices, *nvidia.Slice("node", nvidia.L4, 2))
				objects.Templates = append(objects.Templates, *nvidia.Template(pod.Namespace, "gpus", nvidia.ClaimSpec(dra.ClassGPU, 2)))
				node := corev1.Node{Name: "node"}
				node.Status.Allocatable = corev1.ResourceList{corev1.ResourcePods: resource.MustParse("10")}
				quota := corev1.ResourceQuota{Namespace: pod.Namespace, Name: "team"}
				quota.Spec.Hard = corev1.ResourceList{key: resource.MustParse("1")}
				pods := []corev1.Pod{*pod.Obj()}
				rules := capacity.Rules{Quotas: []corev1.ResourceQuota{quota}, DRA: capacity.NewDRA(objects.Read(), pods)}
				f.Capacity = new(capacity.NewView(&corev1.NodeList{Items: []corev1.Node{node}}, pods, rules))

				ofPod, _ := explain.Pod(f.Snapshot, f.Observed, name)
				for _, answer := range []explain.Answer{explain.ModelServing(f.Snapshot, f.Observed), ofPod} {
					for _, text := range want {
						got := format(answer)
						blamesScheduler := strings.Count(got, "is running") > strings.Count(got, "check that the ResourceClaims were created")
						if !strings.Contains(got, text) || blamesScheduler {
							t.Fatalf("with %s after %s, %q is missing, or the scheduler is blamed:\n%s", scheduler, age, text, got)
						}
					}
				}
			}
		}
	}
}
