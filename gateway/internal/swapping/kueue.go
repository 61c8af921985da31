package swapping

import (
	"cmp"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/gateway/internal/swapping/kueuequota"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// Only Kueue knows whether it would admit a model, so a model in a Kueue queue keeps the gated Pods of its first replica while its phase is
// Waiting or Next (submit.go). This file turns Kueue's verdict on these Pods into input for the usual selection of victims: the shortfall
// becomes a limit that only the victims' admitted quota can satisfy, and the flavor restricts the nodes.
//
// For example, model a is idle and holds the only GPU of a ClusterQueue, and a request arrives for model b:
//
//  1. b is Waiting, and gets a gated Pod. Kueue reports that it needs one more GPU.
//  2. a is swapped out, and b is Next. Its Workload stays in the queue, ahead of any Job that is submitted from now on.
//  3. The Pod of a stops, and b is Activated. Kueue admits it.

// submission is the Kueue admission state of a model whose Pods need to be admitted by Kueue.
type submission struct {
	clusterQueue string
	// workload is the Kueue Workload of the model's first replica. It is nil until Kueue has created it.
	workload *kueuequota.Workload
	verdict  kueuequota.AdmissionState
	// shortfalls is the quota that the model lacks for the flavors that chooseOption has selected.
	shortfalls []capacity.Shortfall
	lacking    []kueuequota.Quota
	// lacksResourceQuota is true if a ResourceQuota would reject the Pods. Kueue never sees them, so the capacity estimate decides instead.
	lacksResourceQuota bool
	// resubmits is true if the model deletes its Pods, so that Kueue evaluates a new Workload and makes a fresh
	// admission decision.
	resubmits bool
}

// UsesKueue reports whether the decision for a model depends on Cluster.Kueue. It is valid after Observe.
func (m *Model) UsesKueue() bool { return slices.ContainsFunc(m.FirstReplica, kueuequota.IsSubmitted) }

// readVerdicts stores Kueue's admission decision in the submission (modelState.kueue) of each model that uses Kueue. It
// also works out which ResourceFlavors the model's first replica will probably get, and applies them to that replica.
func (p *pass) readVerdicts() {
	for _, m := range p.models {
		if !m.UsesKueue() {
			continue
		}
		s := &submission{clusterQueue: p.cluster.Kueue.ClusterQueueOf(m.FirstReplica[0]), workload: p.firstWorkloadOf(m)}
		if s.workload != nil {
			s.clusterQueue = s.workload.ClusterQueue
		}
		m.kueue, s.verdict = s, s.workload.AdmissionState()
		if m.bypassesKueue() {
			s.verdict = kueuequota.Admitted
			continue
		}
		p.recordTimeout(m)
		s.lacksResourceQuota = m.isQueued && s.workload == nil && !p.expected(m, nil).WithinLimits(m.FirstReplica)
		options := p.cluster.Kueue.Options(s.workload, s.clusterQueue, m.FirstReplica)
		if len(options) == 0 && s.verdict == kueuequota.LacksCapacity {
			s.verdict = kueuequota.Rejected
		}
		p.chooseOption(m, options)
	}
}

// bypassesKueue reports whether a model's Pods have turned out not to need admission, for example because kueue.enabled is not set.
func (m *modelState) bypassesKueue() bool {
	return len(m.replicas) > 0 && !kueue.ManagesAny(slices.Concat(m.replicas...))
}

// firstWorkloadOf returns the Kueue Workload of a model's first replica, or nil. It prefers a Workload with enough Pods
// for that replica, and then the Workload that is closest to running.
func (p *pass) firstWorkloadOf(m *modelState) (first *kueuequota.Workload) {
	size := func(w *kueuequota.Workload) int { return min(len(w.Pods), len(m.FirstReplica)) }
	for i := range p.cluster.Kueue.Workloads {
		w := &p.cluster.Kueue.Workloads[i]
		if p.ownerOf(w) != m || w.DeletionTimestamp != nil {
			continue
		}
		if first == nil || cmp.Or(cmp.Compare(size(w), size(first)), cmp.Compare(w.AdmissionState(), first.AdmissionState())) > 0 {
			first = w
		}
	}
	return first
}

// ownerOf returns the model with yieldSeconds that has an active Pod in a Workload, or nil.
func (p *pass) ownerOf(w *kueuequota.Workload) *modelState {
	for _, pod := range w.Pods {
		if m := p.owners[pod]; m != nil {
			return m
		}
	}
	return nil
}

// chooseOption selects among the ResourceFlavor assignments with which Kueue could admit a model. It prefers the option
// whose victims are available soonest, and then the option that frees the fewest GPUs.
func (p *pass) chooseOption(m *modelState, options []kueuequota.Option) {
	if len(options) == 0 {
		return
	}
	best := options[0]
	if m.isQueued && len(options) > 1 {
		bestAvailability, bestCost := protected+1, int64(0)
		for _, option := range options {
			p.useOption(m, option)
			victims, worst := p.selectVictims(m, p.competitorsOf(m))
			if victims == nil && worst == protected {
				continue
			}
			var cost int64
			for _, v := range victims {
				cost += v.cost()
			}
			if cmp.Or(cmp.Compare(worst, bestAvailability), cmp.Compare(cost, bestCost)) < 0 {
				best, bestAvailability, bestCost = option, worst, cost
			}
		}
	}
	p.useOption(m, best)
}

func (p *pass) useOption(m *modelState, option kueuequota.Option) {
	admitted := *m.Model
	admitted.FirstReplica = option.Pods
	m.Model, m.kueue.shortfalls, m.kueue.lacking = &admitted, nil, nil
	// For a moment after the victims have released their quota, Kueue still reports its earlier admission decision.
	// That outdated decision must not cause a second swap.
	if p.hadClaim(m) {
		return
	}
	byName := func(a, b kueuequota.Quota) int {
		return cmp.Or(cmp.Compare(a.Flavor, b.Flavor), cmp.Compare(a.Resource, b.Resource))
	}
	m.kueue.lacking = slices.SortedFunc(maps.Keys(option.Shortfalls), byName)
	for _, quota := range m.kueue.lacking {
		shortfall := capacity.Shortfall{Kind: "ClusterQueue", Name: m.kueue.clusterQueue, Missing: option.Shortfalls[quota], Held: map[*corev1.Pod]int64{}}
		shortfall.Missing += p.cluster.Kueue.Overdraft(m.kueue.clusterQueue, quota)
		for _, w := range p.workloadsBeside(m) {
			switch {
			case len(w.Pods) > 0:
				shortfall.Held[p.lastToStop(w)] += w.ReservedQuota(quota)
			case p.hasOutlivedItsPods(w):
				shortfall.Missing -= w.ReservedQuota(quota)
			}
		}
		m.kueue.shortfalls = append(m.kueue.shortfalls, shortfall)
	}
}

// workloadsBeside returns the Workloads in a model's ClusterQueue, except for the model's own.
func (p *pass) workloadsBeside(m *modelState) (others []*kueuequota.Workload) {
	for i := range p.cluster.Kueue.Workloads {
		if w := &p.cluster.Kueue.Workloads[i]; w.ClusterQueue != "" && w.ClusterQueue == m.kueue.clusterQueue && p.ownerOf(w) != m {
			others = append(others, w)
		}
	}
	return others
}

// lastToStop returns the Pod of a Workload that is expected to stop last. The capacity estimate attributes the
// Workload's quota to that Pod, because the quota is held until all Pods have stopped.
func (p *pass) lastToStop(w *kueuequota.Workload) *corev1.Pod {
	rank := func(pod *corev1.Pod) int {
		switch m := p.owners[pod]; {
		case pod.DeletionTimestamp != nil:
			return 0
		case m != nil && slices.Contains(m.standby, pod):
			return 1
		}
		return 2
	}
	return slices.MaxFunc(w.Pods, func(a, b *corev1.Pod) int { return rank(a) - rank(b) })
}

// hasOutlivedItsPods reports whether a Workload without Pods is about to release its quota. A ModelServing's Workload counts only if the
// model has scaled to zero, because the model keeps its Workloads during a recovery.
func (p *pass) hasOutlivedItsPods(w *kueuequota.Workload) bool {
	owner := modelinfo.ID{Namespace: w.Namespace, Kind: modelinfo.ModelServing, Name: w.Labels[names.LabelModelServing]}
	hasScaledToZero := func(m *modelState) bool { return m.ID == owner && m.HasScaledToZero }
	return w.IsAbandoned() && (owner.Name == "" || slices.ContainsFunc(p.models, hasScaledToZero))
}

// awaitsReleasedQuota reports whether Kueue cannot yet admit a model that has claimed capacity, because Pods that hold quota are still
// stopping.
func (p *pass) awaitsReleasedQuota(m *modelState) bool {
	if m.kueue == nil || m.kueue.verdict != kueuequota.LacksCapacity {
		return false
	}
	return slices.ContainsFunc(p.workloadsBeside(m), func(w *kueuequota.Workload) bool {
		if !w.HoldsQuota() || len(w.Pods) == 0 {
			return false
		}
		pod := p.lastToStop(w)
		owner := p.owners[pod]
		return p.willStop(pod) || owner != nil && (owner.isLeaving() || slices.Contains(owner.standby, pod) && !owner.standbyNeeded.IsZero())
	})
}

// hasOutdatedVerdict reports whether the quota shortfall that Kueue reported for a model may be outdated, so that the
// model needs a new verdict before other models are swapped out for it.
func (p *pass) hasOutdatedVerdict(m *modelState) bool {
	return m.kueue != nil && slices.ContainsFunc(m.kueue.lacking, func(q kueuequota.Quota) bool { return p.cluster.Kueue.IsOutdated(m.kueue.workload, q) })
}

// needsReclaimedQuota reports whether the quota that a model lacks is borrowed, and another ClusterQueue is waiting to get it back.
func (p *pass) needsReclaimedQuota(m *modelState) bool {
	return m.kueue != nil && slices.ContainsFunc(m.kueue.lacking, func(q kueuequota.Quota) bool { return p.cluster.Kueue.IsReclaimed(m.kueue.clusterQueue, q) })
}

// timeoutNoticeTime is how long an eviction by Kueue's waitForPodsReady counts as new. It is shorter than minBackoff,
// so each eviction starts only one backoff.
const timeoutNoticeTime = time.Minute

// recordTimeout starts a backoff for a model that Kueue has just evicted because its Pods were not Ready in time. The manager sees no
// failure then, because the progress deadline can be longer than Kueue's timeout.
func (p *pass) recordTimeout(m *modelState) {
	if !m.isQueued || p.isInBackoff(m) {
		return
	}
	var last time.Time
	if w := m.kueue.workload; w != nil {
		last = w.TimedOutAt()
	}
	// Check the terminating Pods too, because a VLLMService's Workload is deleted together with its Pod.
	for i := range p.cluster.Pods {
		if pod := &p.cluster.Pods[i]; pod.DeletionTimestamp != nil && capacity.OwnerOf(pod) == m.ID {
			last = latest(last, kueuepod.TimedOutAt(pod))
		}
	}
	if p.now.Sub(last) < timeoutNoticeTime {
		p.startBackoff(m, "Kueue's waitForPodsReady evicted its Pods, because they were not Ready in time")
	}
}

// hasUnrelatedCompetitor reports whether a Workload that Gangway cannot withdraw is waiting in a model's ClusterQueue. Kueue could give
// it the freed quota, and then neither the victim nor the waiting model would run.
func (p *pass) hasUnrelatedCompetitor(m *modelState) bool {
	return m.kueue != nil && slices.ContainsFunc(p.workloadsBeside(m), func(w *kueuequota.Workload) bool {
		return w.IsWaiting() && !p.canWithdraw(w, m) && !w.IsAbandoned()
	})
}

// verdictTime is how long Kueue usually needs to evaluate new Pods for admission, including the time that the manager
// needs to create them.
const verdictTime = 10 * time.Second

// kueueObstacle returns the Kueue-related reason why no swap can be planned for a model, or the zero Cause if Kueue's
// admission state allows a swap.
func (p *pass) kueueObstacle(m *modelState) swapstate.Cause {
	s := m.kueue
	switch {
	case s == nil:
		return swapstate.Cause{}
	case slices.ContainsFunc(p.models, func(other *modelState) bool { return p.mustWithdrawFor(m, other) }):
		return swapstate.Cause{Text: earlierModels}
	case s.verdict == kueuequota.Admitted, s.verdict == kueuequota.LacksCapacity:
		return swapstate.Cause{}
	case p.cluster.Kueue.IsForbidden:
		return kueueForbidden
	case s.verdict == kueuequota.Rejected:
		return kueueRejects
	case s.verdict == kueuequota.Preempting:
		return kueuePreempts
	case s.lacksResourceQuota && s.clusterQueue != "":
		return swapstate.Cause{}
	case p.hasUnrelatedCompetitor(m):
		return unrelatedWorkloads
	case m.Swap.Submitted.IsZero() || p.isBefore(m.Swap.Submitted.Add(verdictTime)):
		return KueueEvaluates
	}
	return kueueUndecided
}

// KueueEvaluates is the reported cause of waiting for a model whose Workload Kueue is expected to evaluate within
// seconds.
var KueueEvaluates = swapstate.Cause{Text: "Kueue has not evaluated its Workload yet", IsQuota: true}

// These are the Kueue-related causes of waiting. They do not quote Kueue's message, because the model's
// GangSchedulingReady condition does. They never name another Workload, because it could be in another namespace.
var (
	kueueUndecided = swapstate.Cause{
		Text: "no model is swapped out for it until Kueue has evaluated its Workload, which can be queued behind another model's Workload", IsQuota: true,
	}
	kueuePreempts     = swapstate.Cause{Text: "Kueue is preempting other Workloads for it, so no model is swapped out", IsQuota: true}
	kueueAwaitsChecks = swapstate.Cause{Text: "it has quota and is waiting for Kueue's admission checks, so no model is swapped out for it", IsQuota: true}
	kueueRejects      = swapstate.Cause{
		Text: "no model is swapped out for it, because Kueue would not admit it now even if quota were freed", IsQuota: true, IsLasting: true,
	}
	kueueForbidden = swapstate.Cause{
		Text:    "no model is swapped out for it, because the control plane may not list Kueue's objects; upgrade the ClusterRole gangway-gateway to this release",
		IsQuota: true, IsLasting: true,
	}
	unrelatedWorkloads = swapstate.Cause{
		Text: "no model is swapped out for it while other Workloads are waiting in its ClusterQueue, because Kueue could give them the freed quota; " +
			"find them with kubectl get workloads -A, or give the models their own ClusterQueue",
		IsQuota: true, IsLasting: true,
	}
	quotaIsReclaimed = swapstate.Cause{
		Text:    "no model is swapped out for it, because the quota is borrowed, and another ClusterQueue of the cohort is waiting for it",
		IsQuota: true, IsLasting: true,
	}
	quotaHeldByOthers = swapstate.Cause{
		Text: "no model is swapped out for it, because swapping out the other models would not free enough quota", IsQuota: true, IsLasting: true,
	}
	flavorLacksNodes = swapstate.Cause{
		Text: "no model is swapped out for it, because it would not fit on the nodes of its ResourceFlavor even if it had quota", IsQuota: true, IsLasting: true,
	}
)
