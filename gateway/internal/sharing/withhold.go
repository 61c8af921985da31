package sharing

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/turn"
)

// withholdsFor reports whether the further replicas of a model come after the first replica of a waiting model.
func (m *member) withholdsFor(waiting *member) bool {
	return m != waiting && m.Pool == waiting.Pool && m.Priority <= waiting.Priority
}

// withhold keeps further replicas, and models that are too large, out of the room that another model is about to take. A model
// that only waits holds nobody back.
func (p *pass) withhold() {
	for _, m := range p.members {
		isPromisedRoom := m.helpers != nil || slices.Contains(p.claimants, m) || p.awaitsOwnRoom(m)
		if isPromisedRoom {
			p.withholdFor(m)
		}
		if isPromisedRoom || p.couldStartWithoutClaim(m) {
			p.clearLimitsFor(m)
		}
	}
}

// couldStartWithoutClaim reports whether a model is left to the scheduler, and fits within its quota beside the claimants.
func (p *pass) couldStartWithoutClaim(m *member) bool {
	return m.isInLine && m.next.Turn.Phase == turn.Woken && p.soon(m, nil).WithinLimits(p.claimsWith(m))
}

// awaitsWithdrawal reports whether the manager has yet to delete Pods that are withheld for a model. A queue would admit these
// Pods as soon as another Pod begins to stop.
func (p *pass) awaitsWithdrawal(m *member, asked time.Time) bool {
	exists := func(pod *corev1.Pod) bool { return p.owners[pod] != nil }
	return p.now.Sub(asked) < managerTime && slices.ContainsFunc(p.members, func(other *member) bool {
		return other.Turn.Withholds && other.withholdsFor(m) && slices.ContainsFunc(slices.Concat(other.Further...), exists)
	})
}

// awaitsOwnRoom reports whether the first replica of a model is about to take the room of the Pods that it replaces.
func (p *pass) awaitsOwnRoom(m *member) bool {
	isReplaced := m.FreesRoom || p.now.Sub(m.RoomFreed) < schedulerTime
	return isReplaced && m.isHolder() && !m.hasReplica() && !m.hasFailed() && p.hasRoomSoon(m, nil, nil)
}

// clearLimitsFor lets the models that are too large sleep, if their Pods would take the quota that m needs for its turn.
// These Pods never get nodes, but a quota counts them.
func (p *pass) clearLimitsFor(m *member) {
	tooLarge := slices.DeleteFunc(slices.Clone(p.members), func(other *member) bool {
		return !other.isTooLarge || other.next.Turn.Phase != turn.Woken || !other.withholdsFor(m)
	})
	if len(tooLarge) == 0 || p.soon(m, m.helpers).WithinLimits(append(p.claimsWith(m), firstReplicas(tooLarge)...)) {
		return
	}
	for _, other := range tooLarge {
		p.enter(other, turn.Waiting)
		other.next.Why = "it would not fit even if the other models scaled to zero, and its Pods would use quota that another model needs"
	}
}

// claimsWith returns the first replicas of the claimants, and of a model for which room is being freed.
func (p *pass) claimsWith(m *member) []*corev1.Pod {
	pods := firstReplicas(p.claimants)
	if !slices.Contains(p.claimants, m) {
		pods = append(pods, m.Replica...)
	}
	return pods
}

func (p *pass) withholdFor(m *member) {
	others := slices.DeleteFunc(slices.Clone(p.members), func(other *member) bool {
		return !other.withholdsFor(m) || len(other.Further) == 0 || other.isLeaving()
	})
	wanted := p.claimsWith(m)
	for _, other := range others {
		wanted = append(wanted, slices.Concat(other.Further...)...)
	}
	soon := p.soon(m, m.helpers)
	nodes, exceedsLimit := reach(m.Replica, soon), !soon.WithinLimits(wanted)
	room := &capacity.Cluster{Nodes: slices.DeleteFunc(soon.Nodes, func(node capacity.Node) bool { return !nodes.Has(node.Name) })}
	for _, other := range others {
		if exceedsLimit || reach(slices.Concat(other.Further...), room).Len() > 0 {
			other.withholds = true
		}
	}
}
