package capacity_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

const gpu = "nvidia.com/gpu"

// resources reads such as "gpu=8 cpu=32".
func resources(text string) corev1.ResourceList {
	list := corev1.ResourceList{}
	for field := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(field, "=")
		if name == "gpu" {
			name = gpu
		}
		list[corev1.ResourceName(name)] = resource.MustParse(value)
	}
	return list
}

func nodes(n int, offers string, edits ...func(*corev1.Node)) []corev1.Node {
	list := make([]corev1.Node, n)
	for i := range list {
		list[i].Status.Allocatable = resources("pods=110 cpu=32 memory=256Gi ephemeral-storage=100Gi " + offers)
		for _, edit := range edits {
			edit(&list[i])
		}
	}
	return list
}

func podOf(model, limits string) corev1.Pod {
	return corev1.Pod{
		Namespace: "team", Labels: map[string]string{podmeta.LabelModelServing: model},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Limits: resources(limits)}}}},
	}
}

func running(model, limits string, onNodes ...int) (pods []corev1.Pod) {
	for _, node := range onNodes {
		pod := podOf(model, limits)
		pod.Spec.NodeName = fmt.Sprintf("node-%d", node)
		pods = append(pods, pod)
	}
	return pods
}

func gang(n int, limits string, edits ...func(*corev1.Pod)) (pods []*corev1.Pod) {
	for range n {
		pod := podOf("new", limits)
		for _, edit := range edits {
			edit(&pod)
		}
		pods = append(pods, &pod)
	}
	return pods
}

func clusterOf(nodes []corev1.Node, pods []corev1.Pod) *capacity.Cluster {
	for i := range nodes {
		nodes[i].Name = fmt.Sprintf("node-%d", i)
	}
	return capacity.New(nodes, pods)
}

func each(pods []corev1.Pod, edit func(*corev1.Pod)) []corev1.Pod {
	for i := range pods {
		edit(&pods[i])
	}
	return pods
}

func tainted(key string) func(*corev1.Node) {
	return func(n *corev1.Node) {
		n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule})
	}
}

func cordoned(n *corev1.Node) { n.Spec.Unschedulable = true }

func notReady(n *corev1.Node) {
	n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown}}
}

func inPool(name string) func(*corev1.Node) {
	return func(n *corev1.Node) { n.Labels = map[string]string{"pool": name} }
}

func forPool(name string) func(*corev1.Pod) {
	return func(p *corev1.Pod) { p.Spec.NodeSelector = map[string]string{"pool": name} }
}

