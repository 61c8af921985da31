//go:build kueue

package gateway

import (
	"context"
	"errors"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	// mainWorkload belongs to the first ServingGroup of the model "llm".
	mainWorkload = "llm-0"
	// evictionReason is a gjson path in a Workload.
	evictionReason = `status.conditions.#(type=="Evicted").reason`
)

func TestKueueBackoffEndsWithTheBrokenVersion(t *testing.T) {
	testCorrections(t, "{backoffBaseSeconds: 3600}", "PodsReadyTimeout")
}

func TestKueueDeactivationEndsWithTheBrokenVersion(t *testing.T) {
	testCorrections(t, "{backoffLimitCount: 0}", "DeactivatedDueToRequeuingLimitExceeded")
}

// testCorrections runs Kueue with a requeuingStrategy under which the first timeout holds back a Workload for the rest of the test.
func testCorrections(t *testing.T, requeuingStrategy, reason string) {
	t.Helper()
	runKueue(t, usualKueue+"\nwaitForPodsReady: {timeout: 15s, requeuingStrategy: "+requeuingStrategy+"}")
	setKueueFlag(t, true)
	newBrokenModel := func(t *testing.T) (*team, *model) {
		t.Helper()
		t.Parallel()
		q := newTeam(t, 4)
		m := q.newModel("llm", 1)
		m.role().Replicas = new(int32(2))
		withBehavior(cluster.BehaviorNeverReady)(&m.role().EntryTemplate)
		return q, m
	}

	for _, strategy := range []workloadv1alpha1.RolloutStrategyType{workloadv1alpha1.ServingGroupRollingUpdate, workloadv1alpha1.RoleRollingUpdate} {
		t.Run(string(strategy), func(t *testing.T) {
			q, m := newBrokenModel(t)
			m.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: strategy}
			create(t, m.ModelServing)
			held := q.waitMainWorkload(t, evictionReason, reason)
			q.waitPods(t, m.Name, 0, 4)

			// A Workload from release 0.8.0 has no annotation. Neither the missing annotation nor new Pods may end the backoff of an
			// unchanged model. Kueue ignores the reactivation of a Workload that it has deactivated itself.
			patchWorkload(t, held, `{"metadata": {"annotations": {"gangway.dev/role-templates": null}}, "spec": {"active": true}}`)
			remove(t, &m.pods(t)[0])
			q.waitPods(t, m.Name, 0, 4)
			q.wantRest(t)
			q.wantMainWorkload(t, held)

			m.edit(t, func() { m.role().EntryTemplate.Metadata = nil })
			m.waitSettled(t)
			q.waitMainWorkload(t, "status.schedulingStats", "")
			q.waitUsage(t, 4, 0)
		})
	}

	t.Run("the new version gets a whole timeout of its own, but only one", func(t *testing.T) {
		q, m := newBrokenModel(t)
		create(t, m.ModelServing)
		first := q.waitMainWorkload(t, `status.conditions.#(type=="Admitted").status`, "True")
		q.history.want(t, m.Name, podCounts{Created: 4, Scheduled: 4})
		m.edit(t, func() { m.server().Image += "-2" })
		q.history.want(t, m.Name, podCounts{Created: 8, Scheduled: 8, Deleted: 4})
		q.wantMainWorkload(t, first)

		q.history.want(t, m.Name, podCounts{Created: 16, Scheduled: 12, Deleted: 12})
		if second := q.waitMainWorkload(t, evictionReason, reason); second.GetUID() == first.GetUID() {
			t.Error("the Workload of the first version still exists")
		}
	})

	t.Run("VLLMService", func(t *testing.T) {
		t.Parallel()
		q := newTeam(t, 1)
		s, v := q.newVLLMService(t, "llm")
		v.Spec.PodAnnotations = map[string]string{cluster.BehaviorAnnotation: cluster.BehaviorNeverReady}
		create(t, v)
		// Each Pod has its own Workload, so the successor of an evicted Pod starts at once.
		q.history.want(t, v.Name, podCounts{Created: 2, Scheduled: 2, Deleted: 1})
		edit(t, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.PodAnnotations = nil })
		q.waitAvailable(t, s, 1)
		q.waitUsage(t, 1, 0)
	})
}

