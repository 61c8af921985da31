package allocation_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/gpustest"
	"github.com/gangway-serving/gangway/internal/capacity"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

const nvidia = gpustest.NVIDIA

func TestTypes(t *testing.T) {
	for want, node := range map[string]string{
		"nvidia.com/gpu":                           "nvidia.com/gpu",
		"NVIDIA-L4 (nvidia.com/gpu)":               "nvidia.com/gpu nvidia.com/gpu.product=NVIDIA-L4 nvidia.com/gpu.replicas=1 cloud.google.com/gke-accelerator=nvidia-l4",
		"nvidia-l4 (nvidia.com/gpu)":               "nvidia.com/gpu cloud.google.com/gke-accelerator=nvidia-l4",
		"h100 (nvidia.com/gpu)":                    "nvidia.com/gpu karpenter.k8s.aws/instance-gpu-name=h100",
		"MI300X (amd.com/gpu)":                     "amd.com/gpu amd.com/gpu.product-name=MI300X nvidia.com/gpu.product=T4 nvidia.com/gpu.replicas=4",
		"tpu-v6e-slice (google.com/tpu)":           "google.com/tpu cloud.google.com/gke-tpu-accelerator=tpu-v6e-slice",
		"volcano.sh/vgpu-number (share)":           "volcano.sh/vgpu-number",
		"A100 (nvidia.com/gpu, MIG slice 1g.5gb)":  "nvidia.com/gpu nvidia.com/gpu.product=A100-MIG-1g.5gb",
		"a100 (nvidia.com/gpu, MIG slice 2g.10gb)": "nvidia.com/gpu cloud.google.com/gke-accelerator=a100 cloud.google.com/gke-gpu-partition-size=2g.10gb",

		"l4 (nvidia.com/gpu, time-sliced share)":                "nvidia.com/gpu karpenter.k8s.aws/instance-gpu-name=l4 karpenter.k8s.aws/instance-gpu-count=1",
		"A100 (nvidia.com/mig-3g.40gb, MIG slice 3g.40gb)":      "nvidia.com/mig-3g.40gb nvidia.com/gpu.product=A100",
		"T4 (nvidia.com/gpu, time-sliced share, 1 of 4)":        "nvidia.com/gpu nvidia.com/gpu.product=T4-SHARED nvidia.com/gpu.replicas=4",
		"T4 (nvidia.com/gpu.shared, time-sliced share, 1 of 2)": "nvidia.com/gpu.shared nvidia.com/gpu.product=T4 nvidia.com/gpu.replicas=2",
		"nvidia.com/gpu (MPS share, 1 of 3)":                    "nvidia.com/gpu cloud.google.com/gke-max-shared-clients-per-gpu=3 cloud.google.com/gke-gpu-sharing-strategy=mps",
	} {
		c, words := &gpustest.Cluster{}, strings.Fields(node)
		c.Node("a", corev1.ResourceName(words[0]), 8, words[1:]...)
		if pools := allocation.Of(c.Input()).Pools; len(pools) != 1 || pools[0].String() != want {
			t.Errorf("%s: got %v, want %s", node, pools, want)
		}
	}
}

