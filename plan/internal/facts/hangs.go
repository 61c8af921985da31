package facts

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/state"
)

// recheckTime is how long the proxy Pods are given to check a server again and withdraw their report that it is hung.
const recheckTime = 2 * time.Minute

// IsHung reports whether a role replica's engine is hung, meaning that it accepts requests but produces no tokens.
func (m *Model) IsHung(r *state.Replica) bool {
	entry := r.Entry()
	return entry != nil && slices.Contains(m.Hung, entry.Pod)
}

// waitsForOthers reports whether an entry Pod that seems hung produces no tokens only because a Pod that it depends on
// is still loading. The proxy Pods, which report hangs, cannot see that.
func (m *Model) waitsForOthers(pod *corev1.Pod) bool {
	g, own := m.FindReplica(pod.Name)
	if own == nil || own.Entry() == nil {
		return false
	}
	// A replica that is being drained will stop anyway. Its hang only shows that its in-flight requests will never
	// finish.
	if isDrained := own.Removing || own.Entry().AwaitsImages; isDrained {
		return false
	}
	return m.isLoading(own) || m.lacksOtherRole(g, own)
}

// isLoading reports whether one of a role replica's Pods is starting, or a worker has only just come back. A startup
// counts only until the progress deadline, because most engines never let a worker rejoin.
func (m *Model) isLoading(r *state.Replica) bool {
	entry := r.Entry()
	return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		switch {
		case p.Updating:
			return true
		case p.Ready:
			return p != entry && hasStartedAgain(p, entry) && m.isRecent(p)
		case podstate.HasLostReadiness(p.Pod):
			return false
		default:
			since := slices.MaxFunc([]time.Time{p.CreationTimestamp.Time, p.ReadySince()}, time.Time.Compare)
			return m.Clock.IsBefore(m.DeadlineFor(p, since))
		}
	})
}

// hasStartedAgain reports whether a worker Pod has restarted, or was recreated without its entry Pod.
func hasStartedAgain(worker, entry *state.Pod) bool {
	return HasRestarted(worker.Status.ContainerStatuses) || worker.CreationTimestamp.Sub(entry.CreationTimestamp.Time) > recheckTime
}

// isRecent reports whether a Pod's readiness has changed so recently that the Gateway's report may not reflect the
// change yet.
func (m *Model) isRecent(p *state.Pod) bool { return m.Clock.IsBefore(p.ReadySince().Add(recheckTime)) }

// lacksOtherRole reports whether a replica produces no tokens because another role that it needs is not ready. For
// example, a router is Ready long before the engines behind it, and recovering the router could make them reload, over
// and over. It is false for prefill and decode servers, which pass their health checks on their own.
func (m *Model) lacksOtherRole(g *Observed, own *state.Replica) bool {
	if prefilldecode.Of(m.ModelServing).PrefillRole != "" {
		return false
	}
	// Check whether the group would serve if this replica were available.
	whole, assumed := *own, *g
	whole.Available = true
	assumed.Replicas = slices.Clone(g.Replicas)
	assumed.Replicas[slices.Index(g.Replicas, own)] = &whole
	isNew := func(r *state.Replica) bool { return r.Role != own.Role && slices.ContainsFunc(r.Pods, m.isRecent) }
	return !m.View.IsServing(&assumed, isNew)
}

// hungPodOf returns the Pod whose hang caused a recovery, or "". It also parses LastExit, because Gangway 0.3.0
// recorded the Pod only in that message.
func hungPodOf(r workloadv1alpha1.RecoveryStatus) string {
	rest, hasPrefix := strings.CutPrefix(r.LastExit, `the engine of Pod "`)
	pod, hasSuffix := strings.CutSuffix(rest, `" accepts requests, but produces no tokens`)
	if r.HungPod == "" && hasPrefix && hasSuffix {
		return pod
	}
	return r.HungPod
}