func TestCausesAndTheirAdvice(t *testing.T) {
	for name, c := range map[string]struct {
		nodes []corev1.Node
		pods  []corev1.Pod
		gang  []*corev1.Pod
		want  []string
	}{
		"no node has the resource": {nodes: nodes(2, ""), gang: gang(1, "gpu=1"), want: []string{
			"GPUs", "no node offers nvidia.com/gpu",
			"add nodes with 1 nvidia.com/gpu | start the device plugin on the nodes that have the hardware",
		}},
		"there is no node": {gang: gang(1, "gpu=1"), want: []string{"GPUs", "the cluster has no nodes", "add nodes with 1 nvidia.com/gpu"}},
		"smaller Pods would have no room either": {nodes: nodes(1, "gpu=4"), gang: gang(1, "gpu=8"), want: []string{
			"GPUs", "no node is large enough: a Pod needs 8 nvidia.com/gpu, but the largest eligible node has 4", "add nodes with 8 nvidia.com/gpu",
		}},
		"a further node would have another name": {
			nodes: nodes(1, "gpu=1", func(n *corev1.Node) { n.Labels = map[string]string{corev1.LabelHostname: "a"} }), pods: running("chat", "gpu=1", 0),
			gang: gang(1, "gpu=1", func(p *corev1.Pod) { p.Spec.NodeSelector = map[string]string{corev1.LabelHostname: "a"} }), want: []string{
				"GPUs", "the only matching node has 0 of 1 nvidia.com/gpu free, but 1 is needed", "ms/chat is using 1",
				"add nodes with 1 nvidia.com/gpu that the Pods can be scheduled on | scale down ms/chat",
			},
		},
		"a full disk is not to be tolerated": {nodes: nodes(1, "gpu=8", tainted(corev1.TaintNodeDiskPressure)), gang: gang(1, "gpu=8"), want: []string{
			"GPUs", "no node matches", "the taint node.kubernetes.io/disk-pressure:NoSchedule excludes 1 node that would be large enough",
			"wait until the nodes no longer have the taint node.kubernetes.io/disk-pressure:NoSchedule | add nodes with 8 nvidia.com/gpu that the Pods can be scheduled on",
		}},
		"a static Pod is on each node, and cannot be stopped": {
			nodes: nodes(1, ""), gang: gang(1, "cpu=32"), pods: each(running("", "cpu=100m", 0), func(p *corev1.Pod) {
				p.Name, p.OwnerReferences = "kube-proxy", []metav1.OwnerReference{{Kind: "Node", Controller: new(true)}}
			}), want: []string{
				"CPU", "the only matching node has 31900m of 32 cpu free, but 32 are needed", "pod/kube-proxy is using 100m",
				"add nodes with 32 cpu that the Pods can be scheduled on | lower the Pods' cpu requests to 31900m",
			},
		},
		"a model that terminates is scaled down already": {
			nodes: nodes(1, "gpu=8"), gang: gang(1, "gpu=8"),
			pods: slices.Concat(running("chat", "gpu=4", 0), each(running("old", "gpu=4", 0), func(p *corev1.Pod) { p.DeletionTimestamp = &metav1.Time{} })), want: []string{
				"GPUs", "the only matching node has 0 of 8 nvidia.com/gpu free, but 8 are needed", "ms/chat is using 4 and ms/old is using 4",
				"add 1 node like node-0 | scale down ms/chat",
			},
		},
		"GPUs that only a Pod without GPUs may use do not match": {
			nodes: slices.Concat(nodes(1, "gpu=8", inPool("a")), nodes(1, "gpu=8", tainted("team"), inPool("b")), nodes(1, "")),
			gang: slices.Concat(gang(1, "gpu=8"), gang(1, "gpu=8", forPool("a")), gang(1, "cpu=1", func(p *corev1.Pod) {
				p.Spec.Tolerations = []corev1.Toleration{{Key: "team", Operator: corev1.TolerationOpExists}}
			})), want: []string{
				"GPUs", "the only matching node has 8 nvidia.com/gpu in total, but 16 are needed", "the taint team:NoSchedule excludes 1 node that would be large enough",
				"add a toleration for team:NoSchedule | add 1 node like node-0",
			},
		},
		"no node is large enough": {nodes: nodes(4, "gpu=4"), gang: gang(1, "gpu=8"), want: []string{
			"GPUs", "no node is large enough: a Pod needs 8 nvidia.com/gpu, but the largest eligible node has 4",
			"add nodes with 8 nvidia.com/gpu | spread the model over several Pods with at most 4 each",
		}},
		"only nodes without GPUs have the memory": {nodes: slices.Concat(nodes(1, "gpu=1 memory=64Gi"), nodes(1, "")), gang: gang(1, "gpu=1 memory=100Gi"), want: []string{
			"memory", "no node is large enough: a Pod needs 100Gi memory, but the largest eligible node has 64Gi",
			"add nodes with 1 nvidia.com/gpu and 100Gi memory | lower the Pods' memory requests to 64Gi",
		}},
		"a selector": {nodes: nodes(2, "gpu=8", inPool("a")), gang: gang(1, "gpu=1", forPool("b")), want: []string{
			"GPUs", "no node matches", "the nodeSelector or node affinity excludes 2 nodes that would be large enough",
			"change the nodeSelector or node affinity | add nodes with 1 nvidia.com/gpu that the Pods can be scheduled on",
		}},
		"a toleration would not be enough beside a selector": {nodes: nodes(2, "gpu=8", tainted("team")), gang: gang(1, "gpu=1", forPool("b")), want: []string{
			"GPUs", "no node matches", "the nodeSelector or node affinity excludes 2 nodes that would be large enough",
			"add nodes with 1 nvidia.com/gpu that the Pods can be scheduled on",
		}},
		"a taint, a cordon and a lost node": {
			nodes: slices.Concat(nodes(1, "gpu=8"), nodes(1, "gpu=8", tainted("team")), nodes(1, "gpu=8", cordoned), nodes(1, "gpu=8", notReady)),
			gang:  gang(2, "gpu=8"), want: []string{
				"GPUs", "the only matching node has 8 nvidia.com/gpu in total, but 16 are needed",
				"the NotReady state excludes 1 node, cordoning excludes 1 node and the taint team:NoSchedule excludes 1 node that would be large enough",
				"repair the nodes that are not Ready | uncordon the nodes | add a toleration for team:NoSchedule | add 1 node like node-0",
			},
		},
		"too few nodes": {nodes: nodes(2, "gpu=8"), pods: running("llama", "gpu=8", 0), gang: gang(3, "gpu=8"), want: []string{
			"GPUs", "the 2 matching nodes have 16 nvidia.com/gpu in total, but 24 are needed", "add 2 nodes like node-0",
		}},
		"others hold them": {nodes: nodes(4, "gpu=8"), pods: running("llama", "gpu=8", 0, 1, 2), gang: gang(3, "gpu=8"), want: []string{
			"GPUs", "the 4 matching nodes have 8 of 32 nvidia.com/gpu free, but 24 are needed", "ms/llama is using 24",
			"add 2 nodes like node-0 | scale down ms/llama",
		}},
		"the largest holder is not the one to remove": {
			nodes: nodes(2, "gpu=8"), pods: slices.Concat(running("large", "gpu=8", 0), running("small", "gpu=1", 1)), gang: gang(1, "gpu=8"), want: []string{
				"GPUs", "the 2 matching nodes have 7 of 16 nvidia.com/gpu free, but 8 are needed", "ms/large is using 8 and ms/small is using 1",
				"add 1 node like node-0 | scale down ms/small",
			},
		},
		"a model is not told to remove itself": {nodes: nodes(1, "gpu=8"), pods: running("new", "gpu=8", 0), gang: gang(1, "gpu=8"), want: []string{
			"GPUs", "the only matching node has 0 of 8 nvidia.com/gpu free, but 8 are needed", "ms/new is using 8", "add 1 node like node-0",
		}},
		"scattered": {
			nodes: nodes(4, "gpu=8"), gang: gang(1, "gpu=8"),
			pods: each(running("chat", "gpu=2", 0, 1, 2, 3), func(p *corev1.Pod) { p.Namespace = "other" }), want: []string{
				"GPUs", "the 4 matching nodes have 24 nvidia.com/gpu free, but the capacity is fragmented: a Pod needs 8 on one node, and no node has more than 6 free",
				"ms/chat in namespace other is using 8", "add 1 node like node-0 | scale down ms/chat in namespace other",
			},
		},
		"CPU lacks beside free GPUs": {nodes: nodes(1, "gpu=8"), pods: running("batch", "cpu=29500m", 0), gang: gang(1, "gpu=1 cpu=8"), want: []string{
			"CPU", "the only matching node has 2500m of 32 cpu free, but 8 are needed", "ms/batch is using 29500m",
			"add 1 node like node-0 | scale down ms/batch | lower the Pods' cpu requests to 2500m",
		}},
		"the free memory is on another node than the free GPUs": {
			nodes: nodes(2, "gpu=1"), pods: slices.Concat(running("chat", "gpu=1", 0), running("cache", "memory=250Gi", 1)), gang: gang(1, "gpu=1 memory=16Gi"), want: []string{
				"memory", "the 2 matching nodes have 262Gi memory free, but the capacity is fragmented: too few nodes have 16Gi free along with the other resources that a Pod needs", "ms/cache is using 250Gi",
				"add 1 node like node-0 | scale down ms/cache | lower the Pods' memory requests to 6Gi",
			},
		},
		"disk": {nodes: nodes(1, "gpu=8"), pods: running("chat", "ephemeral-storage=80Gi", 0), gang: gang(1, "gpu=1 ephemeral-storage=30Gi"), want: []string{
			"disk", "the only matching node has 20Gi of 100Gi ephemeral-storage free, but 30Gi are needed", "ms/chat is using 80Gi",
			"add 1 node like node-0 | scale down ms/chat | lower the Pods' ephemeral-storage requests to 20Gi",
		}},
		"terminating Pods": {
			nodes: nodes(1, "gpu=8"), gang: gang(1, "gpu=8"),
			pods: each(running("old", "gpu=8", 0), func(p *corev1.Pod) { p.DeletionTimestamp = &metav1.Time{} }), want: []string{
				"GPUs", "the only matching node has 0 of 8 nvidia.com/gpu free, and terminating Pods will free up enough", "ms/old is using 8", "",
			},
		},
		"two pools lack nodes": {
			nodes: slices.Concat(nodes(1, "gpu=8", inPool("a")), nodes(1, "gpu=4", inPool("b"))),
			gang:  slices.Concat(gang(2, "gpu=8", forPool("a")), gang(3, "gpu=4", forPool("b")), gang(1, "cpu=1")), want: []string{
				"GPUs", "the only matching node has 8 nvidia.com/gpu in total, but 16 are needed", "add 1 node like node-0",
				"GPUs", "the only matching node has 4 nvidia.com/gpu in total, but 12 are needed",
				"the nodeSelector or node affinity excludes 1 node that would be large enough", "add 2 nodes like node-1",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			e := clusterOf(c.nodes, c.pods).Estimate(c.gang)
			var got []string
			for _, s := range e.Shortages {
				got = slices.Concat(got, []string{s.Lack()}, s.Why("team"), []string{strings.Join(s.Fixes("team", nil), " | ")})
			}
			if diff := cmp.Diff(c.want, got); diff != "" || e.Verdict != capacity.DoesNotFit {
				t.Errorf("verdict %v; -want +got:\n%s", e.Verdict, diff)
			}
		})
	}
}

