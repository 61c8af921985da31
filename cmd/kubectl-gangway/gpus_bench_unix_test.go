//go:build unix

package main

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/gpustest"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// BenchmarkGPUs runs the whole command. The API server is another process, so the CPU time is that of the command,
// which includes receiving and decoding the lists.
func BenchmarkGPUs(b *testing.B) {
	for _, nodes := range []int{100, 1000} {
		b.Run(fmt.Sprint("nodes=", nodes), func(b *testing.B) {
			small := server
			var err error
			if server, err = gangwaytesting.StartAPIServer(gangwaytesting.APIServerOptions{}); err != nil {
				b.Fatal(err)
			}
			b.Cleanup(func() {
				if err := server.Stop(); err != nil {
					b.Error(err)
				}
				server = small
			})
			c := gpustest.Large(nodes)
			for i := range c.Pods {
				inflate(&c.Pods[i])
			}
			for _, obj := range c.Objects() {
				server.Store(b, obj)
			}
			before := gangwaytesting.CPUTime()
			for b.Loop() {
				if got := run(b, "gpus", "-o", "wide"); strings.Count(got.Stdout, ".compute.internal") != nodes {
					b.Fatalf("not each node has a line: %s", got.Stderr)
				}
			}
			gangwaytesting.ReportCPU(b, before)
		})
	}
}

// inflate gives a Pod the size of a real one, which has about 4 kB.
func inflate(pod *corev1.Pod) {
	for i := range 30 {
		pod.Spec.Containers[0].Env = append(pod.Spec.Containers[0].Env, corev1.EnvVar{Name: fmt.Sprint("SETTING_", i), Value: strings.Repeat("x", 30)})
	}
	pod.ManagedFields = []metav1.ManagedFieldsEntry{{
		Manager: "kubelet", Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: "v1", FieldsType: "FieldsV1",
		FieldsV1: &metav1.FieldsV1{Raw: fmt.Appendf(nil, `{"f:%s":{}}`, strings.Repeat("x", 2000))},
	}}
	if pod.Spec.NodeName != "" {
		*pod = *gangwaytesting.WrapPod(pod, gpustest.Now).Scheduled(gpustest.Now, pod.Spec.NodeName).Ready(gpustest.Now).Obj()
	}
}