func TestKueueDeactivationByAnAdministratorOutlastsChanges(t *testing.T) {
	q := newParallelTeam(t, 4)
	m := q.newModel("llm", 1)
	m.start(t)
	w := q.waitMainWorkload(t, "spec.active", "true")
	patchWorkload(t, w, `{"spec": {"active": false}}`)
	q.waitPods(t, m.Name, 0, 2)

	m.edit(t, func() {
		m.server().Image += "-2"
		m.role().Replicas = new(int32(2))
	})
	q.history.want(t, m.Name, podCounts{Created: 6, Scheduled: 2, Deleted: 4})
	q.wantRest(t)
	q.wantMainWorkload(t, w)
	q.waitUsage(t, 0, 0)

	patchWorkload(t, w, `{"spec": {"active": true}}`)
	m.waitSettled(t)
	q.waitUsage(t, 4, 0)
}

// Kueue never releases the nodes of a PodSet, so the role can grow again only on the nodes that it had before.
func TestKueueTopologyReusesTheNodesOfRemovedReplicas(t *testing.T) {
	q, m := newRoleOnReservedNodes(t)
	m.start(t)
	m.scaleRoleAndSettle(t, 2)
	q.wantRest(t)
	q.waitUsage(t, 4, 0)

	remove(t, &m.pods(t)[0])
	q.history.want(t, m.Name, podCounts{Created: 5, Scheduled: 5, Deleted: 3})
	m.scaleRoleAndSettle(t, 4)
	q.history.want(t, m.Name, podCounts{Created: 7, Scheduled: 7, Deleted: 3})
	q.waitUsage(t, 4, 0)
	for _, pod := range m.pods(t) {
		if assigned := pod.Spec.NodeSelector[corev1.LabelHostname]; assigned != pod.Spec.NodeName {
			t.Errorf("Pod %s runs on node %q, but Kueue assigned %q", pod.Name, pod.Spec.NodeName, assigned)
		}
	}
}

func TestKueueTopologyReleasesTheNodesOfOptionalReplicas(t *testing.T) {
	q, m := newRoleOnReservedNodes(t)
	m.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{m.role().Name: 2}}
	m.start(t)
	m.scaleRoleAndSettle(t, 2)
	job := q.submitJob(t, "training", 1, false)
	q.waitJobRuns(t, job)
	m.scaleRoleAndSettle(t, 3)
	q.waitUsage(t, 4, 0)
	q.history.want(t, m.Name, podCounts{Created: 5, Scheduled: 5, Deleted: 2})
}

// newRoleOnReservedNodes returns a model that has not been created. Its four replicas fill a flavor with topology-aware scheduling.
func newRoleOnReservedNodes(t *testing.T) (*team, *model) {
	t.Helper()
	q := newParallelTeam(t, 4)
	q.addRack(t, 4)
	m := q.newModel("llm", 1)
	m.role().Replicas, m.role().WorkerReplicas, m.role().WorkerTemplate = new(int32(4)), 0, nil
	m.Spec.RecoveryPolicy = workloadv1alpha1.RecoverRole
	return q, m
}

func (m *model) scaleRoleAndSettle(t *testing.T, replicas int32) {
	t.Helper()
	m.edit(t, func() { m.role().Replicas = &replicas })
	m.waitSettled(t)
}

// waitMainWorkload returns the main Workload once it has a value at a gjson path.
func (q *team) waitMainWorkload(t *testing.T, path, want string) *unstructured.Unstructured {
	t.Helper()
	w := kueueObject("Workload", q.namespace, mainWorkload)
	gangwaytesting.Eventually(t, path+" of the Workload", func(ctx context.Context) error {
		err := k8s.Get(ctx, client.ObjectKeyFromObject(w), w)
		return errors.Join(err, gangwaytesting.Equal(want, valueAt(w, path).String()))
	})
	return w
}

// wantMainWorkload checks that a Workload has not been replaced, and that there is no other one.
func (q *team) wantMainWorkload(t *testing.T, want metav1.Object) {
	t.Helper()
	all, err := q.workloads(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if len(all) == 0 || slices.ContainsFunc(all, func(w unstructured.Unstructured) bool { return w.GetUID() != want.GetUID() }) {
		t.Fatalf("the %d Workloads are not just %s with the UID %s", len(all), want.GetName(), want.GetUID())
	}
}

func patchWorkload(t *testing.T, w *unstructured.Unstructured, patch string) {
	t.Helper()
	if err := k8s.Patch(t.Context(), w, client.RawPatch(types.MergePatchType, []byte(patch))); err != nil {
		t.Fatal(err)
	}
}
