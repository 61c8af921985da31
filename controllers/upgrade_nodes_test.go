package controllers_test

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

// TestRecordModelsThatLeaveNodes in package e2e records the models. The upgrade must not change any object, and each move or
// replacement must then continue from its recorded stage.
func TestUpgradeContinuesMovesAndReplacements(t *testing.T) {
	t.Parallel()
	gangwaytesting.ForEachRelease(t, "models-that-leave-nodes.yaml", func(t *testing.T, recorded []byte) {
		recorded, nodes := withOwnNodes(t, recorded)
		now := time.Now()
		env, objects := newRecordedEnv(t, kubetest.AsIfRecordedAt(t, now, "lastTransitionTime", recorded))
		env.clock.frozen.Store(&now) // No deadline passes, however slow the test is.
		env.startKubelet()
		env.store(objects)
		model := func(name string) *workloadv1alpha1.ModelServing {
			ms := &workloadv1alpha1.ModelServing{Namespace: env.ns, Name: name}
			env.get(ms)
			return ms
		}
		failing, moving, moved, replaced := model("failing"), model("moving"), model("moved"), model("replaced")
		env.createNodes(nodes, replaced.Status.StandIns[0].Node)

		env.expectUpgradeKeeps(objects)

		env.clock.frozen.Store(nil)
		// Two failed startups were recorded, so the third one moves the replica.
		suspected := failing.Status.FailedStarts[0].Nodes[0].Node
		env.expectNewPodAvoids(failing, suspected, env.failStartup)

		// When a move succeeds, the model remembers the node that the replica has left.
		move, before := moving.Status.FailedStarts[0].Moves[0], env.pods(moving)
		env.kubelet.SetReady("moving-0-server-0-0", true)
		env.waitForAvailable(moving, 1)
		env.must(gangwaytesting.Equal([]workloadv1alpha1.MoveStatus{move}, moving.Status.AvoidedNodes))
		env.expectKept(moving, before, "")

		env.expectNewPodAvoids(moved, moved.Status.AvoidedNodes[0].Node, func(pod *corev1.Pod) { env.delete(pod) })

		// The old replica serves until its node is terminated, and then the replacement takes its place.
		before = env.pods(replaced)
		env.kubelet.SetReady("replaced-1-server-0-0", true)
		env.waitForAvailable(replaced, 2)
		env.expectKept(replaced, before, "")
		env.delete(before["replaced-0-server-0-0"])
		env.waitForAvailable(replaced, 1)
		delete(before, "replaced-0-server-0-0")
		env.must(gangwaytesting.Equal(uids(before), uids(env.pods(replaced))))
	})
}

var recordedNode = regexp.MustCompile(`\bnode-\d+\b`)

// withOwnNodes gives the nodes of a record unique names, because all tests share one set of Nodes. It also returns the new names.
func withOwnNodes(t *testing.T, recorded []byte) (renamed []byte, nodes []string) {
	t.Helper()
	suffix, found := "-of-"+shared.Namespace(t, nil), sets.New[string]()
	renamed = recordedNode.ReplaceAllFunc(recorded, func(name []byte) []byte {
		found.Insert(string(name) + suffix)
		return []byte(string(name) + suffix)
	})
	return renamed, sets.List(found)
}

// createNodes creates Ready nodes, and taints one of them as Karpenter does before it terminates a node.
func (env *testEnv) createNodes(nodes []string, terminating string) {
	env.Helper()
	for _, name := range nodes {
		node := &corev1.Node{
			Name: name,
			Status: corev1.NodeStatus{
				Allocatable: corev1.ResourceList{corev1.ResourcePods: resource.MustParse("110")},
				Conditions:  []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}},
			},
		}
		env.must(env.client.Create(env.Context(), node))
		env.Cleanup(func() { env.must(env.client.Delete(background, node)) })
		node.Spec.Taints = nil // The API server marks a new Node as not ready, and no node controller removes that taint here.
		if name == terminating {
			node.Spec.Taints = []corev1.Taint{{Key: "karpenter.sh/disrupted", Effect: corev1.TaintEffectNoSchedule}}
		}
		env.must(env.client.Update(env.Context(), node))
	}
}

// failStartup ends the current run of a Pod's engine with an error, and restarts the container.
func (env *testEnv) failStartup(pod *corev1.Pod) {
	env.Helper()
	env.kubelet.Update(pod.Name, func(pod *corev1.Pod) {
		engine := &pod.Status.ContainerStatuses[0]
		began := engine.State.Running.StartedAt
		ended := metav1.NewTime(began.Add(time.Second))
		if now := metav1.Now(); ended.Before(&now) {
			ended = now
		}
		engine.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1, StartedAt: began, FinishedAt: ended}
		engine.State.Running.StartedAt = ended
		engine.RestartCount++
	})
}

// expectNewPodAvoids disrupts the only Pod of a model. The Pod that replaces it must keep the revision and prefer other nodes.
func (env *testEnv) expectNewPodAvoids(ms *workloadv1alpha1.ModelServing, node string, disrupt func(*corev1.Pod)) {
	env.Helper()
	name := ms.Name + "-0-server-0-0"
	old := env.pods(ms)[name]
	disrupt(old)
	var pod *corev1.Pod
	gangwaytesting.Eventually(env, name+" is recreated", func(context.Context) error {
		if pod = env.pods(ms)[name]; pod == nil || pod.UID == old.UID {
			return errors.New("there is no new Pod")
		}
		return nil
	})
	env.must(gangwaytesting.Equal(old.Labels[names.LabelRevision], pod.Labels[names.LabelRevision]))
	avoidsNode := func(term corev1.PreferredSchedulingTerm) bool {
		return slices.ContainsFunc(term.Preference.MatchFields, func(r corev1.NodeSelectorRequirement) bool {
			return r.Operator == corev1.NodeSelectorOpNotIn && slices.Contains(r.Values, node)
		})
	}
	if a := pod.Spec.Affinity; a == nil || a.NodeAffinity == nil || !slices.ContainsFunc(a.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution, avoidsNode) {
		env.Errorf("the new Pod %q does not avoid node %q: %v", name, node, a)
	}
}