func TestVerdicts(t *testing.T) {
	created := func(p *corev1.Pod) {
		p.ResourceVersion, p.Spec.Containers[0].Resources.Requests = "1", p.Spec.Containers[0].Resources.Limits
	}
	urgent := func(p *corev1.Pod) { p.Spec.Priority = ptr.To[int32](10) }
	for name, c := range map[string]struct {
		nodes      []corev1.Node
		pods       []corev1.Pod
		gang       []*corev1.Pod
		isPartial  bool
		want       capacity.Verdict
		notCounted []string
	}{
		"no Pods": {want: capacity.Fits},
		"a placement that a greedy search misses": {
			nodes: slices.Concat(nodes(1, "gpu=4"), nodes(1, "gpu=3")), gang: slices.Concat(gang(1, "gpu=3"), gang(2, "gpu=2")), want: capacity.Fits,
		},
		"a finished Pod holds nothing": {
			nodes: nodes(1, "gpu=1"), pods: each(running("a", "gpu=1", 0), func(p *corev1.Pod) { p.Status.Phase = corev1.PodFailed }),
			gang: gang(1, "gpu=1"), want: capacity.Fits,
		},
		"a Pod without a request fits on an overcommitted node": {nodes: nodes(1, ""), pods: running("a", "gpu=1", 0), gang: gang(1, "gpu=0"), want: capacity.Fits},
		"the node's limit of Pods":                              {nodes: nodes(1, "pods=1"), gang: gang(2, ""), want: capacity.DoesNotFit},
		"an absurd request":                                     {nodes: nodes(1, ""), gang: gang(1000, "cpu=9E memory=8Ei"), want: capacity.DoesNotFit},
		"an init container needs more": {nodes: nodes(1, ""), want: capacity.DoesNotFit, gang: gang(1, "cpu=1", func(p *corev1.Pod) {
			p.Spec.InitContainers = podOf("", "cpu=33").Spec.Containers
		})},
		"admission may yet tolerate the taint of GPUs": {nodes: nodes(1, "gpu=1", tainted(gpu)), gang: gang(1, "gpu=1"), want: capacity.Fits},
		"admission has not tolerated it":               {nodes: nodes(1, "gpu=1", tainted(gpu)), gang: gang(1, "gpu=1", created), want: capacity.DoesNotFit},
		"a Pod tolerates a cordon": {nodes: nodes(1, "", cordoned), want: capacity.Fits, gang: gang(1, "", func(p *corev1.Pod) {
			p.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
		})},
		"only the scheduler knows the memory of a shared GPU": {
			nodes: nodes(1, "volcano.sh/vgpu-number=10"), gang: gang(1, "volcano.sh/vgpu-number=1 volcano.sh/vgpu-memory=3000"),
			want: capacity.Fits, notCounted: []string{"volcano.sh/vgpu-memory"},
		},
		"a DRA driver gives the GPUs that no node lists": {
			nodes: nodes(1, ""), gang: gang(1, "gpu=1"), want: capacity.Fits, notCounted: []string{gpu},
			pods: each(running("a", "gpu=1", 0), func(p *corev1.Pod) {
				p.Status.ExtendedResourceClaimStatus = &corev1.PodExtendedResourceClaimStatus{RequestMappings: []corev1.ContainerExtendedResourceRequest{{ResourceName: gpu}}}
			}),
		},
		"a request names a DeviceClass": {
			nodes: nodes(1, ""), gang: gang(1, "deviceclass.resource.kubernetes.io/a=1"), want: capacity.Fits, notCounted: []string{"deviceclass.resource.kubernetes.io/a"},
		},
		"a sidecar and the overhead add to the containers": {nodes: nodes(1, ""), want: capacity.DoesNotFit, gang: gang(1, "cpu=30", func(p *corev1.Pod) {
			p.Spec.InitContainers, p.Spec.Overhead = podOf("", "cpu=2").Spec.Containers, resources("cpu=1")
			p.Spec.InitContainers[0].RestartPolicy = ptr.To(corev1.ContainerRestartPolicyAlways)
		})},
		"matchFields names one node": {nodes: nodes(2, "gpu=1"), want: capacity.DoesNotFit, gang: gang(2, "gpu=1", func(p *corev1.Pod) {
			term := corev1.NodeSelectorTerm{MatchFields: []corev1.NodeSelectorRequirement{{Key: "metadata.name", Operator: corev1.NodeSelectorOpIn, Values: []string{"node-1"}}}}
			p.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
				RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{term}},
			}}
		})},
		"a claim": {nodes: nodes(1, ""), want: capacity.Fits, notCounted: []string{"volumes"}, gang: gang(1, "", func(p *corev1.Pod) {
			p.Spec.Volumes = []corev1.Volume{{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{}}}
		})},
		"a priority may preempt": {
			nodes: nodes(1, "gpu=1"), pods: running("a", "gpu=1", 0), gang: gang(1, "gpu=1", urgent),
			want: capacity.Unknown, notCounted: []string{"preemption of lower-priority Pods"},
		},
		"an equal priority does not":      {nodes: nodes(1, "gpu=1"), pods: each(running("a", "gpu=1", 0), urgent), gang: gang(1, "gpu=1", urgent), want: capacity.DoesNotFit},
		"unseen Pods may hold the GPUs":   {nodes: nodes(1, "gpu=1"), gang: gang(1, "gpu=1"), isPartial: true, want: capacity.Unknown},
		"unseen Pods cannot add any room": {nodes: nodes(1, "gpu=1"), gang: gang(2, "gpu=1"), isPartial: true, want: capacity.DoesNotFit},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := clusterOf(c.nodes, c.pods)
			cluster.IsPartial = c.isPartial
			if e := cluster.Estimate(c.gang); e.Verdict != c.want || !slices.Equal(e.NotCounted, c.notCounted) {
				t.Errorf("got verdict %v without %q, want %v without %q", e.Verdict, e.NotCounted, c.want, c.notCounted)
			}
		})
	}
}

