//go:build unix

package main

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/gpustest"
	"github.com/gangway-serving/gangway/internal/capacity"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

// BenchmarkGPUs runs the whole commands gpus and why. The API server is another process, so the CPU time is that of the command,
// which includes receiving and decoding the lists.
func BenchmarkGPUs(b *testing.B) {
	for _, size := range []struct {
		nodes int
		isDRA bool
	}{{100, false}, {1000, false}, {100, true}, {1000, true}} {
		nodes := size.nodes
		b.Run(fmt.Sprintf("dra=%t/nodes=%d", size.isDRA, nodes), func(b *testing.B) {
			small := server
			var err error
			server, err = kubetest.StartAPIServer(kubetest.APIServerOptions{})
			if err != nil {
				b.Fatal(err)
			}
			b.Cleanup(func() {
				if err := server.Stop(); err != nil {
					b.Error(err)
				}
				server = small
			})
			c := gpustest.Large(nodes)
			if size.isDRA {
				for i := range c.Nodes {
					status := &c.Nodes[i].Status
					status.Capacity[gpustest.NVIDIA], status.Allocatable[gpustest.NVIDIA] = resource.MustParse("8"), resource.MustParse("8")
				}
			}
			addWaitingModel(c)
			for i := range c.Pods {
				inflate(&c.Pods[i])
			}
			if size.isDRA {
				c.WithDRA()
			}
			for _, obj := range c.Objects() {
				server.Store(b, obj)
			}
			server.Store(b, &aiinfrav1alpha1.VLLMService{
				Namespace: "team-0", Name: "large",
				Spec: aiinfrav1alpha1.VLLMServiceSpec{Image: "registry.example/large", ModelName: "large", ModelPath: "/model"},
			})
			measure := func(want string, times int, args ...string) {
				b.Run(args[0], func(b *testing.B) {
					before := gangwaytesting.CPUTime()
					for b.Loop() {
						if got := run(b, args...); strings.Count(got.Stdout, want) != times {
							b.Fatalf("the output does not have %q %d times: %s%s", want, times, got.Stdout, got.Stderr)
						}
					}
					gangwaytesting.ReportCPU(b, before)
				})
			}
			measure(".compute.internal", nodes, "gpus", "-o", "wide")
			measure("capacity is fragmented", 1, "why", "vllm/large", "-n", "team-0")
		})
	}
}

// addWaitingModel adds a model that needs a whole node, and takes a GPU of each node that is empty.
func addWaitingModel(c *gpustest.Cluster) {
	for i, node := range capacity.New(c.Nodes, c.Pods).Nodes {
		if node.Free.GPUs() == 8 {
			c.Pod(fmt.Sprint("team-0/job/small-", i), node.Name, gpustest.NVIDIA, 1)
		}
	}
	pod := c.Pod("team-0/vllm/large", "", gpustest.NVIDIA, 8)
	pod.Spec.NodeSelector = map[string]string{nvidia.LabelProduct: "NVIDIA-H100-80GB-HBM3"}
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable}}
}

// inflate gives a Pod the size of a real one, which has about 4 kB.
func inflate(pod *corev1.Pod) {
	for i := range 30 {
		pod.Spec.Containers[0].Env = append(pod.Spec.Containers[0].Env, corev1.EnvVar{Name: fmt.Sprint("SETTING_", i), Value: strings.Repeat("x", 30)})
	}
	pod.ManagedFields = []metav1.ManagedFieldsEntry{{
		Manager: "kubelet", Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: "v1", FieldsType: "FieldsV1",
		FieldsV1: metav1.NewFieldsV1(fmt.Sprintf(`{"f:%s":{}}`, strings.Repeat("x", 2000))),
	}}
	if pod.Spec.NodeName != "" {
		*pod = *gangwaytesting.WrapPod(pod, gpustest.Now).Scheduled(gpustest.Now, pod.Spec.NodeName).Ready(gpustest.Now).Obj()
	}
}
