//go:build kind

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// A node without power cannot confirm that its Pods have ended, so they stay in Terminating.
func TestGangOfAStoppedNodeFormsOnAnotherNode(t *testing.T) {
	for name, giveUp := range map[string]func(t *testing.T, node string){
		// The five minutes before a forced deletion are shortened, by moving their begin to an earlier time.
		"unreachable for more than 5 minutes": func(t *testing.T, node string) { moveUnreachableTaint(t, node, -5*time.Minute) },
		"deleted":                             func(t *testing.T, node string) { kubectl(t, "delete", "node", node) },
	} {
		t.Run(name, func(t *testing.T) {
			node := workerNodes(t)[0]
			survive(t, node)
			ms := singleRole(t, 1, 1)
			prefer(ms, node)
			tolerateLostNode(ms, 1)
			create(t, ms)
			waitReady(t, ms)
			before := mustPods(t, ms, nil)
			checkNode(t, before, node)

			start := stopNode(t, node)
			stopped := time.Now()
			waitPod(t, ms, "in Terminating", func(p *corev1.Pod) bool { return p.DeletionTimestamp != nil })
			// The grace period of the Pods ends after 5 s.
			keepsPods(t, ms, uids(before), 10*time.Second)

			giveUp(t, node)
			waitReplaced(t, ms, uids(before), func(corev1.Pod) bool { return true })
			waitReady(t, ms)
			after := uids(mustPods(t, ms, nil))

			start()
			gangwaytesting.Eventually(t, "the gang runs on another node", func(ctx context.Context) error { return runningPods(ctx, ms, node) })
			keepsPods(t, ms, after, 5*time.Second)
			waitReady(t, ms)
			checkWebhooksAfterReturn(t, node, stopped)
		})
	}
}

// Nothing is shortened here, so the test waits for Kubernetes to notice the silence, and then for a minute.
func TestReplicaOfAStoppedNodeGetsAStandIn(t *testing.T) {
	node := workerNodes(t)[0]
	survive(t, node)
	ms := singleRole(t, 1, 1)
	gangwaytesting.ChangeSpec(ms, "maxSurge", "1")
	prefer(ms, node)
	create(t, ms)
	waitReady(t, ms)
	before := mustPods(t, ms, nil)
	checkNode(t, before, node)

	start := stopNode(t, node)
	stopped := time.Now()
	var standIn corev1.Pod
	gangwaytesting.EventuallyWithin(t, 4*time.Minute, "the stand-in serves", func(ctx context.Context) error {
		list, err := pods(ctx, ms, nil)
		i := slices.IndexFunc(list, inGroup("single-1"))
		if i < 0 {
			return errors.Join(errors.New("it has no Pod"), err)
		}
		standIn = list[i]
		err = k8s.Get(ctx, client.ObjectKeyFromObject(ms), ms)
		return errors.Join(err, gangwaytesting.Equal(int32(1), ms.Status.AvailableReplicas))
	})
	var lost corev1.Node
	if err := k8s.Get(t.Context(), client.ObjectKey{Name: node}, &lost); err != nil {
		t.Fatal(err)
	}
	since, _ := nodestate.UnreachableSince(&lost)
	if delay := standIn.CreationTimestamp.Sub(since); delay < time.Minute || delay > time.Minute+5*time.Second {
		t.Errorf("the stand-in was created after the node had been unreachable for %s, want 60 to 65 seconds", delay)
	}
	if old := slices.DeleteFunc(mustPods(t, ms, nil), inGroup("single-1")); len(old) != len(before) {
		t.Errorf("%d of the %d Pods of the lost node are left, want no force deletion yet", len(old), len(before))
	}

	start()
	gangwaytesting.Eventually(t, "only the stand-in is left", func(ctx context.Context) error {
		list, err := pods(ctx, ms, nil)
		return errors.Join(err, gangwaytesting.Equal(0, len(slices.DeleteFunc(list, inGroup("single-1")))))
	})
	waitReady(t, ms)
	checkWebhooksAfterReturn(t, node, stopped)
}

// moveUnreachableTaint changes since when a node is unreachable.
func moveUnreachableTaint(t *testing.T, name string, by time.Duration) {
	t.Helper()
	gangwaytesting.Eventually(t, "the node's taint", func(ctx context.Context) error {
		var node corev1.Node
		if err := k8s.Get(ctx, client.ObjectKey{Name: name}, &node); err != nil {
			return err
		}
		found := false
		for i := range node.Spec.Taints {
			if taint := &node.Spec.Taints[i]; taint.Key == corev1.TaintNodeUnreachable && taint.TimeAdded != nil {
				taint.TimeAdded.Time, found = taint.TimeAdded.Add(by), true
			}
		}
		if !found {
			return fmt.Errorf("node %s is not unreachable", name)
		}
		return k8s.Update(ctx, &node)
	})
}

// runningPods returns nil if the kubelet of a node runs no Pod of the ModelServing's Namespace.
func runningPods(ctx context.Context, ms *workloadv1alpha1.ModelServing, node string) error {
	out, err := runKubectl(ctx, "get", "--raw=/api/v1/nodes/"+node+"/proxy/runningpods/")
	if err != nil {
		return err
	}
	var list corev1.PodList
	if err := json.Unmarshal([]byte(out), &list); err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	for i := range list.Items {
		if list.Items[i].Namespace == ms.Namespace {
			return fmt.Errorf("the containers of Pod %q still run on node %s", list.Items[i].Name, node)
		}
	}
	return nil
}
