package capacity_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

func TestAdviceNeverStartsBothMechanismsOnANode(t *testing.T) {
	addPluginNode := func(c *draCluster, healthy int) {
		c.nodes = append(c.nodes, nodes(1, fmt.Sprint("gpu=", healthy), func(n *corev1.Node) { n.Name, n.Status.Capacity = "plugin", resources("gpu=1") })...)
	}
	withLimit, withClaim := gang(2, "gpu=1"), gang(2, "", claiming("new"))
	const startPlugin, useClaim, useLimit = "start the device plugin", "with a resource claim", "replace the claim with a limit on nvidia.com/gpu"
	for name, tc := range map[string]struct {
		edit         func(*draCluster)
		pods         []*corev1.Pod
		want, absent string
	}{
		"the node has moved to DRA": {func(*draCluster) {}, withLimit, useClaim, "device plugin"},
		"the kubelet still lists the stopped plugin": {func(c *draCluster) {
			c.nodes[0].Status.Capacity = resources("gpu=2")
		}, withLimit, useClaim, "device plugin"},
		"the plugin of another node is down": {func(c *draCluster) { addPluginNode(c, 0) }, withLimit, startPlugin + " on node plugin", "have the hardware"},
		"the other nodes are too few":        {func(c *draCluster) { addPluginNode(c, 1) }, withLimit, "node dra are offered through DRA", "device plugin"},
		"another vendor uses DRA":            {func(c *draCluster) { c.Slices[0].Spec.Driver = "gpu.amd.com" }, withLimit, startPlugin, "DRA"},
		"ResourceSlices cannot be read": {func(c *draCluster) {
			c.unread = func(o *capacity.DRAObjects) { o.Catalog = &dra.Catalog{IsDenied: true} }
		}, withLimit, "unless they use DRA", useClaim},
		"the node has moved to the plugin": {func(c *draCluster) {
			c.Slices = nil
			addPluginNode(c, 1)
		}, withClaim, useLimit, useClaim},
		"only the selected pool has moved to DRA": {func(c *draCluster) {
			addPluginNode(c, 1)
			inPool("own")(&c.nodes[0])
		}, gang(1, "gpu=1", forPool("own")), useClaim, "device plugin"},
		"only another pool uses DRA": {func(c *draCluster) {
			addPluginNode(c, 1)
			inPool("own")(&c.nodes[1])
		}, gang(2, "gpu=1", forPool("own")), "1 nvidia.com/gpu in total", "DRA"},
		"only the selected pool has moved to the plugin": {func(c *draCluster) {
			addPluginNode(c, 1)
			inPool("own")(&c.nodes[1])
		}, gang(1, "", claiming("new"), forPool("own")), useLimit, "DRA driver"},
		"the DRA driver is down in the selected pool": {func(c *draCluster) {
			c.nodes = append(c.nodes, nodes(1, "", inPool("own"), func(n *corev1.Node) { n.Name = "down" })...)
		}, gang(1, "", claiming("new"), forPool("own")), "too few matching DRA devices are offered on node down", "device plugin"},
		"a GPU of the selected pool is withdrawn": {func(c *draCluster) {
			c.template("two", nvidia.ClaimSpec(dra.ClassGPU, 2))
			c.Slices = append(c.Slices, *nvidia.Slice("own", nvidia.L4, 1))
			c.nodes = append(c.nodes, nodes(1, "", inPool("own"), func(n *corev1.Node) { n.Name = "own" })...)
		}, gang(1, "", claiming("two"), forPool("own")), "check the GPUs and the DRA driver on node own", "device plugin"},
		"the DRA node is only full": {func(c *draCluster) {
			addPluginNode(c, 1)
			c.hold("busy", "dra", "gpu-0 gpu-1", "other")
		}, withClaim, "scale down ms/other", useLimit},
		"the DRA driver is down": {func(c *draCluster) { c.Slices = nil }, withClaim, "restart the vendor's DRA driver", "device plugin"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newDRACluster(nvidia.Slice("dra", nvidia.L4, 2))
			c.template("new", nvidia.ClaimSpec(dra.ClassGPU, 1))
			c.Classes[0].Spec.ExtendedResourceName = nil // Before Kubernetes 1.36, DRA does not satisfy a limit by default.
			tc.edit(c)
			if got := inWords(c.view().Explain(tc.pods)); !strings.Contains(got, tc.want) || strings.Contains(got, tc.absent) {
				t.Errorf("want %q without %q: %s", tc.want, tc.absent, got)
			}
		})
	}
}

