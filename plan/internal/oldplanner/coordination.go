package oldplanner

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/coordination"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/state"
)

// roleCoordination only holds steps back, within each ServingGroup. Those that it allows still ask the budget.

// progress is how far a coordinated role of a group has come. It leaves out optional replicas that do not fit.
type progress struct {
	role string
	// total is the number of replicas above the partition, without the surge. old of them still have to start their update.
	total, old int
	// ready and starting are the numbers of replicas with the new template, and wholeOld that of the others that work.
	ready, starting, wholeOld int
	// changed: the rollout changes the role. runsOld: it still has Pods with an old template.
	changed, runsOld bool

	// missing are the roles of which it needs a new replica first, and callers those whose old replicas depend on it.
	missing, callers []string
	// limit is how many replicas may have started, because of the role slowest.
	limit   int
	slowest string
}

func (p *progress) started() int { return max(0, p.total-p.old) }
func (p *progress) done() int    { return min(p.ready, p.started()) }

// keepsLastOld reports whether the last old replica stays for its callers. An only replica cannot: they wait for its successor.
func (p *progress) keepsLastOld() bool {
	return p.wholeOld == 1 && len(p.callers) > 0 && p.ready+p.starting > 0
}

// holdsOthers reports whether the role counts for maxSkew. It does not while it only waits for its callers.
func (p *progress) holdsOthers() bool {
	return p.changed && p.done() < p.total && !(p.old == 1 && p.keepsLastOld() && p.done() == p.started())
}

// awaited returns the roles that a wait is for.
func (p *progress) awaited(reason action.WaitReason) []string {
	switch reason {
	case action.WaitDependency:
		return p.missing
	case action.WaitCallers:
		return p.callers
	default:
		return []string{p.slowest}
	}
}

// coordinateRoles measures the roles and sets their limits. A malformed roleCoordination is only reported.
func (c *computation) coordinateRoles() {
	if !c.byRole {
		return
	}
	if c.coordination, c.coordinationErrors = coordination.Parse(&c.ms.Spec); c.coordination == nil {
		return
	}
	for _, g := range c.groups {
		if !g.outdated && g.record.Replacement == nil {
			continue
		}
		var all []*progress
		for i := range g.roles {
			if role := &g.roles[i]; slices.Contains(c.coordination.Roles, role.name) {
				role.progress = c.measure(g, role)
				all = append(all, role.progress)
			}
		}
		c.findDependencies(all)
		c.limitSkew(all)
		for i := range g.roles {
			c.awaitDependencies(g, &g.roles[i])
		}
	}
}

func (c *computation) measure(g *group, role *role) *progress {
	p := &progress{role: role.name}
	for _, r := range role.replicas {
		if c.doesNotFit(r) {
			continue
		}
		isOld := r.target == nil || !c.hasNewTemplate(role.name, r.target)
		if !c.protectsReplica(role.name, r.ordinal) {
			p.total++
			if isOld {
				p.old++
			}
		}
		switch {
		case !isOld && r.available():
			p.ready++
		case !isOld:
			p.starting++
		case r.available():
			p.wholeOld++
		}
		p.runsOld = p.runsOld || isOld || r.hasPodsOfOtherTemplate() ||
			r.observed != nil && slices.ContainsFunc(r.observed.Pods, func(p *state.Pod) bool { return p.AwaitsImages })
	}
	p.total = min(p.total, max(p.old, len(role.replicas)-role.surge-c.roleLimits[role.name].Partition))
	p.changed = p.runsOld || !c.hasNewTemplate(role.name, c.previousRevision(g))
	return p
}

func (c *computation) hasNewTemplate(role string, rev *state.Revision) bool {
	return c.update.Matches(role, rev.Hash, rev.Template.RoleHashes[role])
}

// previousRevision returns the revision that a group is leaving. In a rollback, that is not the current revision.
func (c *computation) previousRevision(g *group) *state.Revision {
	previous := c.revisions.Get(c.current)
	if previous == c.update {
		previous = nil
	}
	for r := range g.wanted() {
		if r.outdated {
			previous = newer(previous, r.target)
		}
	}
	return cmp.Or(previous, c.update)
}

// findDependencies lets only the first role of a chain wait for new replicas. The others get no new requests before it does.
func (c *computation) findDependencies(all []*progress) {
	for _, p := range all {
		first := p.runsOld
		for _, other := range all {
			if slices.Contains(c.coordination.DependsOn[other.role], p.role) {
				if first = first && !other.changed; other.runsOld {
					p.callers = append(p.callers, other.role)
				}
			}
		}
		for _, other := range all {
			if first && other.changed && other.ready == 0 && (other.runsOld || other.starting > 0) && c.coordination.Needs(p.role, other.role) {
				p.missing = append(p.missing, other.role)
			}
		}
	}
}

