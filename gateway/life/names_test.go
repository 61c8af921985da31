package life_test

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// listed returns the names of the spec and of the route.
func (w *world) listed() sets.Set[string] {
	return w.routedNames().Insert(editable(w.model()).names()...)
}

func (w *world) routedNames() sets.Set[string] {
	all := sets.New[string]()
	if route := w.route(); route != nil {
		for _, rule := range route.Spec.Rules {
			for _, match := range rule.Matches {
				for _, header := range match.Headers {
					all.Insert(header.Value)
				}
			}
		}
	}
	return all
}

// checkNames has promise 2: a name that is answered stays so, until the user drops it, its rollout ends, or its Pods fail or
// are scaled away by the user.
func (w *world) checkNames() {
	m := editable(w.model())
	for _, name := range sets.List(w.listed().Union(w.owed)) {
		got := w.ask(name)
		switch {
		case got.failure == "" && w.areLastResorts(got.pods):
			w.owed.Delete(name) // Pods that fail requests are the first to go, even with a name of their own.
		case got.failure == "":
			w.owed.Insert(name)
		case !w.owed.Has(name), got.wakes && w.isIdle:
		case w.standsForUnstartedName(name) && w.Since(w.editedAt) <= 2*roundTime:
		case w.hasLostToPeer(name):
			w.owed.Delete(name) // checkSharedNames follows it from here.
		case slices.Contains(list(m.aliases), name) && w.hasLostAdapterToPeer():
			w.owed.Delete(name)
		case w.hasServerFor(name, got):
			w.violate("name refused: %q gets %s, although a Pod serves it", name, got.failure)
		case !slices.Contains(m.names(), name) && (w.isRolling || w.hasFoundRoom(m)):
			w.owed.Delete(name)
		case w.dropped.Has(name) && m.lacksWeights():
			// An edit reaches no Pod before its weights are there, so the rollout that ends the name goes on.
			w.owed.Delete(name)
		case !w.isStarting && !w.isScaled:
			w.violate("name lost: %q gets %s", name, got.failure)
		}
	}
}

// standsForUnstartedName reports whether the route still gives an alias a name that a second rename has dropped before any Pod had
// it. docs/models.md has the limit that the alias then fails until the manager has written the route.
func (w *world) standsForUnstartedName(alias string) bool {
	name := w.match(alias).rules.Model
	hasName := func(p *corev1.Pod) bool { return engineOf(&p.Spec).knows(name) }
	return name != "" && !slices.Contains(list(editable(w.model()).models), name) && !slices.ContainsFunc(w.pods(), hasName)
}

// hasFoundRoom reports whether a Deployment that had stalled in a full cluster serves its new name, because it has shrunk.
func (w *world) hasFoundRoom(m manifest) bool {
	return m.v != nil && w.isFull && w.ask(m.names()[0]).failure == ""
}

// hasServerFor reports whether a Pod that the manager has selected for requests could answer a name that fails.
func (w *world) hasServerFor(name string, got outcome) bool {
	return slices.ContainsFunc(got.pods, func(p *corev1.Pod) bool { return slices.Contains(w.servers(), p) }) || slices.ContainsFunc(w.pods(), func(p *corev1.Pod) bool {
		isSelected := p.Labels[names.LabelServing] == names.EntryValue || p.Labels[names.LabelVLLMService] != ""
		e := engineOf(&p.Spec)
		return isSelected && isReady(p) && p.DeletionTimestamp == nil && !w.struck.Has(p.UID) && e.checksNames && slices.Contains(e.names, name)
	})
}

func (w *world) hasEndingServerFor(name string) bool {
	return w.hasOutdatedPods() && slices.ContainsFunc(w.pods(), func(p *corev1.Pod) bool { return w.machineOf(p).shutsDown() && engineOf(&p.Spec).knows(name) })
}

// checkReady has promise 1: each name that a Ready model lists is answered, or wakes it. It is for the moment at which the
// manager has seen all objects as they are.
//
// The exception is an adapter in the flags of an engine that also loads adapters while it runs. Nothing tells the manager whether
// an old Pod finds that adapter. docs/models.md has that limit. It also has the limit that such an engine gets the
// names of other revisions while their servers are ending.
func (w *world) checkReady() {
	ready := meta.FindStatusCondition(w.conditions(), workloadv1alpha1.ConditionReady)
	if ready == nil || ready.ObservedGeneration != w.model().GetGeneration() {
		return
	}
	if ready.Reason == workloadv1alpha1.ReasonNameNotServed && !strings.HasPrefix(ready.Message, "no available Pod") {
		w.alarm = ready.Message
	}
	m := editable(w.model())
	if ready.Status != "True" || **m.replicas == 0 {
		return
	}
	promised := w.listed()
	if adapter, _ := m.adapter(); m.loadsAdapters() && w.hasOutdatedPods() {
		promised.Delete(adapter)
	}
	for _, name := range sets.List(promised) {
		if got := w.ask(name); got.failure != "" && !got.wakes && !w.hasEndingServerFor(name) {
			w.violate("Ready in vain: %q gets %s", name, got.failure)
		}
	}
}
