package swapping

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/internal/swapping/kueuequota"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// The backoff after a failed swap doubles with each consecutive failure.
const (
	minBackoff = 5 * time.Minute
	maxBackoff = time.Hour
)

// isInBackoff reports whether a model's last swap failed too recently to swap out others for it. It can still start on free GPUs.
func (p *pass) isInBackoff(m *modelState) bool { return p.isBefore(m.backoffEnd()) }

// backoffEnd returns when other models can be swapped out for a model again. A swap that excludes failing nodes has its own backoff.
func (m *modelState) backoffEnd() time.Time {
	if m.excluded != "" {
		return m.failure.NextExclusion
	}
	return m.failure.Until
}

// clearBackoff forgets a model's failures once it has served, or has been edited or restarted. An expired backoff is
// cleared only for a model in demand, so that the expiry alone does not cause a write to the model's route.
func (p *pass) clearBackoff(m *modelState) {
	isEdited := p.cluster != nil && m.Template != m.failure.Template
	switch {
	case isEdited, m.Serves, m.Use == demand.Busy:
		m.failure = swapstate.Failure{}
	case m.isInDemand() && !p.isInBackoff(m):
		m.failure.Until = time.Time{}
	}
}

// recordFailedStartup starts a backoff for a model that scales to zero without having started.
func (p *pass) recordFailedStartup(m *modelState) {
	if m.hasFailed() && !m.IsAtZero && m.next.IsAtZero {
		p.startBackoff(m, m.StartupFailure)
	}
}

// recordLostCapacity starts a backoff for a model that did not get the capacity that was freed for it. Otherwise, one model after
// another would be swapped out for nothing. There is no backoff if the capacity went to another model with yieldSeconds.
func (p *pass) recordLostCapacity(m *modelState) {
	freedAt := m.next.Swap.OthersYieldedAt
	if freedAt.IsZero() {
		return
	}
	// Reset Began, which must be later than the swap-out of the models that yielded their GPUs to m. Otherwise enqueue
	// would find that swap-out again, and each pass would count another failure.
	m.next.Swap.OthersYieldedAt, m.next.Swap.Began = time.Time{}, p.now
	switch {
	case !p.isOverdue(m) && p.hasScheduledSince(freedAt, m.nodes):
	case m.kueue != nil && m.kueue.verdict < kueuequota.AwaitsChecks:
		p.startBackoff(m, "Kueue did not admit it, although quota was freed for it")
		m.failure.IsQuota = true
	default:
		p.startBackoff(m, "the scheduler rejected its Pods, or other Pods took the GPUs that were freed for it")
	}
}

func (p *pass) startBackoff(m *modelState, cause string) {
	backoff := min(max(minBackoff, 2*m.failure.Pause), maxBackoff)
	m.failure = swapstate.Failure{Cause: cause, Template: m.Template, Pause: backoff, Until: p.now.Add(backoff), NextExclusion: m.failure.NextExclusion}
}

// hasScheduledSince reports whether a Pod of a model with yieldSeconds was scheduled on one of the nodes at t or later.
func (p *pass) hasScheduledSince(t time.Time, nodes sets.Set[string]) bool {
	for pod := range p.owners {
		if nodes.Has(pod.Spec.NodeName) && !scheduledAt(pod).Before(t.Truncate(time.Second)) {
			return true
		}
	}
	return false
}

func scheduledAt(pod *corev1.Pod) time.Time {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled {
			return c.LastTransitionTime.Time
		}
	}
	return pod.CreationTimestamp.Time
}
