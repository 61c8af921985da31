package oldplanner

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/budget"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// EvictionTimeout is how long the records in status.evictions and status.drains count. A PodDisruptionBudget waits
// as long for an admitted eviction.
const EvictionTimeout = 2 * time.Minute

// EvictionMinimum is what evictions must leave.
type EvictionMinimum struct {
	// Groups is a number of serving ServingGroups.
	Groups int
	// Roles maps a role to a number of whole replicas in each ServingGroup.
	Roles map[string]int
}

// EvictionVerdict is the answer to an eviction.
type EvictionVerdict struct {
	Allowed bool
	// Spends: the eviction is allowed only once it is recorded in status.evictions, at the observed resourceVersion.
	Spends bool
	// Reason is what a refused eviction waits for.
	Reason string
}

// CheckEviction decides whether a Pod may be evicted now. It reads the ModelServing, the Pods and the Revisions of s.
func CheckEviction(s state.Snapshot, pod string, minimum EvictionMinimum, now time.Time) EvictionVerdict {
	c := newComputation(s, now)
	if c.ms.DeletionTimestamp != nil || c.read() != nil {
		return EvictionVerdict{Allowed: true}
	}
	_, victim := c.findReplica(pod)
	if victim == nil {
		return EvictionVerdict{Allowed: true}
	}
	g, doomed := victim.Group, c.doomedReplicas()
	before := func(r *state.Replica) bool { return doomed[r] }
	after := func(r *state.Replica) bool { return doomed[r] || r == victim || c.recreatesGroups() }
	lost := slices.DeleteFunc(slices.Clone(g.Replicas), func(r *state.Replica) bool { return !r.IsWhole(before) || !after(r) })
	if len(lost) == 0 || len(victim.Pods) > 0 && victim.ActivePods == 0 {
		return EvictionVerdict{Allowed: true}
	}
	if !c.view.IsServing(g, after) {
		var units []budget.Unit
		for _, other := range c.view.Groups {
			serves := c.view.IsServing(other, before)
			units = append(units, budget.Unit{Name: other.Name, InUse: serves, Counts: serves})
		}
		if b := budget.New(minimum.Groups, units); !b.Take(g.Name) {
			return refusal(b, g.Name, "ServingGroup %s would stop serving, which leaves %d, and minAvailable is %d", g.Name, b.Left()-1, minimum.Groups)
		}
	}
	roles := map[string]*budget.Budget{}
	for _, r := range lost {
		if roles[r.Role] == nil {
			var units []budget.Unit
			for _, other := range g.OfRole(r.Role) {
				units = append(units, budget.Unit{Name: other.ID, InUse: other.IsWhole(before), Counts: other.IsWhole(before)})
			}
			roles[r.Role] = budget.New(minimum.Roles[r.Role], units)
		}
		if !roles[r.Role].Take(r.ID) {
			return refusal(roles[r.Role], r.ID, "role %s of ServingGroup %s would have %d Ready replicas, and roleMinAvailable is %d",
				r.Role, g.Name, g.WholeReplicas(r.Role, after), minimum.Roles[r.Role])
		}
	}
	return EvictionVerdict{Allowed: true, Spends: true}
}

func refusal(b *budget.Budget, unit, format string, args ...any) EvictionVerdict {
	const most = 3
	reason := fmt.Sprintf(format, args...)
	if others := b.WaitsFor(unit); len(others) > 0 {
		reason += "; waiting for " + strings.Join(others[:min(most, len(others))], ", ")
	}
	return EvictionVerdict{Reason: reason}
}

func (c *computation) recreatesGroups() bool {
	return c.ms.Spec.RecoveryPolicy == workloadv1alpha1.RecoverServingGroup
}

// findReplica returns the group and the role replica that a Pod's name refers to; nil if they have no objects.
func (c *computation) findReplica(pod string) (*state.Group, *state.Replica) {
	ordinal, role, replica, _, ok := names.ParsePod(c.ms.Name, pod)
	g := c.view.Group(ordinal)
	if !ok || g == nil {
		return nil, nil
	}
	r := g.Replica(role, replica)
	return g, r
}

// doomedReplicas returns the role replicas that may be whole now, but that an admitted eviction or the recovery of their
// group is about to delete.
func (c *computation) doomedReplicas() map[*state.Replica]bool {
	doomed, hit := map[*state.Replica]bool{}, map[*state.Group]bool{}
	for _, e := range c.ms.Status.Evictions {
		if g, r := c.findReplica(e.Pod); c.now.Before(e.Time.Add(EvictionTimeout)) {
			doomed[r], hit[g] = true, true
		}
	}
	if !c.recreatesGroups() {
		return doomed
	}
	hasFailed := func(r *state.Replica) bool {
		return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return p.IsDeletedExternally() || p.IsFinished() && !p.Removing })
	}
	isLost := func(r workloadv1alpha1.RecoveryStatus) bool { return r.Lost }
	for _, g := range c.view.Groups {
		if hit[g] || slices.ContainsFunc(g.Replicas, hasFailed) || slices.ContainsFunc(c.oldRecoveries[g.Name], isLost) {
			for _, r := range g.Replicas {
				doomed[r] = true
			}
		}
	}
	return doomed
}

// keepEvictions keeps the records of evictions until their Pods no longer exist, or they expire. Those of drains
// are about the replacements, so they only expire.
func (c *computation) keepEvictions() {
	for _, d := range c.ms.Status.Drains {
		if expiry := d.Time.Add(EvictionTimeout); c.now.Before(expiry) {
			c.plan.Status.Drains = append(c.plan.Status.Drains, *d.DeepCopy())
			c.requeueAt(expiry)
		}
	}
	for _, e := range c.ms.Status.Evictions {
		expiry := e.Time.Add(EvictionTimeout)
		if c.now.Before(expiry) && slices.ContainsFunc(c.snapshot.Pods, func(p *corev1.Pod) bool { return p.UID == e.UID }) {
			c.plan.Status.Evictions = append(c.plan.Status.Evictions, e)
			c.requeueAt(expiry)
		}
	}
}
