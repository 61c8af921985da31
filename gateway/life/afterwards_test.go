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

// This file has promise 8: afterwards, all is as before.

// checkNoDrainIsLeft is for a healthy model at rest, whose rollout may be held back. Each server that works gets requests.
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
	if w.sleepSettings().HoldsRequests {
		w.violate("requests held: the model takes no turn")
	}
}

// isServer reports whether a Pod is meant to get requests from the Gateway.
func (m manifest) isServer(p *corev1.Pod) bool {
	if m.ms == nil {
		return true
	}
	ref := m.ms.Spec.GatewayRef
	isOfRole := ref.PrefillDecode != nil || p.Labels[names.LabelRole] == cmp.Or(ref.Role, m.ms.Spec.Template.Roles[0].Name)
	return isOfRole && p.Labels[names.LabelEntry] == names.EntryValue
}

// endTroubles is the last step of each life. The user removes all that holds the model back, and each back-off runs out.
func (w *world) endTroubles() {
	w.tell("# All troubles end, and a request comes.")
	w.wake()
	w.setRoom("has-room")
	w.repairNodes()
	w.finishNodeDrains()
	w.apply(manifest.mend)
	if **editable(w.model()).replicas == 0 {
		w.scale("1")
	}
	if len(w.failing) > 0 {
		w.play("hour") // The back-offs of the crashes are longer than a rest.
	}
	w.play("rest", "hour", "rest")
	w.checkPodsFollowSpec()
	w.checkNoRecordIsLeft()
}

// finishNodeDrains evicts the Pods whose stand-ins wait for that. Some releases have recorded a model in this state.
func (w *world) finishNodeDrains() {
	ms := w.modelServing()
	if ms == nil {
		return
	}
	for _, standIn := range ms.Status.StandIns {
		for _, p := range w.pods() {
			if standIn.Node != "" && named[*corev1.Node](w.store, standIn.Node).Spec.Unschedulable && p.Spec.NodeName == standIn.Node {
				w.tell("kubectl delete pod %s", p.Name)
				w.noteFailure([]*corev1.Pod{p})
				w.delete(p)
			}
		}
	}
}

// mend lets a model start, and lets its rollout end.
func (m manifest) mend() {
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
		w.violate("no recovery: the spec asks for %d Pods that are Ready and up to date, and the model has %v", wanted, w.census())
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
	// status.standIns is missing here, because it has the position of a stand-in for as long as that runs.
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
