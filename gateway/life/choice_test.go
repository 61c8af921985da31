package life_test

import (
	"math"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// This file checks the invariants for model names that either of two models can serve, through a shared alias or a
// fallback. What the proxy does after an error is covered by the request simulation in proxy/internal/simulation.

// conversations is the sample size for measuring a traffic split. It is large enough to distinguish the traffic weights
// that the steps set.
const conversations = 200

// choose routes a sample of conversations for a model name, and returns how many each model gets.
func (w *world) choose(name string) map[*world]int {
	var models []*world
	var shares []modelrouting.WeightedModel
	for _, m := range w.both() {
		to := m.match(name)
		if to.backend == nil {
			continue
		}
		if to.isFirst && !to.rules.SharesAlias {
			return map[*world]int{m: conversations}
		}
		if to.rules.SharesAlias {
			models = append(models, m)
			shares = append(shares, modelrouting.WeightedModel{Route: namespace + "/" + m.name, Weight: to.rules.Weight, Readiness: w.readiness(to)})
		}
	}
	chosen := map[*world]int{}
	for conversation := uint64(0); conversation < conversations && len(shares) > 0; conversation++ {
		chosenIndex, _ := modelrouting.Choose(conversation, shares)
		chosen[models[chosenIndex]]++
	}
	return chosen
}

// readiness simulates the proxy's health checks: it reports the destination as serving, scaled to zero or down.
func (w *world) readiness(to destination) modelrouting.Readiness {
	switch {
	case slices.ContainsFunc(w.dataPlane.serversOf(to.backend), func(s balancing.Server) bool { return s.Role != balancing.Prefill }):
		return modelrouting.Serving
	case to.backend.ScaleToZero.Model != "":
		return modelrouting.ScaledToZero
	}
	return modelrouting.Down
}

// checkSharedNames checks invariant 2 for the model and its peer together. A name must pass from one model to the other
// without a gap, and a shared alias must be served as long as either model can serve it.
func (w *world) checkSharedNames() {
	before := w.routed
	w.routed = w.routedNames()
	if w.peer == nil {
		return
	}
	w.routed = w.routed.Union(w.peer.routedNames())
	for _, name := range sets.List(before.Union(w.routed)) {
		if !w.routed.Has(name) && (w.lists(name) || w.peer.lists(name)) {
			w.violate("gap: no route has %q any more", name)
		}
		if !w.match(name).rules.SharesAlias || !w.peer.match(name).rules.SharesAlias {
			continue
		}
		canBeServed := w.ask(name).failure == "" || w.peer.ask(name).failure == ""
		for m := range w.choose(name) {
			hasLostAlias := sharedAliasLost.Applies(m == w && slices.Contains(list(editable(w.model()).aliases), name) && w.hasLostAdapterToPeer())
			if got := m.ask(name); got.failure != "" && canBeServed && !hasLostAlias {
				w.violate("wrong model: %q gets %s from %s, although the other model can answer", name, got.failure, m.name)
			}
		}
	}
}

// checkChoicesAtRest checks invariant 6: traffic weights and fallbacks work as the specs say, or else a model's
// conditions report that they do not.
func (w *world) checkChoicesAtRest() {
	w.checkFallback(w, w.peer)
	if w.peer == nil {
		return
	}
	w.checkFallback(w.peer, w)
	for _, name := range editable(w.peer.model()).names() {
		if w.lists(name) {
			w.checkTrafficWeights(name)
		}
	}
}

func (w *world) checkTrafficWeights(name string) {
	own, peer := editable(w.model()), editable(w.peer.model())
	isWeighted := func(m manifest) bool { return *m.weight != nil && slices.Contains(list(m.aliases), name) }
	isShared := isWeighted(own) && isWeighted(peer)
	without := slices.DeleteFunc(w.both(), func(m *world) bool { return m.routedNames().Has(name) })
	switch {
	case len(without) > 0 && meta.IsStatusConditionTrue(without[0].conditions(), workloadv1alpha1.ConditionRouteReady):
		w.violate("silent conflict: %s does not get %q", without[0].name, name)
	case aliasAwaitsDownload.Applies(own.lacksWeights()): // Until the download finishes, the model's names keep their earlier meaning.
	case isShared && len(without) != 0, !isShared && len(without) != 1:
		w.violate("wrong holders: %d routes have %q", 2-len(without), name)
	case isShared && **own.weight+**peer.weight > 0 && w.ask(name).failure == "" && w.peer.ask(name).failure == "":
		w.weightComparisons++
		part := float64(**own.weight) / float64(**own.weight+**peer.weight)
		chance := 4 * math.Sqrt(conversations*part*(1-part))
		if got := w.choose(name)[w]; math.Abs(float64(got)-conversations*part) > chance {
			w.violate("wrong shares: the weights %d and %d give the model %d of %d conversations", **own.weight, **peer.weight, got, conversations)
		}
	}
}

// checkFallback checks that m's route and its FallbackResolved condition agree with the fallback in m's spec. other is
// the second model, or nil.
func (w *world) checkFallback(m, other *world) {
	if m.route() == nil {
		return
	}
	fallback := *editable(m.model()).fallback
	for _, name := range sets.List(m.routedNames()) {
		if to := m.match(name); to.backend != nil && to.rules.Fallback != fallback {
			w.violate("wrong fallback: %q of %s falls back to %q, and not to %q", name, m.name, to.rules.Fallback, fallback)
		}
	}
	c := meta.FindStatusCondition(m.conditions(), "FallbackResolved")
	isReached := fallback != "" && other != nil && other.match(fallback).backend != nil
	if (c != nil) != (fallback != "") || c != nil && (c.Status == metav1.ConditionTrue) != isReached {
		w.violate("wrong condition: %s has the fallback %q, and says %v", m.name, fallback, c)
	}
}

// TestWeightsAndFallbacksChangeNoPod also verifies that the steps really share an alias. A step that does not apply
// does nothing, so the random lives alone would not show that.
func TestWeightsAndFallbacksChangeNoPod(t *testing.T) {
	l := newLives(t)
	for _, kind := range []string{modelServing, vllmService} {
		w, _ := l.live(life{kind + " alias"})
		pods := w.pods()
		w.play("edit weight=90,fallback=peer", "peer alias=chat,weight=10", "rest", "edit weight=0", "rest", "delete-peer", "rest")
		if w.violation != nil || w.weightComparisons != 2 || !slices.Equal(pods, w.pods()) {
			t.Errorf("%s: %v after %d comparisons of the shares, or its Pods have changed", kind, w.violation, w.weightComparisons)
		}
		if !meta.IsStatusConditionFalse(w.conditions(), "FallbackResolved") || !meta.IsStatusConditionTrue(w.conditions(), workloadv1alpha1.ConditionReady) {
			t.Errorf("%s: without its fallback, it has the conditions %v", kind, w.conditions())
		}
	}
}
