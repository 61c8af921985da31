package console

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/gpustest"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/testing/nodefixtures"
)

func TestAllPodsAreReadOnceAndOnlyIfNeeded(t *testing.T) {
	ns := server.Namespace(t, nil)
	store(t, ns, "llm", 1, 1, true)
	cluster := &gpustest.Cluster{}
	cluster.Node("shared", gpustest.NVIDIA, 8)
	cluster.Pod(server.Namespace(t, nil)+"/job/train", "shared", gpustest.NVIDIA, 6)
	for _, obj := range cluster.Objects() {
		server.Store(t, obj)
	}
	var requests counter
	c := run(t, append(requests.start(t, ns+"/llm"), "--namespace="+ns)...)
	c.await(t, "/", "correct the image")
	c.await(t, "/models/"+ns+"/ms/llm", "correct the image")
	const allPods = "/api/v1/pods"
	if n := requests.take()[allPods]; n != 0 {
		t.Errorf("a model that has its nodes has caused %d requests for all Pods", n)
	}

	role := gangwaytesting.MakeRole("server").Limit(gpustest.NVIDIA, "4")
	f := fixture.New(t, gangwaytesting.MakeModelServing("late").Namespace(ns).SchedulerName("default-scheduler").Role(role.Obj())).Converge()
	pod := f.Pod("late-0-server-0-0")
	pod.Spec.NodeName, pod.Status = "", corev1.PodStatus{}
	pod.Unschedulable(f.Now, "0/1 nodes are available: 1 Insufficient nvidia.com/gpu.")
	f.Reconcile()
	storeFixture(t, f)
	c.await(t, "/models/"+ns+"/ms/late", "job/train")
	c.await(t, "/gpus", "2 of 8 GPUs free")
	c.await(t, "/gpus", "ms/late")
	if n := requests.take()[allPods]; n > 2 {
		t.Errorf("why and the view of GPUs have caused %d requests for all Pods, want one list and one watch", n)
	}
}

func TestGPUsThatOnlyDRAOffers(t *testing.T) {
	if err := server.Client.DeleteAllOf(t.Context(), &corev1.Node{}); err != nil {
		t.Fatal(err)
	}
	server.Store(t, nodefixtures.Node(t, "dra"))
	server.Store(t, nodefixtures.Slice("dra"))
	c := run(t, "--kubeconfig="+server.KubeConfig(t, "admin", "system:masters"), "--cache-dir="+t.TempDir())
	c.await(t, "/gpus", "1 of 1 GPU free")
	c.await(t, "/gpus", "deviceclass/gpu.nvidia.com")
}
