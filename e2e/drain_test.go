//go:build !kind

package e2e

import (
	"context"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// kubectl drain moves one group after the other, and each Pod once. With a PodDisruptionBudget, it still retries the
// second Pod of a group when that Pod has been replaced on the other node.
func TestDrainLoadsTheModelOnce(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ strategy, budget bool }{
		"evictionStrategy":    {strategy: true},
		"PodDisruptionBudget": {budget: true},
		"both":                {strategy: true, budget: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ms := singleRole(t, 2, 1)
			if c.strategy {
				ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{EvictionStrategy: &apiextensionsv1.JSON{Raw: []byte(`{"minAvailable": 1}`)}}
			}
			from := addReservedNode(t, ms, "from")
			create(t, ms)
			waitReady(t, ms)
			to := addReservedNode(t, ms.DeepCopy(), "to")
			if c.budget {
				budget := disruptionBudget(ms, 3)
				create(t, budget)
				gangwaytesting.Eventually(t, "the budget allows one eviction", func(ctx context.Context) error {
					if err := k8s.Get(ctx, client.ObjectKeyFromObject(budget), budget); err != nil {
						return err
					}
					return gangwaytesting.Equal(1, budget.Status.DisruptionsAllowed)
				})
			}
			verify, checkReplacements := monitorGroups(t, ms, 2), monitorReplacements(t, ms)

			kubectl(t, "drain", from, "--timeout="+(2*timeout).String())
			waitStable(t, ms)
			verify(1)
			checkReplacements()
			checkNode(t, mustPods(t, ms, nil), to)
		})
	}
}

// addReservedNode adds a node that only ms uses, and restricts ms to such nodes.
func addReservedNode(t *testing.T, ms *workloadv1alpha1.ModelServing, suffix string) string {
	t.Helper()
	const key = "test.gangway.dev/reserved"
	var like corev1.Node
	if err := k8s.Get(t.Context(), client.ObjectKey{Name: cluster.NodeName(0)}, &like); err != nil {
		t.Fatal(err)
	}
	// Other tests count the GPUs of the cluster.
	delete(like.Status.Allocatable, "nvidia.com/gpu")
	node := &corev1.Node{
		Name: ms.Namespace + "-" + suffix, Labels: map[string]string{key: ms.Namespace}, Annotations: like.Annotations,
		Spec:   corev1.NodeSpec{Taints: []corev1.Taint{{Key: key, Effect: corev1.TaintEffectNoSchedule}}},
		Status: corev1.NodeStatus{Capacity: like.Status.Allocatable, Allocatable: like.Status.Allocatable},
	}
	for _, template := range templates(&ms.Spec.Template.Roles[0]) {
		template.Spec.NodeSelector = map[string]string{key: ms.Namespace}
		template.Spec.Tolerations = []corev1.Toleration{{Key: key, Operator: corev1.TolerationOpExists}}
	}
	create(t, node)
	t.Cleanup(func() { _ = k8s.Delete(context.Background(), node) })
	return node.Name
}

// monitorReplacements returns a function that fails the test unless each Pod is the first replacement of its name.
func monitorReplacements(t *testing.T, ms *workloadv1alpha1.ModelServing) (verify func()) {
	t.Helper()
	var before corev1.PodList
	if err := k8s.List(t.Context(), &before, client.InNamespace(ms.Namespace)); err != nil {
		t.Fatal(err)
	}
	w, err := k8s.Watch(t.Context(), &corev1.PodList{}, &client.ListOptions{
		Namespace: ms.Namespace, Raw: &metav1.ListOptions{ResourceVersion: before.ResourceVersion, TimeoutSeconds: ptr.To[int64](600)},
	})
	if err != nil {
		t.Fatal(err)
	}
	return func() {
		t.Helper()
		defer w.Stop()
		current := uids(mustPods(t, ms, nil))
		for event := range w.ResultChan() {
			pod, ok := event.Object.(*corev1.Pod)
			if !ok || event.Type != watch.Added {
				continue
			}
			if pod.UID != current[pod.Name] {
				t.Fatalf("Pod %q was replaced more than once", pod.Name)
			}
			if delete(current, pod.Name); len(current) == 0 {
				return
			}
		}
		t.Fatalf("these Pods were not replaced: %v", current)
	}
}