// fitsSomehow tries every node for every Pod.
func fitsSomehow(c *capacity.Cluster, pods []*corev1.Pod) bool {
	if len(pods) == 0 {
		return true
	}
	requests := capacity.Requests(pods[0])
	take := func(node capacity.Node, sign int64) (isEnough bool) {
		isEnough = true
		for name, amount := range requests {
			node.Free[name] -= sign * amount
			isEnough = isEnough && node.Free[name] >= 0
		}
		return isEnough
	}
	for _, node := range c.Nodes {
		if pool := pods[0].Spec.NodeSelector["pool"]; pool != "" && pool != node.Labels["pool"] || len(node.Spec.Taints) > 0 {
			continue
		}
		fits := take(node, 1) && fitsSomehow(c, pods[1:])
		take(node, -1)
		if fits {
			return true
		}
	}
	return false
}

func TestEstimateAgreesWithTryingEveryPlacement(t *testing.T) {
	counts := map[string]int{}
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 0))
		pools := []string{"a", "b"}
		size := func() string { return fmt.Sprintf("gpu=%d cpu=%d", r.IntN(5), r.IntN(16)) }
		var all []corev1.Node
		var others []corev1.Pod
		for i := range 1 + r.IntN(4) {
			all = append(all, nodes(1, fmt.Sprintf("gpu=%d", 2+r.IntN(7)), inPool(pools[r.IntN(2)]))...)
			if r.IntN(8) == 0 {
				tainted("team")(&all[i])
			}
			for range r.IntN(3) {
				others = append(others, running(fmt.Sprint("m", r.IntN(4)), size(), i)...)
			}
		}
		var pods []*corev1.Pod
		for range 1 + r.IntN(3) {
			var edits []func(*corev1.Pod)
			if r.IntN(4) == 0 {
				edits = append(edits, forPool(pools[r.IntN(2)]))
			}
			pods = append(pods, gang(1+r.IntN(2), size(), edits...)...)
		}
		cluster := clusterOf(all, others)
		e := cluster.Estimate(pods)
		if fits := fitsSomehow(cluster, pods); fits != (e.Verdict == capacity.Fits) || fits == (len(e.Shortages) > 0) {
			t.Fatalf("seed %d: some placement fits: %t; estimate: %+v", seed, fits, e)
		}
		if len(e.Shortages) != 1 {
			continue
		}
		s := e.Shortages[0]
		if len(s.Remove) > 0 {
			counts["removals"]++
			if !fitsSomehow(cluster.Without(func(p *corev1.Pod) bool { return slices.Contains(s.Remove, capacity.OwnerOf(p)) }), pods) {
				t.Errorf("seed %d: removing %v makes no room", seed, s.Remove)
			}
		}
		if s.AddNodes > 0 {
			counts["additions"]++
			example := all[slices.IndexFunc(all, func(n corev1.Node) bool { return n.Name == s.Example })]
			if !fitsSomehow(clusterOf(slices.Concat(all, slices.Repeat([]corev1.Node{example}, s.AddNodes)), others), pods) {
				t.Errorf("seed %d: adding %d nodes like %s makes no room", seed, s.AddNodes, s.Example)
			}
		}
	}
	if counts["removals"] < 100 || counts["additions"] < 100 {
		t.Errorf("too little advice was tried: %v", counts)
	}
}