func TestWhatANodeOffers(t *testing.T) {
	// The node has 8 GPUs, and a Pod has 3 of them.
	for want, change := range map[string]func(*corev1.Node, *corev1.Pod){
		"8 = 3 held + 5 free + 0":           func(*corev1.Node, *corev1.Pod) {},
		"8 = 0 held + 8 free + 0":           func(_ *corev1.Node, p *corev1.Pod) { p.Status.Phase = corev1.PodSucceeded },
		"8 = 3 held + 5 free + 0 stopping":  func(_ *corev1.Node, p *corev1.Pod) { p.DeletionTimestamp = &metav1.Time{} },
		"8 = 3 held + 0 free + 5 cordoned":  func(n *corev1.Node, _ *corev1.Pod) { n.Spec.Unschedulable = true },
		"8 = 3 held + 0 free + 5 not Ready": func(n *corev1.Node, _ *corev1.Pod) { n.Status.Conditions[0].Status = corev1.ConditionUnknown },
		"8 = 3 held + 0 free + 5 too many Pods": func(n *corev1.Node, _ *corev1.Pod) {
			n.Status.Allocatable[corev1.ResourcePods] = resource.MustParse("1")
		},
		"8 = 3 held + 3 free + 2 unhealthy": func(n *corev1.Node, _ *corev1.Pod) { n.Status.Allocatable[nvidia] = resource.MustParse("6") },
		"3 = 3 held + 0 free + 0":           func(n *corev1.Node, _ *corev1.Pod) { n.Status.Capacity, n.Status.Allocatable = nil, nil },
		"8 = 3 held + 5 free + 0 reserved-for-team": func(n *corev1.Node, _ *corev1.Pod) {
			n.Spec.Taints = []corev1.Taint{{Key: "reserved-for-team", Effect: corev1.TaintEffectNoSchedule}, {Key: "soft", Effect: corev1.TaintEffectPreferNoSchedule}}
		},
	} {
		c := &gpustest.Cluster{}
		change(c.Node("a", nvidia, 8), c.Pod("chat/ms/llama", "a", nvidia, 3))
		pool := allocation.Of(c.Input()).Pools[0]
		words := append([]string{fmt.Sprintf("%d = %d held + %d free + %d", *pool.Total, pool.Held, *pool.Free, *pool.Unavailable), pool.Nodes[0].Obstacle}, pool.Nodes[0].Taints...)
		for _, h := range pool.Holders {
			words = append(words, h.State())
		}
		if got := strings.Join(strings.Fields(strings.Join(words, " ")), " "); got != want || *pool.LargestPod != *pool.Free {
			t.Errorf("got %s and a largest Pod of %d, want %s", got, *pool.LargestPod, want)
		}
	}
}

func TestTheFreeGPUsAreThoseThatTheEstimateFinds(t *testing.T) {
	in := gpustest.Large(100).Input()
	for _, pool := range allocation.Of(in).Pools {
		hasRoom := func(pods, gpus int64) bool {
			pod := (&gpustest.Cluster{}).Pod("chat/ms/new", "", nvidia, gpus)
			pod.Spec.NodeSelector = map[string]string{"nvidia.com/gpu.product": pool.Product}
			return in.Cluster.HasRoom(slices.Repeat([]*corev1.Pod{pod}, int(pods)))
		}
		if !hasRoom(*pool.Free, 1) || hasRoom(*pool.Free+1, 1) || !hasRoom(1, *pool.LargestPod) || hasRoom(1, *pool.LargestPod+1) {
			t.Errorf("%s: the estimate disagrees with %d free GPUs and a largest Pod of %d", pool.Type, *pool.Free, *pool.LargestPod)
		}
	}
}

func TestWhichModelsAreIdle(t *testing.T) {
	for report, want := range map[string]bool{"False Spare": true, "True Idle": true, "True WaitingForTurn": false, "False Active": false, "False ReportMissing": false} {
		c := &gpustest.Cluster{}
		c.Node("a", nvidia, 8)
		c.Pod("chat/ms/llama", "a", nvidia, 2)
		c.Pod("chat/vllm/llama", "a", nvidia, 1)
		status, reason, _ := strings.Cut(report, " ")
		c.Route("chat", "llama", metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionStatus(status), Reason: reason})
		if holders := allocation.Of(c.Input()).Pools[0].Holders; holders[0].IsIdle != want || holders[1].IsIdle {
			t.Errorf("%s for the ModelServing: %+v", report, holders)
		}
	}
}

