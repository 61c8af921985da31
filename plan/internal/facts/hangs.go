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

// recheckTime is how long the data planes have to check a server again, and to withdraw their report.
const recheckTime = 2 * time.Minute

// IsHung reports whether the engine of a role replica hangs.
func (m *Model) IsHung(r *state.Replica) bool {
	entry := r.Entry()
	return entry != nil && slices.Contains(m.Hung, entry.Pod)
}

// waitsForOthers reports whether a Pod that loads explains why an entry Pod produces no tokens. The data planes cannot see that.
func (m *Model) waitsForOthers(pod *corev1.Pod) bool {
	g, own := m.FindReplica(pod.Name)
	if own == nil || own.Entry() == nil {
		return false
	}
	// A replica that is being drained ends anyway. Its hang only says that its requests will not.
	if isDrained := own.Removing || own.Entry().AwaitsImages; isDrained {
		return false
	}
	return m.isLoading(own) || m.lacksOtherRole(g, own)
}

// isLoading reports whether a Pod of a role replica starts, or a worker has only just come back. The progress deadline limits
// that, because most engines never let a worker join again.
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

// hasStartedAgain reports whether a worker has restarted, or has been replaced without its entry.
func hasStartedAgain(worker, entry *state.Pod) bool {
	return HasRestarted(worker.Status.ContainerStatuses) || worker.CreationTimestamp.Sub(entry.CreationTimestamp.Time) > recheckTime
}

// isRecent reports whether the readiness of a Pod has changed so lately that the report may not reflect it.
func (m *Model) isRecent(p *state.Pod) bool { return m.Clock.IsBefore(p.ReadySince().Add(recheckTime)) }

// lacksOtherRole reports whether another role explains why a replica produces no tokens. A router is Ready long before the engines
// behind it, and its recovery could make them load again, for ever. Prefill and decode servers pass their checks alone.
func (m *Model) lacksOtherRole(g *Observed, own *state.Replica) bool {
	if prefilldecode.Of(m.ModelServing).PrefillRole != "" {
		return false
	}
	// The question is whether the group would serve if the replica itself were whole.
	whole, assumed := *own, *g
	whole.Available = true
	assumed.Replicas = slices.Clone(g.Replicas)
	assumed.Replicas[slices.Index(g.Replicas, own)] = &whole
	isNew := func(r *state.Replica) bool { return r.Role != own.Role && slices.ContainsFunc(r.Pods, m.isRecent) }
	return !m.View.IsServing(&assumed, isNew)
}

// hungPodOf returns the Pod whose hang caused a recovery, or "". Gangway 0.3.0 recorded that Pod only in this sentence.
func hungPodOf(r workloadv1alpha1.RecoveryStatus) string {
	rest, hasPrefix := strings.CutPrefix(r.LastExit, `the engine of Pod "`)
	pod, hasSuffix := strings.CutSuffix(rest, `" accepts requests, but produces no tokens`)
	if r.HungPod == "" && hasPrefix && hasSuffix {
		return pod
	}
	return r.HungPod
}
