package facts

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/state"
)

// Readiness at one moment says little. Under load, probes fail for seconds, and a bad version can be Ready for seconds. A
// model loads for minutes, so acting on either would turn a hiccup into an outage. Hence two questions are kept apart:
//
//   - Is the unit loaded, so that its deletion would cost something? The budgets protect such a unit.
//   - Is it stable, so that others can rely on it? Only such a unit counts toward a budget, or proves its revision.

// Health is how well a ServingGroup or role replica works. Higher is better, and all but Down are loaded.
type Health uint8

const (
	// Down: it has never served, has crashed, has no nodes, or has failed its probes for longer than ProbeGrace.
	Down Health = iota
	// Unready: it has served and its containers still run, but a probe began to fail less than ProbeGrace ago.
	Unready
	// Fresh: it serves, but has not done so for minReadySeconds yet.
	Fresh
	// Stable: it has served for minReadySeconds.
	Stable
)

// ProbeGrace is how long a Pod may fail its readiness probe before its unit counts as Down. It spans several periods of a
// probe, and is also the longest that the repair of a model waits for Pods that will not recover.
const ProbeGrace = 2 * time.Minute

// ReplicaHealth returns the health of a role replica.
func (m *Model) ReplicaHealth(r *state.Replica) Health {
	switch {
	case m.IsFresh(r):
		return Fresh
	case r.Available:
		return Stable
	case m.IsLoaded(r):
		return Unready
	default:
		return Down
	}
}

// GroupHealth returns the health of a ServingGroup.
func (m *Model) GroupHealth(g *Group) Health {
	switch {
	case g.Serving && (m.Spec.MinReadySeconds == 0 || m.View.IsServing(g.Observed, m.IsFresh)):
		return Stable
	case g.Serving:
		return Fresh
	case m.IsGroupLoaded(g.Observed, nil):
		return Unready
	default:
		return Down
	}
}

// IsFresh reports whether a role replica has been whole for less than minReadySeconds.
func (m *Model) IsFresh(r *state.Replica) bool {
	return m.Spec.MinReadySeconds > 0 && r.Available && slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		// The time of a condition is rounded down to a second.
		return m.Clock.IsBefore(p.ReadySince().Add(time.Duration(m.Spec.MinReadySeconds)*time.Second + time.Second))
	})
}

// IsLoaded reports whether a role replica is whole, or has only just failed a probe.
func (m *Model) IsLoaded(r *state.Replica) bool {
	return r.Available || m.Clock.IsBefore(m.GraceEnd(r))
}

// IsGroupLoaded reports whether a group serves without the replicas that are gone, or would if no probe had just failed.
func (m *Model) IsGroupLoaded(g *Observed, gone state.Gone) bool {
	if m.View.IsServing(g, gone) {
		return true
	}
	if !slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool { return !r.Available && m.IsLoaded(r) }) {
		return false
	}
	assumed := *g
	assumed.Replicas = make([]*state.Replica, len(g.Replicas))
	for i, r := range g.Replicas {
		isGone := gone != nil && gone(r)
		assumed.Replicas[i] = new(*r)
		assumed.Replicas[i].Available = m.IsLoaded(r) && !isGone
	}
	return m.View.IsServing(&assumed, nil)
}

// GraceEnd returns when the grace of a role replica with failed probes ends. It is zero for a replica that is whole, and
// for one that lacks more than passing probes.
func (m *Model) GraceEnd(r *state.Replica) (end time.Time) {
	if !r.Complete || r.Update != nil || m.IsHung(r) {
		return time.Time{}
	}
	for _, p := range r.Pods {
		if p.Ready {
			continue
		}
		if !podstate.HasLostReadiness(p.Pod) && !isMarkedUnready(p) {
			return time.Time{}
		}
		if own := p.ReadySince().Add(ProbeGrace); end.IsZero() || own.Before(end) {
			end = own
		}
	}
	return end
}

// isMarkedUnready reports whether another client than the kubelet has taken the readiness from a running Pod. The time of
// the condition is then not from the kubelet's clock, and need not show that the Pod has been Ready. The missing reason
// does: a kubelet always gives one for a Pod that is not Ready, and none for a Pod that is.
func isMarkedUnready(p *state.Pod) bool {
	ready := p.Condition(corev1.PodReady)
	if ready == nil || ready.Reason != "" {
		return false
	}
	runsSinceStart := func(c corev1.ContainerStatus) bool {
		return c.State.Running != nil && ptr.Deref(c.Started, false) && c.RestartCount == 0
	}
	return p.Status.Phase == corev1.PodRunning && Count(p.Status.ContainerStatuses, runsSinceStart) == len(p.Spec.Containers)
}

// IsFirstStart reports whether a Pod that is not Ready is new, and so may still become Ready.
func (m *Model) IsFirstStart(p *state.Pod) bool {
	hasRun := p.HasBeenReady() || HasRestarted(p.Status.ContainerStatuses)
	return !hasRun && m.Clock.IsBefore(m.DeadlineFor(p, p.CreationTimestamp.Time))
}
