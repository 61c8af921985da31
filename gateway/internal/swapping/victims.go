package swapping

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
)

// candidate is a running model that could be a victim of a particular waiting model.
type candidate struct {
	*modelState
	availability availability
}

// byVictimPreference puts failed models first, and then the models that have been idle longest. It keeps the order of all
// other models, so that a reservation does not move between nodes while their requests come and go.
func byVictimPreference(a, b *modelState) int {
	key := func(m *modelState) (rank int, since time.Time) {
		switch {
		case m.hasFailed():
			return 0, time.Time{}
		case m.isIdle():
			return 1, m.Since
		}
		return 2, time.Time{}
	}
	rankOfA, sinceOfA := key(a)
	rankOfB, sinceOfB := key(b)
	return cmp.Or(rankOfA-rankOfB, sinceOfA.Compare(sinceOfB))
}

// selectVictims returns the models whose GPUs a waiting model needs, and the worst availability among them. It selects
// a less available model only if the more available models are not enough. The result is nil if even all models
// together are not enough.
func (p *pass) selectVictims(m *modelState, competitors []competitor) ([]*modelState, availability) {
	candidates, cluster := p.candidatesFor(m), p.expected(m, nil)
	victims, fits := cheapestVictims(cluster, p.withClaims(m, nil), candidates)
	if m.kueue != nil && len(victims) > 1 {
		victims = preferSingleVictim(cluster.NewFit(p.withClaims(m, nil)), victims, candidates)
	}
	if fits && len(competitors) > 0 {
		victims, fits = p.extendForCompetitors(m, competitors, victims, candidates)
	}
	if !fits {
		return nil, protected
	}
	return modelStatesOf(victims), worstOf(victims)
}

// candidatesFor returns the running models of a waiting model's pool, ordered by availability and then by preference.
func (p *pass) candidatesFor(m *modelState) []candidate {
	candidates := make([]candidate, 0, len(p.candidates))
	for _, other := range p.candidates {
		if other != m && other.Pool == m.Pool && other.isHolder() {
			candidates = append(candidates, candidate{other, p.availabilityFor(m, other)})
		}
	}
	slices.SortStableFunc(candidates, byAvailability)
	return candidates
}

func byAvailability(a, b candidate) int { return cmp.Compare(a.availability, b.availability) }

// cheapestVictims runs greedyVictims on the candidates in order of preference and in order of size, and returns the
// result that frees fewer GPUs. The order of preference alone would swap out an idle model with eight GPUs for a model
// that needs one, although a small model is idle too.
func cheapestVictims(cluster *capacity.Cluster, pods []*corev1.Pod, candidates []candidate) (_ []candidate, fits bool) {
	preferred, fits := greedyVictims(cluster.NewFit(pods), candidates)
	bySize := func(a, b candidate) int {
		return cmp.Or(byAvailability(a, b), cmp.Compare(a.cost(), b.cost()))
	}
	if !fits || slices.IsSortedFunc(candidates, bySize) {
		return preferred, fits
	}
	smallest, fits := greedyVictims(cluster.NewFit(pods), slices.SortedStableFunc(slices.Values(candidates), bySize))
	if fits && costOf(smallest) < costOf(preferred) {
		return smallest, true
	}
	return preferred, true
}

// preferSingleVictim replaces several victims with a single candidate if that candidate frees enough capacity, is
// available at least as soon, and does not free more GPUs.
func preferSingleVictim(fit *capacity.Fit, victims, candidates []candidate) []candidate {
	for _, c := range candidates {
		if c.availability > worstOf(victims) || c.cost() > costOf(victims) {
			continue
		}
		fit.Remove(&c.footprint)
		if fit.Fits() {
			return []candidate{c}
		}
		fit.Restore(&c.footprint)
	}
	return victims
}

// greedyVictims removes candidates in order until the Pods fit. It then restores those that were not needed, in reverse order.
// kube-scheduler and Kueue select victims for preemption in the same way.
func greedyVictims(fit *capacity.Fit, candidates []candidate) (victims []candidate, fits bool) {
	removed := 0
	for ; !fit.Fits(); removed++ {
		if removed == len(candidates) {
			return nil, false
		}
		fit.Remove(&candidates[removed].footprint)
	}
	for _, c := range slices.Backward(candidates[:removed]) {
		fit.Restore(&c.footprint)
		if !fit.Fits() {
			fit.Remove(&c.footprint)
			victims = append(victims, c)
		}
	}
	slices.Reverse(victims)
	return victims, true
}

// cost returns the number of working GPUs that swapping out a model frees. It is 0 for a failed model, whose GPUs do no
// work.
func (m *modelState) cost() int64 {
	if m.hasFailed() {
		return 0
	}
	return m.footprint.GPUs
}

func costOf(victims []candidate) (sum int64) {
	for _, v := range victims {
		sum += v.cost()
	}
	return sum
}

func worstOf(victims []candidate) (worst availability) {
	for _, v := range victims {
		worst = max(worst, v.availability)
	}
	return worst
}

func modelStatesOf(victims []candidate) (models []*modelState) {
	for _, v := range victims {
		models = append(models, v.modelState)
	}
	return models
}