func TestWaiters(t *testing.T) {
	c := &gpustest.Cluster{}
	for _, group := range []string{"llama-0", "llama-0", "llama-1", "llama-1", "llama-2"} {
		pod := c.Pod("chat/ms/llama", "", nvidia, 4)
		pod.Labels[names.LabelGroup], pod.Spec.NodeSelector = group, map[string]string{"nvidia.com/gpu.product": "H100"}
	}
	c.Pod("chat/job/deleted", "", nvidia, 1).DeletionTimestamp = &metav1.Time{}
	c.Pod("chat/job/without-gpus", "", corev1.ResourceCPU, 1)
	var got []string
	for _, w := range allocation.Of(c.Input()).Waiting {
		got = append(got, fmt.Sprintf("%s lacks %d: %s", w.ID, w.GPUs[nvidia], w.Needs()))
	}
	want := []string{"ms/llama lacks 4: 1 Pod with 4 nvidia.com/gpu, on H100", "ms/llama lacks 16: 2 gangs of 2 Pods with 4 nvidia.com/gpu each, on H100"}
	if err := gangwaytesting.Equal(want, got); err != nil {
		t.Error(err)
	}
}

func TestWorkersWithoutATemplateCount(t *testing.T) {
	role := gangwaytesting.MakeRole("server").Workers(2).Limit(gpustest.NVIDIA, "8").Obj()
	role.WorkerTemplate, role.EntryTemplate.Spec.Containers[0].Args = nil, []string{"org/model", "--tensor-parallel-size=24"}
	ms := gangwaytesting.MakeModelServing("large").Role(role).Obj()
	ms.Spec.Plugins = []workloadv1alpha1.PluginSpec{{Name: "vllm"}}
	if got := allocation.GPUsOfReplica(nil, ms); got != 24 {
		t.Errorf("got %d GPUs, want 24", got)
	}
}

func TestWaitersForAQuotaOrAQueue(t *testing.T) {
	c := &gpustest.Cluster{}
	c.Pod("team/ms/a", "node", nvidia, 2)
	c.Pod("team/ms/b", "", nvidia, 2).Spec.SchedulerName = "volcano"
	refused := metav1.Condition{Type: workloadv1alpha1.ConditionReady, Message: `pods "a" is forbidden: exceeded quota: gpus`}
	role := gangwaytesting.MakeRole("server").Limit(nvidia, "2").Obj()
	c.Models = append(c.Models, *gangwaytesting.MakeModelServing("a").Namespace("team").Replicas(3).Role(role).Condition(refused).Obj())
	in := c.Input()
	in.VLLMServices = make([]aiinfrav1alpha1.VLLMService, 1)
	v := &in.VLLMServices[0]
	v.Name, v.Spec.Replicas, v.Spec.Resources, v.Status.Conditions = "c", new(int32(2)), role.EntryTemplate.Spec.Containers[0].Resources, []metav1.Condition{refused}
	in.Limits = capacity.NewLimits(capacity.Rules{Queues: []capacity.Queue{{Name: "default", Capability: corev1.ResourceList{nvidia: resource.MustParse("1")}}}}, c.Pods)
	var got []string
	for _, w := range allocation.Of(in).Waiting {
		got = append(got, fmt.Sprintf("%s %s: %s = %d", w.ID, w.State(), w.Needs(), w.GPUs[nvidia]))
	}
	slices.Sort(got)
	if err := gangwaytesting.Equal([]string{
		"ms/a waiting for quota: 2 gangs of 1 Pod with 2 nvidia.com/gpu = 4",
		"ms/b waiting for queue default: 1 Pod with 2 nvidia.com/gpu = 2",
		"vllm/c waiting for quota: 2 Pods with 2 nvidia.com/gpu each = 4",
	}, got); err != nil {
		t.Error(err)
	}
}

func TestUnusedShares(t *testing.T) {
	const share = "volcano.sh/vgpu-number"
	c := &gpustest.Cluster{}
	expect := func(pools int, want string) {
		t.Helper()
		if rest, got := allocation.Of(c.Input()).WithoutUnusedShares(); len(rest.Pools) != pools || got != want {
			t.Errorf("got %d types and %q, want %d and %q", len(rest.Pools), got, pools, want)
		}
	}
	c.Node("a", share, 80)
	expect(1, "")
	c.Node("b", nvidia, 8)
	expect(1, "Not in use: 80 free of volcano.sh/vgpu-number (share).")
	pod := c.Pod("team/ms/a", "", share, 1)
	expect(2, "")
	pod.Spec.NodeName = "a"
	expect(2, "")
}
