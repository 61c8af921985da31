package gpus

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/census"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/gpustest"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/devices"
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

func TestAUserWhoMayNotListSlicesGetsANote(t *testing.T) {
	c := gpustest.Small().WithDRA()
	in, objects := c.Input(), c.DRA.Read()
	objects.Catalog = &devices.Catalog{IsDenied: true}
	in.View = capacity.NewView(&corev1.NodeList{Items: c.Nodes}, c.Pods, capacity.Rules{DRA: capacity.NewDRA(objects, c.Pods)})
	got := census.Of(in)
	want := []string{"the numbers of total and free DRA devices are unknown because you do not have permission to list ResourceSlices and DeviceClasses"}
	if !slices.Equal(got.Gaps, want) || len(got.Pools) != 1 || got.Pools[0].Held != 20 || got.Pools[0].Free != nil {
		t.Errorf("got the notes %q and the types %+v", got.Gaps, got.Pools)
	}
}
