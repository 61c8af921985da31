package oldplanner

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/gang"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// priority is the claim of a role replica to nodes and quota.
type priority int

const (
	// required: the gang does not start without it.
	required priority = iota
	// needed: the group does not serve without it, or a rollout freed the capacity for it.
	needed
	optional
)

// schedulingTime is how long a new Pod can be unschedulable although it fits. Volcano reports that until the gang is
// complete.
const schedulingTime = 10 * time.Second

// isScheduled reports whether all Pods of a role replica exist and have nodes.
func isScheduled(r *state.Replica) bool {
	return r != nil && r.Complete && (r.Available || !slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return !hasNode(p) }))
}

func hasNode(p *state.Pod) bool { return p.Spec.NodeName != "" }

func isUnschedulable(p *state.Pod) bool {
	if hasNode(p) || p.IsTerminating() {
		return false
	}
	c := p.Condition(corev1.PodScheduled)
	return c != nil && c.Status == corev1.ConditionFalse
}

func (r *role) scheduled() int {
	n := 0
	for _, replica := range r.replicas {
		if isScheduled(replica.observed) {
			n++
		}
	}
	return n
}

// waitsForNodes reports whether the scheduler finds no room for a role replica.
func (c *computation) waitsForNodes(r *state.Replica) bool {
	return r != nil && slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		return isUnschedulable(p) && !c.isBefore(p.CreationTimestamp.Add(schedulingTime))
	})
}

// isSpare reports whether a role replica is optional and has no nodes.
func (r *replica) isSpare() bool { return r.priority == optional && !isScheduled(r.observed) }

func (c *computation) doesNotFit(r *replica) bool {
	return r.isSpare() && (c.isQuotaExceeded() || c.waitsForNodes(r.observed))
}

// isShortOfRoom reports whether some Pods of a group may be waiting for nodes or quota.
func (c *computation) isShortOfRoom(g *group) bool {
	return g.TerminatingPods == 0 && (c.isQuotaExceeded() || slices.ContainsFunc(g.Replicas, c.waitsForNodes))
}

// lacksCapacity reports whether a group cannot serve until there are more nodes or quota.
func (c *computation) lacksCapacity(g *group) bool {
	isMissing := func(r workloadv1alpha1.Role) bool {
		return c.view.NeedsRole(g.Group, g.target, r.Name) && !slices.ContainsFunc(g.OfRole(r.Name), isScheduled)
	}
	return g.target != nil && c.isShortOfRoom(g) &&
		(!slices.ContainsFunc(g.Replicas, isScheduled) || slices.ContainsFunc(g.target.Template.Roles, isMissing))
}

// isSettled reports whether a group is as available as the capacity of the cluster lets it be.
func (c *computation) isSettled(g *group) bool {
	isLoading := func(r *state.Replica) bool { return r.Complete && !r.Available && !c.waitsForNodes(r) }
	return c.staysAvailable(g) || c.serves(g) && len(g.toDelete) == 0 && c.isShortOfRoom(g) && !slices.ContainsFunc(g.Replicas, isLoading)
}

// prioritizeReplicas decides how many replicas each gang requires, and which ones are optional.
func (c *computation) prioritizeReplicas() {
	for _, g := range c.groups {
		c.findGangMinimum(g)
		if g.available && len(g.record.SurgeReplicas) == 0 {
			continue
		}
		for i := range g.roles {
			c.prioritize(g, &g.roles[i])
		}
	}
}

// findGangMinimum lets the minimum of a scheduled gang rise only with the replicas that get nodes. A gang that requires
// more than fits would never get a lost Pod back. The record keeps this minimum when the group is recreated.
func (c *computation) findGangMinimum(g *group) {
	// Active Pods keep their PodGroup, whatever revision it names: an in-place update can end before it is relabeled.
	runs := !g.available && !g.Removing && g.PodGroup != nil && g.target != nil &&
		(c.byRole || g.ActivePods > 0 || g.PodGroup.Labels[names.LabelRevision] == g.target.Hash) &&
		slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool { return slices.ContainsFunc(r.Pods, hasNode) })
	// Without a gang, the minimum only orders the first creation.
	hasRun := !g.available && g.target != nil && !(c.snapshot.Gang.PodGroups && g.target.Template.SchedulerName == names.SchedulerVolcano) &&
		(g.record.Replacement != nil || len(c.oldRecoveries[g.Name]) > 0 || hasServed(g.Replicas...))
	recorded := g.record.MinRoleReplicas
	g.record.MinRoleReplicas = nil
	for i := range g.roles {
		role := &g.roles[i]
		role.minimum = gang.Required(c.ms, role.name, c.wantedReplicas(g, role.name))
		if hasRun {
			role.minimum = 0
		}
		was, known := recorded[role.name]
		if !known && runs {
			was, known = gang.MinReplicas(g.PodGroup, role.name, 1+g.target.Workers(role.name)), true
		}
		if n := max(int(was), role.scheduled()); known && n < role.minimum {
			if g.record.MinRoleReplicas == nil {
				g.record.MinRoleReplicas = map[string]int32{}
			}
			role.minimum, g.record.MinRoleReplicas[role.name] = n, int32(n)
		}
	}
}

// prioritize gives the highest priorities to the replicas that have come furthest.
func (c *computation) prioritize(g *group, role *role) {
	essential := g.reserved(role.name)
	if c.view.NeedsRole(g.Group, g.target, role.name) {
		essential = max(essential, 1)
	}
	progress := func(r *replica) int {
		switch {
		case !r.isActive():
			return 0
		case !r.observed.Complete:
			return 1
		case !isScheduled(r.observed):
			return 2
		default:
			return 3
		}
	}
	for n, r := range slices.SortedStableFunc(slices.Values(role.replicas), func(a, b *replica) int { return progress(b) - progress(a) }) {
		switch {
		case n < role.minimum:
		case n < essential:
			r.priority = needed
		default:
			r.priority = optional
		}
	}
}
