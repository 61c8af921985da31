package gpus

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/gpustest"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

func TestDRAGivesTheSameOutputAsTheDevicePlugin(t *testing.T) {
	for _, newCluster := range []func() *gpustest.Cluster{gpustest.Small, func() *gpustest.Cluster { return gpustest.Large(100) }} {
		got := strings.ReplaceAll(output(t, newCluster().WithDRA(), "json"), "deviceclass/gpu.nvidia.com", string(gpustest.NVIDIA))
		if diff := cmp.Diff(output(t, newCluster(), "json"), got); diff != "" {
			t.Errorf("-device plugin +DRA:\n%s", diff)
		}
	}
}

func TestBothMechanismsInOneCluster(t *testing.T) {
	c := &gpustest.Cluster{}
	c.Node("dra", gpustest.NVIDIA, 8)
	c.Node("sliced", gpustest.NVIDIA, 0)
	c.Pod("chat/ms/llama", "dra", gpustest.NVIDIA, 2)
	c.Pod("chat/ms/deepseek", "", gpustest.NVIDIA, 8).Spec.NodeSelector = map[string]string{nvidia.LabelProduct: "NVIDIA-H100-80GB-HBM3"}
	c.WithDRA()
	c.Node("plugin", gpustest.NVIDIA, 4, nvidia.LabelProduct+"=NVIDIA-L4")
	c.Pod("chat/vllm/embeddings", "plugin", gpustest.NVIDIA, 1)
	hold := func(name, node, device string, pods ...*corev1.Pod) {
		c.DRA.Claims = append(c.DRA.Claims, *nvidia.Allocated("research", name, node, []string{device}, pods...))
	}
	extended := c.Pod("research/job/extended", "dra", gpustest.NVIDIA, 1)
	extended.Status.ExtendedResourceClaimStatus = &corev1.PodExtendedResourceClaimStatus{
		RequestMappings: []corev1.ContainerExtendedResourceRequest{{ResourceName: string(gpustest.NVIDIA)}},
	}
	hold("extended", "dra", "gpu-2", extended)
	hold("notebook", "dra", "gpu-3")
	c.DRA.Slices[0].Spec.Devices[7].Taints = []resourcev1.DeviceTaint{{Key: "xid", Effect: resourcev1.DeviceTaintEffectNoExecute}}
	c.DRA.Slices = append(c.DRA.Slices, *nvidia.MIGSlice("sliced", nvidia.A100, "1g.10gb", "1g.10gb", "3g.40gb"))
	var sharers []*corev1.Pod
	for range 2 {
		pod := c.Pod("research/job/shared", "sliced", corev1.ResourceCPU, 1)
		pod.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimName: new("shared")}}
		sharers = append(sharers, pod)
	}
	hold("shared", "sliced", "gpu-0-mig-1g10gb-0", sharers...)
	gangwaytesting.Golden(t, "testdata/dra-wide.txt", []byte(output(t, c, "wide")))
}

func TestASharedGPUIsStoppingOnlyIfAllOfItsPodsAre(t *testing.T) {
	for terminating, want := range map[[2]bool]string{{true, false}: "", {false, true}: "", {true, true}: "stopping"} {
		c := &gpustest.Cluster{}
		c.Node("node", gpustest.NVIDIA, 1)
		c.WithDRA()
		var sharers []*corev1.Pod
		for _, isTerminating := range terminating {
			pod := c.Pod("research/job/shared", "node", corev1.ResourceCPU, 1)
			pod.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimName: new("shared")}}
			if isTerminating {
				pod.DeletionTimestamp = &metav1.Time{}
			}
			sharers = append(sharers, pod)
		}
		c.DRA.Claims = append(c.DRA.Claims, *nvidia.Allocated("research", "shared", "node", []string{"gpu-0"}, sharers...))
		if h := allocation.Of(c.Input()).Pools[0].Holders[0]; h.State() != want || h.GPUs != 1 || h.Pods != 2 {
			t.Errorf("terminating Pods %v: got %+v, want the state %q", terminating, h, want)
		}
	}
}

func TestAUserWhoMayNotListSlicesGetsANote(t *testing.T) {
	c := gpustest.Small().WithDRA()
	in, objects := c.Input(), c.DRA.Read()
	objects.Catalog = &dra.Catalog{IsDenied: true}
	in.View = capacity.NewView(&corev1.NodeList{Items: c.Nodes}, c.Pods, capacity.Rules{DRA: capacity.NewDRA(objects, c.Pods)})
	got := allocation.Of(in)
	want := []string{"the numbers of total and free DRA devices are unknown because you do not have permission to list ResourceSlices and DeviceClasses"}
	if !slices.Equal(got.Gaps, want) || len(got.Pools) != 1 || got.Pools[0].Held != 20 || got.Pools[0].Free != nil {
		t.Errorf("got the notes %q and the types %+v", got.Gaps, got.Pools)
	}
}

func TestAGPUCountsOnceWhateverOffersIt(t *testing.T) {
	gpus := func(n int64) corev1.ResourceList {
		return corev1.ResourceList{gpustest.NVIDIA: *resource.NewQuantity(n, resource.DecimalSI)}
	}
	addPlugin := func(c *gpustest.Cluster, healthy int64) {
		c.Nodes[0].Status.Capacity = gpus(8)
		maps.Copy(c.Nodes[0].Status.Allocatable, gpus(healthy))
	}
	type counts struct {
		total, held, free int64
		types             int
		isContested       bool
	}
	for name, tc := range map[string]struct {
		edit func(*gpustest.Cluster)
		want counts
	}{
		"both mechanisms":        {func(c *gpustest.Cluster) { addPlugin(c, 8) }, counts{8, 2, 6, 1, true}},
		"the plugin has stopped": {func(c *gpustest.Cluster) { addPlugin(c, 0) }, counts{8, 2, 6, 1, false}},
		"Pods of both mechanisms": {func(c *gpustest.Cluster) {
			addPlugin(c, 8)
			c.Pod("chat/ms/old", "node", gpustest.NVIDIA, 3)
		}, counts{8, 5, 3, 2, true}},
		"a Pod outlives the plugin": {func(c *gpustest.Cluster) { c.Pod("chat/ms/old", "node", gpustest.NVIDIA, 3) }, counts{8, 5, 3, 2, true}},
		"an allocated GPU is withdrawn": {func(c *gpustest.Cluster) {
			c.DRA.Slices[0].Spec.Devices = c.DRA.Slices[0].Spec.Devices[1:]
		}, counts{8, 2, 6, 1, false}},
	} {
		t.Run(name, func(t *testing.T) {
			c := &gpustest.Cluster{}
			c.Node("node", gpustest.NVIDIA, 8)
			c.Pod("chat/ms/llama", "node", gpustest.NVIDIA, 2)
			tc.edit(c.WithDRA())
			counted := allocation.Of(c.Input())
			got := counts{types: len(counted.Pools), isContested: strings.Contains(strings.Join(counted.Gaps, ""), "device plugin")}
			for _, pool := range counted.Pools {
				got.total, got.held, got.free = got.total+*pool.Total, got.held+pool.Held, got.free+*pool.Free
			}
			if got != tc.want {
				t.Errorf("got %+v, want %+v", got, tc.want)
			}
		})
	}
}
