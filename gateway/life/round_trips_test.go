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

// roundTrip checks invariant 4: a round trip restores names, revisions and replicas. kind is "sleep" (scale to zero
// when idle), "zero" (set zero replicas), "pause", or else an edit that never starts and is undone.
func (w *world) roundTrip(kind string) {
	w.activate()
	w.play("rest")
	m := editable(w.model())
	// Some recorded models are waiting for the eviction of Pods whose replacements are already running.
	isDrained := m.ms != nil && len(m.ms.Status.StandIns) > 0
	if tripCannotBegin.Applies(!w.isHealthy() || **m.replicas == 0 || isDrained) {
		return
	}
	servedNames, before, keepsFlags := w.requiredNames.Clone(), w.inventory(), true
	hadHeldPods := slices.ContainsFunc(w.pods(), func(p *corev1.Pod) bool { return !isSound(p) })
	switch kind {
	case "sleep":
		load := maps.Clone(w.load)
		w.idle()
		w.play("rest")
		w.tell("# The requests come back.")
		w.load = load
		w.activate()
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
			return // A rename would give that name to the peer, and undo would then be rejected.
		}
		// If there is no working Pod to preserve, undo leaves the gatewayRef unchanged where possible, and a plugin
		// derives the flags from the gatewayRef.
		keepsFlags = w.tryAndUndo(m, kind) > 0 || m.v != nil
		// A renamed model drops its old name with its last Pod, or immediately if its engine accepts any name. undo
		// does not restore the name.
		for name := range servedNames {
			hasName := func(p *corev1.Pod) bool { return isReady(p) && engineOf(&p.Spec).knows(name) }
			if tripEndsOldName.Applies(!w.listed().Has(name) && (!m.isVLLM() || !keepsFlags && !slices.ContainsFunc(w.pods(), hasName))) {
				servedNames.Delete(name)
			}
		}
	}
	w.play("rest")
	for _, name := range sets.List(servedNames) {
		if got := w.ask(name); got.failure != "" {
			w.violate("round trip loses a name: %q gets %s", name, got.failure)
		}
	}
	// Pods of a held version are not recreated.
	mayDiffer := tripChangesPods.Applies(w.autoscaler != nil || hadHeldPods || slices.ContainsFunc(w.pods(), w.isHeldPod))
	if after := w.inventory(); !mayDiffer && !maps.Equal(before.count(keepsFlags), after.count(keepsFlags)) {
		w.violate("round trip changes Pods: they were %v, and are %v", before, after)
	}
}

// tryAndUndo applies an edit that never starts, undoes it, and checks that the undo keeps the Pods that were still
// working. It returns how many of these Pods have the revision that undo returns to, because a partition keeps the
// others in any case.
func (w *world) tryAndUndo(original manifest, edit string) int {
	editedAt := w.now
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
	if w.autoscaler != nil {
		// A replica that the autoscaler adds meanwhile gets the last revision that has served, and the undo updates it.
		working = only(working, func(p *corev1.Pod) bool { return !p.CreationTimestamp.After(editedAt) || slices.Contains(ofTarget, p) })
	}
	if tripShrinksACanary.Applies(w.autoscaler != nil && original.ms != nil && hasPercentPartition(original)) {
		working = ofTarget // A percentage partition keeps fewer of the other Pods after a scale-down.
	}
	if slices.ContainsFunc(working, func(p *corev1.Pod) bool { return w.replaced.Has(p.UID) }) {
		w.violate("undo replaces Pods: they ran the earlier revision")
	}
	return len(ofTarget)
}

func hasPercentPartition(m manifest) bool {
	return slices.ContainsFunc(m.ms.Spec.Template.Roles, func(role workloadv1alpha1.Role) bool {
		partition := editable(clone(m.ms)).partitionOf(role.Name)
		return partition != nil && partition.Type == intstr.String
	})
}

// podInventory lists the role of each of a model's Pods and what the Pod runs, for comparison before and after a round
// trip.
type podInventory []countedPod

type countedPod struct {
	role string
	aspects
}

func (w *world) inventory() (all podInventory) {
	for _, p := range w.pods() {
		all = append(all, countedPod{p.Labels[names.LabelRole], aspectsOf(&p.Spec, p.Annotations)})
	}
	return all
}

func (i podInventory) count(withFlags bool) map[countedPod]int {
	count := map[countedPod]int{}
	for _, m := range i {
		if !withFlags {
			m.engine = ""
		}
		count[m]++
	}
	return count
}