// limitSkew lets each role start ceil((ready fraction of the slowest role + maxSkew) x total) replicas.
func (c *computation) limitSkew(all []*progress) {
	slowest := &progress{total: 1, ready: 1}
	for _, p := range all {
		if p.holdsOthers() && p.done()*slowest.total < slowest.done()*p.total {
			slowest = p
		}
	}
	share, of := 100*slowest.done()+c.coordination.MaxSkew*slowest.total, 100*slowest.total
	for _, p := range all {
		p.limit, p.slowest = (share*p.total+of-1)/of, slowest.role
	}
}

// awaitDependencies keeps the new template from replicas that are added or recovered before their dependencies have it.
func (c *computation) awaitDependencies(g *group, role *role) {
	if role.progress == nil || len(role.progress.missing) == 0 {
		return
	}
	working, _ := c.workingRevision(role.name, g)
	for _, r := range role.replicas {
		switch {
		case working == nil || r.isActive() || r.target != c.update:
		case r.surge:
			r.heldBy = action.WaitDependency
		default:
			r.target = working
		}
	}
}

// coordinationWait returns what the update of a replica waits for; "" for nothing. A role that is down is repaired at once.
func (c *computation) coordinationWait(g *group, role *role, r *replica) action.WaitReason {
	switch p := role.progress; {
	case p == nil, !r.available() && g.WholeReplicas(role.name, nil) == 0:
		return ""
	case len(p.missing) > 0:
		return action.WaitDependency
	case r.available() && p.keepsLastOld():
		return action.WaitCallers
	case p.total-p.old >= p.limit && !c.doesNotFit(r):
		return action.WaitSkew
	}
	return ""
}

// countStart adds the update of a replica to the progress of its role.
func (c *computation) countStart(role *role, r *replica) {
	if p := role.progress; p != nil && !c.doesNotFit(r) {
		p.old--
		if p.starting++; r.available() {
			p.wholeOld--
		}
	}
}

// coordinationWaits describe the waits in the condition. It reports the lowest rank, which is the cause of the others.
var coordinationWaits = map[action.WaitReason]struct {
	rank         int
	reason, text string
}{
	action.WaitDependency: {1, workloadv1alpha1.ReasonDependencyNotReady, "waits for a Ready replica with the new template of"},
	action.WaitSkew:       {2, workloadv1alpha1.ReasonMaxSkewLimitReached, "has reached maxSkew, and waits for more Ready replicas with the new template of"},
	action.WaitCallers:    {3, workloadv1alpha1.ReasonOldVersionDependencyPresent, "keeps its last old replica for the old replicas of"},
}

func isCoordinationWait(reason action.WaitReason) bool { return coordinationWaits[reason].rank > 0 }

// coordinationCondition returns CoordinatedRoleRolloutBlocked; nil without a roleCoordination.
func (c *computation) coordinationCondition() *metav1.Condition {
	out := &metav1.Condition{
		Type: workloadv1alpha1.ConditionCoordinatedRoleRolloutBlocked, Status: metav1.ConditionFalse,
		Reason: workloadv1alpha1.ReasonUpToDate, Message: "no role waits for another one",
	}
	if len(c.coordinationErrors) > 0 {
		out.Reason, out.Message = workloadv1alpha1.ReasonInvalidSpec, "roles are updated independently: "+c.coordinationErrors[0].Error()
		return out
	}
	if c.coordination == nil {
		return nil
	}
	best := 0
	block := func(rank int, reason string, g *group, role, text string) {
		if best == 0 || rank < best {
			best, out.Status, out.Reason = rank, metav1.ConditionTrue, reason
			out.Message = fmt.Sprintf("ServingGroup %q: role %s %s", g.Name, role, text)
		}
	}
	for _, g := range c.groups {
		for i := range g.roles {
			p := g.roles[i].progress
			if p == nil {
				continue
			}
			if best == 0 && p.old > 0 {
				out.Reason = workloadv1alpha1.ReasonRollingUpdate
			}
			if p.changed && p.starting > 0 {
				block(len(coordinationWaits)+1, workloadv1alpha1.ReasonTargetReplicaNotReady, g, p.role, "has replicas with the new template that are not Ready")
			}
			for _, r := range g.roles[i].replicas {
				if w, ok := coordinationWaits[r.heldBy]; ok {
					block(w.rank, w.reason, g, p.role, w.text+" "+strings.Join(p.awaited(r.heldBy), ", "))
				}
			}
		}
	}
	return out
}
