package facts

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/state"
)

// Readiness at a single moment says little. Under load, probes can fail for a few seconds, and a bad version can be
// Ready for a few seconds. A model takes minutes to load, so acting on either signal could turn a brief glitch into an
// outage. The planner therefore distinguishes two properties of a ServingGroup or role replica:
//
//   - It is loaded if deleting it would lose working capacity. The budgets protect it.
//   - It is stable if the rollout can rely on it. Only then does it count toward a budget, or prove that its revision
//     works.

// Health describes how well a ServingGroup or role replica works. Higher values are better, and every value except Down
// counts as having the model loaded.
type Health uint8

const (
	// Down means that the group or role replica has never served, has crashed, has no nodes, or has failed its probes
	// for longer than ProbeGrace.
	Down Health = iota
	// Unready means that the group or role replica has served and its containers are still running, but a probe began
	// to fail less than ProbeGrace ago.
	Unready
	// Fresh means that the group or role replica is serving, but has not served for minReadySeconds yet.
	Fresh
	// Stable means that the group or role replica has been serving for at least minReadySeconds.
	Stable
)

// ProbeGrace is how long a Pod may fail its readiness probe before its group or role replica counts as Down. It spans
// several probe periods. It is also the longest time that a model's repair waits for Pods that will not recover.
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

// IsFresh reports whether a role replica is available, but has been so for less than minReadySeconds.
func (m *Model) IsFresh(r *state.Replica) bool {
	return m.Spec.MinReadySeconds > 0 && r.Available && slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		// Add a second, because a condition's timestamp is rounded down to whole seconds.
		return m.Clock.IsBefore(p.ReadySince().Add(time.Duration(m.Spec.MinReadySeconds)*time.Second + time.Second))
	})
}

// IsLoaded reports whether a role replica still has its model loaded: it is available, or began to fail a probe less
// than ProbeGrace ago.
func (m *Model) IsLoaded(r *state.Replica) bool {
	return r.Available || m.Clock.IsBefore(m.GraceEnd(r))
}

// IsGroupLoaded reports whether a group serves, or would serve if probe failures within ProbeGrace were ignored. It
// leaves out the replicas for which the gone function returns true.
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

// GraceEnd returns when ProbeGrace ends for a role replica with failing probes. It returns the zero time if the replica
// is available, or has a problem other than failing probes.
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

// isMarkedUnready reports whether a client other than the kubelet has marked a running Pod as not Ready. The
// condition's timestamp is then not from the kubelet's clock, so it may not show that the Pod has been Ready. An empty
// reason in the condition does show that, because a kubelet always sets a reason for an unready Pod, and never for a
// Ready one.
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

// IsFirstStart reports whether an unready Pod is in its first startup and within the progress deadline, so that it may
// still become Ready.
func (m *Model) IsFirstStart(p *state.Pod) bool {
	hasRun := p.HasBeenReady() || HasRestarted(p.Status.ContainerStatuses)
	return !hasRun && m.Clock.IsBefore(m.DeadlineFor(p, p.CreationTimestamp.Time))
}
