package facts

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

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

// lacksOtherRole reports whether another role explains why a Pod produces no tokens. A router is Ready long before the engines
// behind it, and its recovery could make them load again, for ever. Prefill and decode servers pass their checks alone.
func (m *Model) lacksOtherRole(pod *corev1.Pod) bool {
	g, own := m.FindReplica(pod.Name)
	if own == nil || !own.Available || prefilldecode.Of(m.ModelServing).PrefillRole != "" {
		return false
	}
	isNew := func(p *state.Pod) bool { return m.Clock.IsBefore(p.ReadySince().Add(recheckTime)) }
	return !m.View.IsServing(g, func(r *state.Replica) bool { return r.Role != own.Role && slices.ContainsFunc(r.Pods, isNew) })
}
