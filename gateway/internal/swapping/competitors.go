package swapping

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/plan/names"
)

// competitor is an unscheduled replica or role replica that competes with a waiting model for capacity. Because it is
// not held back in favor of that model, it takes the next free capacity that it fits into. Its Pods may not exist yet.
type competitor struct {
	// index distinguishes the competitors of one waiting model.
	index int
	// model is the model that the Pods belong to. It is nil for the Pods of an unrelated workload.
	model *modelState
	pods  []*corev1.Pod
}

func podsOf(competitors []competitor) (pods []*corev1.Pod) {
	for _, r := range competitors {
		pods = append(pods, r.pods...)
	}
	return pods
}

func (p *pass) competitorsOf(waiting *modelState) (competitors []competitor) {
	for _, m := range p.models {
		if m == waiting {
			continue
		}
		var unscheduled [][]*corev1.Pod
		if m.isHolder() {
			unscheduled = m.Urgent
		}
		if len(m.Additional) > 0 && !m.withholdsFor(waiting) && (m.isHolder() || slices.Contains(p.claimants, m)) {
			unscheduled = slices.Concat(unscheduled, m.Additional)
		}
		for _, pods := range unscheduled {
			// If the scheduler rejects a replica that fits, the replica is waiting for something other than capacity. The exception
			// is a recovering model, whose own failure may just have freed that capacity.
			if m.isRecovering() || !modelbackends.AreUnschedulable(pods) || !p.present.HasRoom(pods) {
				competitors = append(competitors, competitor{len(competitors), m, pods})
			}
		}
	}
	return competitors
}

// withUnrelatedPods returns the competitors plus the Pending Pods that request GPUs and do not belong to a model with
// yieldSeconds. The Pods of a Volcano gang form one competitor, because they are scheduled only together.
func (p *pass) withUnrelatedPods(competitors []competitor) []competitor {
	if p.unrelated == nil {
		p.unrelated = map[string][]*corev1.Pod{}
		for i := range p.cluster.Pods {
			if pod := &p.cluster.Pods[i]; p.owners[pod] == nil && p.waitsForGPUs(pod) {
				gang := pod.Namespace + "/" + cmp.Or(pod.Annotations[names.AnnotationGroupName], pod.Name)
				p.unrelated[gang] = append(p.unrelated[gang], pod)
			}
		}
		// Pods that fit already are either about to be scheduled, or waiting for something other than capacity.
		maps.DeleteFunc(p.unrelated, func(_ string, pods []*corev1.Pod) bool { return p.present.HasRoom(pods) })
	}
	competitors = slices.Clone(competitors)
	for _, gang := range slices.Sorted(maps.Keys(p.unrelated)) {
		competitors = append(competitors, competitor{index: len(competitors), pods: p.unrelated[gang]})
	}
	return competitors
}

// waitsForGPUs reports whether a Pod may be scheduled as soon as GPUs are free. A Pod that kube-scheduler rejects only for other
// reasons, such as a missing volume, can stay Pending for weeks. Other schedulers do not reliably name the reason.
func (p *pass) waitsForGPUs(pod *corev1.Pod) bool {
	hasOtherReason := func(c corev1.PodCondition) bool {
		lacksCapacity := strings.Contains(c.Message, "Insufficient") || strings.Contains(c.Message, "cannot allocate all claims")
		return modelbackends.SaysUnschedulable(c) && pod.Spec.SchedulerName == corev1.DefaultSchedulerName && !lacksCapacity
	}
	return capacity.IsWaiting(pod) && !slices.ContainsFunc(pod.Status.Conditions, hasOtherReason) && p.cluster.DRA.Requests(pod).GPUs() > 0
}

// isRecovering reports whether a model has no scheduled Pod, although the manager does not report a lack of capacity yet.
func (m *modelState) isRecovering() bool {
	return !m.LacksCapacity && !m.isQueued && !slices.ContainsFunc(slices.Concat(m.replicas...), capacity.IsHolding)
}

// competitorsThatFit returns the competitors that would be scheduled in a cluster, trying them one after the other.
// They cannot use the capacity that queued models have claimed.
func (p *pass) competitorsThatFit(cluster *capacity.Cluster, competitors []competitor, victims []*modelState) (scheduled []competitor) {
	taken := firstReplicas(p.claimants)
	for _, r := range competitors {
		if with := slices.Concat(taken, r.pods); !slices.Contains(victims, r.model) && cluster.HasRoom(with) {
			taken, scheduled = with, append(scheduled, r)
		}
	}
	return scheduled
}

// extendForCompetitors changes a selection of victims until the waiting model fits next to the competitors that would
// take the freed capacity. It counts only those competitors, because a large competitor may not fit into the capacity
// that a few victims free.
func (p *pass) extendForCompetitors(m *modelState, competitors []competitor, victims, candidates []candidate) (_ []candidate, fits bool) {
	var counted []competitor
	for !p.willFit(m, competitors, modelStatesOf(victims)) {
		before := len(counted)
		for _, r := range p.competitorsThatFit(p.expected(m, modelStatesOf(victims)), competitors, modelStatesOf(victims)) {
			if !slices.ContainsFunc(counted, func(other competitor) bool { return other.index == r.index }) {
				counted = append(counted, r)
			}
		}
		victims, fits = cheapestVictims(p.expected(m, nil), p.withClaims(m, counted), candidates)
		if !fits || len(counted) == before {
			// Swapping out a competitor's model removes the competitor too, which the greedy selection does not take
			// into account.
			return p.withCompetitorsAsVictims(m, competitors, candidates)
		}
	}
	return p.withoutNeedless(m, competitors, victims), true
}

// withCompetitorsAsVictims selects the victims (the models to swap out) from the candidates. It takes the candidates
// that have competing replicas, and as many other candidates as are still needed.
func (p *pass) withCompetitorsAsVictims(m *modelState, competitors []competitor, candidates []candidate) (_ []candidate, fits bool) {
	hasCompetitor := func(c candidate) bool {
		return slices.ContainsFunc(competitors, func(r competitor) bool { return r.model == c.modelState })
	}
	owners := slices.DeleteFunc(slices.Clone(candidates), func(c candidate) bool { return !hasCompetitor(c) })
	all := modelStatesOf(candidates)
	remaining := p.competitorsThatFit(p.expected(m, all), competitors, all)
	others, fits := cheapestVictims(p.expected(m, modelStatesOf(owners)), p.withClaims(m, remaining), slices.DeleteFunc(slices.Clone(candidates), hasCompetitor))
	victims := slices.Concat(others, owners)
	if fits && !p.willFit(m, competitors, modelStatesOf(victims)) {
		// The competitors could be scheduled on the nodes that the model needs, so more victims are required than with
		// the best placement.
		victims, fits = slices.Clone(candidates), p.willFit(m, competitors, all)
	}
	if !fits {
		return nil, false
	}
	slices.SortStableFunc(victims, byAvailability)
	return p.withoutNeedless(m, competitors, victims), true
}

// withoutNeedless returns the victims without those whose GPUs the waiting model does not need. It tries to spare the
// least preferred victims first.
func (p *pass) withoutNeedless(m *modelState, competitors []competitor, victims []candidate) []candidate {
	for i := range slices.Backward(victims) {
		if fewer := slices.Delete(slices.Clone(victims), i, i+1); p.willFit(m, competitors, modelStatesOf(fewer)) {
			victims = fewer
		}
	}
	return victims
}