func TestNeed(t *testing.T) {
	for want, pods := range map[string][]*corev1.Pod{
		"2 Pods without resource requests":                             gang(2, ""),
		"1 Pod with 1 nvidia.com/mig-1g.10gb, 500m cpu and 16G memory": gang(1, "memory=16G cpu=0.5 nvidia.com/mig-1g.10gb=1"),
		"3 Pods with 8 nvidia.com/gpu each, and 1 Pod with 2 cpu":      slices.Concat(gang(1, "cpu=2"), gang(3, "gpu=8")),
		"1 Pod with 1 cpu, and 1 Pod with 2 cpu, and 1 Pod with 3 cpu, and 2 more Pods": slices.Concat(
			gang(1, "cpu=1"), gang(1, "cpu=2"), gang(1, "cpu=3"), gang(2, "cpu=4")),
	} {
		if got := capacity.Need(pods); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestIsGPU(t *testing.T) {
	for name, want := range map[corev1.ResourceName]bool{
		"nvidia.com/gpu.shared": true, "nvidia.com/mig-1g.10gb": true, "amd.com/gpu": true, "amd.com/cpx_nps4": true, "huawei.com/Ascend910": true,
		"nvidia.com/gpumem": false, "huawei.com/Ascend910B-memory": false, "rdma/hca": false, "cpu": false,
	} {
		if got := capacity.IsGPU(name); got != want {
			t.Errorf("IsGPU(%s) = %t, want %t", name, got, want)
		}
	}
}

func TestOwnerOf(t *testing.T) {
	for _, c := range []struct {
		kind, name string
		labels     map[string]string
		want       string
	}{
		{want: "pod/p"},
		{"ReplicaSet", "web-6d4f", map[string]string{"pod-template-hash": "6d4f"}, "deployment/web"},
		{"ReplicaSet", "web", nil, "replicaset/web"},
		{"ReplicaSet", "chat-6d4f", map[string]string{"pod-template-hash": "6d4f", podmeta.LabelVLLMService: "chat"}, "vllm/chat"},
		{"StatefulSet", "big-0", map[string]string{"leaderworkerset.sigs.k8s.io/name": "big"}, "leaderworkerset/big"},
		{"Job", "train", nil, "job/train"},
	} {
		pod := &corev1.Pod{Name: "p", Labels: c.labels}
		if c.kind != "" {
			pod.OwnerReferences = []metav1.OwnerReference{{Kind: c.kind, Name: c.name, Controller: new(true)}}
		}
		if got := capacity.OwnerOf(pod).String(); got != c.want {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
}
