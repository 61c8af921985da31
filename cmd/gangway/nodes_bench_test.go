package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// BenchmarkNodes compares the memory of two managers that see a cluster grow to 1,000 nodes, and then start a model of 100 Pods.
func BenchmarkNodes(b *testing.B) {
	if *releaseProgram == "" || *checkoutProgram == "" {
		b.Skip("there is no -release or -checkout; run make bench-manager")
	}
	log.SetLogger(logr.Discard())
	var release float64
	b.Run("release", func(b *testing.B) { release = measureNodes(b, *releaseProgram, 1000) })
	b.Run("checkout", func(b *testing.B) {
		more := measureNodes(b, *checkoutProgram, 1000) - release
		if release > 0 && more > 10 {
			b.Errorf("the manager takes %.1f MiB more than the release, want at most 10", more)
		}
	})
	b.Run("without-nodes", func(b *testing.B) { measureNodes(b, *checkoutProgram, 0) })
}

// measureNodes returns the peak of the manager's memory in MiB.
func measureNodes(b *testing.B, program string, nodes int) float64 {
	api, err := kubetest.StartAPIServer(kubetest.APIServerOptions{})
	must(b, err)
	b.Cleanup(func() { must(b, api.Stop()) })
	ns := api.Namespace(b, nil)
	pid := startInstalled(b, api, program, ns)
	for i := range nodes {
		must(b, api.Client.Create(b.Context(), gpuNode(i)))
	}
	kubetest.StartKubelet(b, api, ns, time.Now)
	ms := gangwaytesting.MakeModelServing("llm").Replicas(100).Role(gangwaytesting.MakeRole("main").Port(8000).Obj()).Obj()
	ms.Namespace, ms.UID = ns, ""
	must(b, api.Client.Create(b.Context(), ms))
	gangwaytesting.Eventually(b, "the model is available", func(ctx context.Context) error {
		err := api.Client.Get(ctx, client.ObjectKeyFromObject(ms), ms)
		return errors.Join(err, gangwaytesting.Equal(*ms.Spec.Replicas, ms.Status.AvailableReplicas))
	})
	idleCPU(b, pid)
	peak := procSum(b, pid, "status", `VmHWM:\s+(\d+)`) / 1024
	b.ReportMetric(peak, "peak-MiB")
	return peak
}

// gpuNode has as many labels as feature discovery gives a node with GPUs, and as many images as a kubelet reports. One node in ten
// has a notice.
func gpuNode(i int) *corev1.Node {
	node := &corev1.Node{Name: fmt.Sprintf("ip-10-0-%d-%d.eu-west-1.compute.internal", i/250, i%250)}
	for n := range 120 {
		metav1.SetMetaDataLabel(&node.ObjectMeta, fmt.Sprint("feature.node.kubernetes.io/cpu-cpuid.FEATURE", n), "true")
	}
	metav1.SetMetaDataAnnotation(&node.ObjectMeta, "nfd.node.kubernetes.io/feature-labels", strings.Repeat("cpu-cpuid.FEATURE,", 120))
	for n := range 50 {
		image := fmt.Sprint("registry.example.com/team/image-", n)
		node.Status.Images = append(node.Status.Images, corev1.ContainerImage{Names: []string{fmt.Sprintf("%s@sha256:%064d", image, n), image + ":v1"}})
	}
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue, Reason: "KubeletReady", Message: "kubelet is posting ready status"}}
	node.Spec.Taints = []corev1.Taint{{Key: "nvidia.com/gpu", Effect: corev1.TaintEffectNoSchedule}}
	if i%10 == 0 {
		node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: "karpenter.sh/disrupted", Effect: corev1.TaintEffectNoSchedule})
	}
	return node
}
