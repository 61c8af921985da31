package controllers_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestADrainSurgesWhileItsNodeIsCordoned(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := gangwaytesting.ParseSpec("m", "replicas=1 maxSurge=1 roles=a:1:0")
	ms.ObjectMeta = metav1.ObjectMeta{Name: "m", Namespace: env.ns}
	env.create(ms)
	env.waitForAvailable(ms, 1)
	node := &corev1.Node{Name: env.kubelet.Node}
	cordon := func(on bool) {
		env.get(node)
		node.Spec.Unschedulable = on
		env.must(env.client.Update(background, node))
	}
	// The record of the webhook can arrive before the cordon.
	env.must(retry.RetryOnConflict(conflicts, func() error {
		env.get(ms)
		pods := []string{"m-0-a-0-0"}
		ms.Status.Drains = []workloadv1alpha1.DrainStatus{{Node: node.Name, Pods: pods, Refused: pods, Time: metav1.Now()}}
		return env.client.Status().Update(background, ms)
	}))
	cordon(true)
	env.waitForAvailable(ms, 2)
	cordon(false)
	env.waitForAvailable(ms, 1)
	if pods := env.pods(ms); pods["m-0-a-0-0"] == nil {
		t.Errorf("the Pods are %v; the one that was not evicted must stay", uids(pods))
	}
}
