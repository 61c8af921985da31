package life_test

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// roundTrip has promise 4: a round trip restores names, revisions and replicas. Any other argument than sleep, zero
// and pause is an edit that never starts.
func (w *world) roundTrip(kind string) {
	w.wake()
	w.play("rest")
	m := editable(w.model())
	// Some recorded models wait for the eviction of Pods whose stand-ins run already.
	isDrained := m.ms != nil && len(m.ms.Status.StandIns) > 0
	if tripCannotBegin.Applies(!w.isHealthy() || **m.replicas == 0 || isDrained) {
		return
	}
	answered, before, keepsFlags := w.owed.Clone(), w.census(), true
	hadHeldPods := slices.ContainsFunc(w.pods(), func(p *corev1.Pod) bool { return !isSound(p) })
	switch kind {
	case "sleep":
		load := maps.Clone(w.load)
		w.idle()
		w.play("rest")
		w.tell("# The requests come back.")
		w.load = load
		w.wake()
	case "zero":
		w.play("scale 0")
		isWarned := slices.ContainsFunc(w.warnings, func(warning validating.Warning) bool { return warning.Rule == "zero-replicas-loses-revisions" })
		w.play("rest", fmt.Sprint("scale ", **m.replicas))
		if tripIsWarned.Applies(isWarned) {
			return
		}
	case "pause":
		if m.ms == nil || m.ms.Spec.RolloutStrategy != nil && m.ms.Spec.RolloutStrategy.Paused {
			return
		}
		w.play("gangway pause", "rest", "gangway resume")
	default:
		if tripNameOfPeer.Applies(slices.ContainsFunc(list(m.models), w.peer.lists)) {
			return // A rename gives that name to the peer, and undo then refuses.
		}
		// Without a Pod to spare, undo leaves the gatewayRef alone if it can, and a plugin derives the flags from that.
		keepsFlags = w.tryAndUndo(m, kind) > 0 || m.v != nil
		// A renamed model drops its old name with its last Pod, or at once if its engine answers any name. undo does not add it again.
		for name := range answered {
			hasName := func(p *corev1.Pod) bool { return isReady(p) && engineOf(&p.Spec).knows(name) }
			if tripEndsOldName.Applies(!w.listed().Has(name) && (!m.isVLLM() || !keepsFlags && !slices.ContainsFunc(w.pods(), hasName))) {
				answered.Delete(name)
			}
		}
	}
	w.play("rest")
	for _, name := range sets.List(answered) {
		if got := w.ask(name); got.failure != "" {
			w.violate("round trip loses a name: %q gets %s", name, got.failure)
		}
	}
	// Pods of a held version do not come back.
	mayDiffer := tripChangesPods.Applies(w.autoscaler != nil || hadHeldPods || slices.ContainsFunc(w.pods(), w.isLastResort))
	if after := w.census(); !mayDiffer && !maps.Equal(before.count(keepsFlags), after.count(keepsFlags)) {
		w.violate("round trip changes Pods: they were %v, and are %v", before, after)
	}
}

// tryAndUndo applies an edit that never starts, and takes it back. The Pods that still work then must stay. It returns
// how many of them have the revision to which undo returns, since a partition keeps the others in any case.
func (w *world) tryAndUndo(original manifest, edit string) int {
	w.play("edit "+edit, "rest")
	working := slices.DeleteFunc(w.pods(), func(p *corev1.Pod) bool { return !isReady(p) })
	if original.v != nil {
		w.apply(func(m manifest) {
			replicas := m.v.Spec.Replicas
			original.v.Spec.DeepCopyInto(&m.v.Spec)
			m.v.Spec.Replicas = replicas
		})
	} else if editable(w.model()).neverStarts() && !w.run("undo", w.argument()) {
		w.violate("undo refuses: the edit has never started")
	}
	w.play("rest")
	ofTarget := only(working, func(p *corev1.Pod) bool {
		return original.ms == nil || names.RevisionName(w.name, p.Labels[names.LabelRevision]) == original.ms.Status.UpdateRevision
	})
	if tripShrinksACanary.Applies(w.autoscaler != nil && original.ms != nil && hasShare(original)) {
		working = ofTarget // A partition that is a percentage keeps fewer of the other Pods after a scale-down.
	}
	if slices.ContainsFunc(working, func(p *corev1.Pod) bool { return w.replaced.Has(p.UID) }) {
		w.violate("undo replaces Pods: they ran the earlier revision")
	}
	return len(ofTarget)
}

func hasShare(m manifest) bool {
	return slices.ContainsFunc(m.ms.Spec.Template.Roles, func(role workloadv1alpha1.Role) bool {
		partition := editable(clone(m.ms)).partitionOf(role.Name)
		return partition != nil && partition.Type == intstr.String
	})
}

// census has the role of each Pod, and what the Pod runs.
type census []countedPod

type countedPod struct {
	role string
	aspects
}

func (w *world) census() (all census) {
	for _, p := range w.pods() {
		all = append(all, countedPod{p.Labels[names.LabelRole], aspectsOf(&p.Spec, p.Annotations)})
	}
	return all
}

func (c census) count(withFlags bool) map[countedPod]int {
	count := map[countedPod]int{}
	for _, m := range c {
		if !withFlags {
			m.engine = ""
		}
		count[m]++
	}
	return count
}