func nodeNames(all ...*corev1.Node) (names []string) {
	for _, node := range all {
		if node != nil {
			names = append(names, node.Name)
		}
	}
	return names
}

// A device plugin reports a failed GPU as unhealthy, and a DRA driver taints it.
func TestFailedGPUsCountTheSameUnderBothMechanisms(t *testing.T) {
	seen := map[string]int{}
	for seed := range uint64(300) {
		answers := func(isDRA bool) []string {
			r, c := rand.New(rand.NewPCG(seed, 0)), &draCluster{unread: func(*capacity.DRAObjects) {}}
			var healthy []int
			for i := range 2 + r.IntN(2) {
				gpus := 2 + r.IntN(3)
				healthy = append(healthy, gpus-r.IntN(2))
				c.nodes = append(c.nodes, nodes(1, fmt.Sprint("gpu=", gpus), func(n *corev1.Node) {
					n.Name, n.Status.Capacity = fmt.Sprint("node-", i), resources(fmt.Sprint("gpu=", gpus))
				})...)
				pod := running("m", fmt.Sprint("gpu=", 1+r.IntN(healthy[i])), i)[0]
				pod.Name, pod.ResourceVersion, pod.Spec.Containers[0].Resources.Requests = fmt.Sprint("pod-", i), "1", pod.Spec.Containers[0].Resources.Limits
				c.pods = append(c.pods, pod)
			}
			wanted := gang(1, fmt.Sprint("gpu=", 1+r.IntN(3)))
			if isDRA {
				c.Objects = *nvidia.Migrate(c.nodes, c.pods)
				c.Request("team", &wanted[0].Spec)
				for i := range c.Slices {
					for d := healthy[i]; d < len(c.Slices[i].Spec.Devices); d++ {
						c.Slices[i].Spec.Devices[d].Taints = []resourcev1.DeviceTaint{{Key: "xid", Effect: resourcev1.DeviceTaintEffectNoSchedule}}
					}
				}
			} else {
				for i := range c.nodes {
					c.nodes[i].Status.Allocatable[gpu] = resources(fmt.Sprint("gpu=", healthy[i]))[gpu]
				}
			}
			view := c.view()
			var all []*corev1.Node
			for i := range c.nodes {
				all = append(all, &c.nodes[i])
			}
			large, free := capacity.PossibleNodes(view.Cluster, wanted[0])
			other := capacity.OtherNode(view.DRA, &c.pods[0], slices.Values(all))
			account := strings.ReplaceAll(inWords(view.Explain(wanted)), "deviceclass/gpu.nvidia.com", gpu)
			seen[fmt.Sprint("other node ", other != nil)]++
			seen[fmt.Sprint("free node ", len(free) > 0)]++
			seen[fmt.Sprint("names the failure ", strings.Contains(account, "out of service"))]++
			isUnhealthy := len(capacity.UnhealthyDevices(view.DRA, all[0], &c.pods[0])) > 0
			return []string{fmt.Sprint(nodeNames(large...), nodeNames(free...), nodeNames(other), isUnhealthy), account}
		}
		if diff := cmp.Diff(answers(false), answers(true)); diff != "" {
			t.Fatalf("seed %d: -device plugin +DRA:\n%s", seed, diff)
		}
	}
	for result, count := range seen {
		if len(seen) < 6 || count < 10 {
			t.Errorf("%q is too rare to be tested: %v", result, seen)
		}
	}
}
