//go:build !kind

package e2e

import (
	"context"
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestPodOnADeletedNodeIsForceDeleted(t *testing.T) {
	gangwaytesting.Variant(t)
	var template corev1.Node
	if err := k8s.Get(t.Context(), client.ObjectKey{Name: cluster.NodeName(0)}, &template); err != nil {
		t.Fatal(err)
	}
	node := &corev1.Node{
		Name:        "to-delete",
		Labels:      map[string]string{"type": "kwok"},
		Annotations: template.Annotations,
		Status:      corev1.NodeStatus{Capacity: template.Status.Capacity, Allocatable: template.Status.Allocatable},
	}
	create(t, node)
	t.Cleanup(func() { _ = k8s.Delete(context.Background(), node) })
	gangwaytesting.Eventually(t, "the new node", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(node), node); err != nil {
			return err
		}
		for _, c := range node.Status.Conditions {
			if c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue && len(node.Spec.Taints) == 0 {
				return nil
			}
		}
		return errors.New("the node is not ready")
	})

	ms := singleRole(t, 1, 0)
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.TerminationGracePeriodSeconds = ptr.To[int64](1)
	prefer(ms, node.Name)
	create(t, ms)
	waitReady(t, ms)
	list := mustPods(t, ms, nil)
	checkNode(t, list, node.Name)
	old := list[0]

	// Without a kubelet the Pod stays in Terminating. An annotation of the Node could take effect too late.
	annotate(t, &old, map[string]string{cluster.StopDelayAnnotation: "10m"})
	remove(t, &old)
	remove(t, node)
	waitReplaced(t, ms, uids(list), hasName(old.Name))
}
