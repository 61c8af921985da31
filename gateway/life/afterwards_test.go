package life_test

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file checks invariant 8: once all failures have ended, the model returns to its normal state.

// checkNoDrainIsLeft checks that every server gets requests, that no Pod still has a drain annotation or a deletion
// cost, and that requests are not being buffered. It expects a healthy model at rest, whose rollout may be unfinished
// because it is held back.
func (w *world) checkNoDrainIsLeft() {
	m := editable(w.model())
	for _, p := range w.pods() {
		if w.isRouted() && m.isServer(p) && !slices.Contains(w.served, p) {
			w.violate("unused server: Pod %s is Ready, and gets no requests", p.Name)
		}
		if podreport.DrainKey(p) != "" || p.Annotations[corev1.PodDeletionCost] != "" {
			w.violate("drain left: Pod %s has the annotations %v", p.Name, p.Annotations)
		}
	}
	if w.scaleToZeroSettings().HoldsRequests {
		w.violate("requests held: the model takes no turn")
	}
}

// isServer reports whether p is a Pod that the Gateway is meant to send requests to, as opposed to a worker Pod or a
// Pod of a role that is not routed.
func (m manifest) isServer(p *corev1.Pod) bool {
	if m.ms == nil {
		return true
	}
	ref := m.ms.Spec.GatewayRef
	isOfRole := ref.PrefillDecode != nil || p.Labels[names.LabelRole] == cmp.Or(ref.Role, m.ms.Spec.Template.Roles[0].Name)
	return isOfRole && p.Labels[names.LabelEntry] == names.EntryValue
}

// endTroubles is the last step of every life without a team. It removes everything that keeps the model from serving,
// lets all backoffs expire, and checks that the model has fully recovered.
func (w *world) endTroubles() {
	w.tell("# All troubles end, and a request comes.")
	w.activate()
	w.setCapacity("has-room")
	w.repairNodes()
	w.finishNodeDrains()
	w.apply(manifest.fix)
	if **editable(w.model()).replicas == 0 {
		w.scale("1")
	}
	if len(w.failing) > 0 {
		w.play("hour") // The crash backoffs last longer than a "rest" step waits.
	}
	w.play("rest", "hour", "rest")
	w.checkPodsFollowSpec()
	w.checkNoRecordIsLeft()
}

// finishNodeDrains deletes the Pods on cordoned nodes whose replacement replicas are waiting for the eviction. Some
// releases have recorded a model in this state.
func (w *world) finishNodeDrains() {
	ms := w.modelServing()
	if ms == nil {
		return
	}
	for _, replacement := range ms.Status.StandIns {
		for _, p := range w.pods() {
			if replacement.Node != "" && named[*corev1.Node](w.store, replacement.Node).Spec.Unschedulable && p.Spec.NodeName == replacement.Node {
				w.tell("kubectl delete pod %s", p.Name)
				w.noteFailure([]*corev1.Pod{p})
				w.delete(p)
			}
		}
	}
}

// fix undoes the edits that keep the model from serving or its rollout from finishing: a failing image, missing weights
// or a missing draft model, a pause and a partition.
func (m manifest) fix() {
	for _, c := range m.containers {
		*c.image = strings.TrimSuffix(failingTags.ReplaceAllString(*c.image, ""), flawOf(*c.image).tag)
	}
	if m.lacksDraft() {
		m.setDraft("")
	}
	if m.lacksWeights() {
		m.setWeights("Org/a")
	}
	if m.ms != nil && m.ms.Spec.RolloutStrategy != nil {
		m.strategy().Paused = false
		m.setPartition("0")
	}
}

func (w *world) checkPodsFollowSpec() {
	m, podsOfReplica := editable(w.model()), int32(1)
	if m.ms != nil {
		podsOfReplica = 0
		for _, role := range m.ms.Spec.Template.Roles {
			podsOfReplica += *role.Replicas * (1 + role.WorkerReplicas)
		}
	}
	if wanted := int(**m.replicas * podsOfReplica); len(w.pods()) != wanted || !w.isHealthy() || w.hasOutdatedPods() {
		w.violate("no recovery: the spec asks for %d Pods that are Ready and up to date, and the model has %v", wanted, w.inventory())
	}
}

func (w *world) checkNoRecordIsLeft() {
	m := editable(w.model())
	if left := w.routedNames().Delete(m.names()...); left.Len() > 0 {
		w.violate("name left: the route still has %v", sets.List(left))
	}
	if m.ms == nil {
		return
	}
	// status.standIns is deliberately not checked, because it records the position of a replacement replica for as long
	// as that replica runs.
	s := m.ms.Status
	left := workloadv1alpha1.ModelServingStatus{
		Recoveries: s.Recoveries, Removals: s.Removals, InPlaceUpdates: s.InPlaceUpdates, OpenRequests: s.OpenRequests,
		UndrainablePods: s.UndrainablePods, Evictions: s.Evictions, Drains: s.Drains, Groups: s.Groups,
		SurgeReplicas: s.SurgeReplicas, NameSplit: s.NameSplit, FallbackRevision: s.FallbackRevision, RolloutResumeTime: s.RolloutResumeTime,
		JudgedRevisions: s.JudgedRevisions, FailedStarts: s.FailedStarts,
	}
	if !equality.Semantic.DeepEqual(left, workloadv1alpha1.ModelServingStatus{}) {
		w.violate("record left: the status still has %s", must(json.Marshal(left)))
	}
}
