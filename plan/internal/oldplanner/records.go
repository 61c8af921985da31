package oldplanner

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// readGroupRecords gives the groups their entries of status.groups. A group that was deleted comes back with the lowest
// free ordinal, so an entry can pass to a group of another name.
func (c *computation) readGroupRecords() {
	var left []workloadv1alpha1.GroupStatus
	for _, record := range c.ms.Status.Groups {
		ordinal, _ := names.GroupOrdinal(c.ms.Name, record.Name)
		switch g := c.group(ordinal); {
		case g != nil && g.decision != remove:
			g.record = record
		case g == nil || !g.HasPods():
			left = append(left, record)
		}
	}
	for _, g := range c.groups {
		if len(left) > 0 && g.decision != remove && g.record.Name == "" && !g.HasPods() {
			g.record, left = left[0], left[1:]
		}
	}
}

// recordReplacement records a step of the rollout, and the capacity that the group has before it.
func (c *computation) recordReplacement(g *group) {
	scheduled := map[string]int32{}
	for i := range g.roles {
		// If the last replacement never got its nodes, they are for this one.
		if n := max(g.roles[i].scheduled(), g.reserved(g.roles[i].name)); n > 0 {
			scheduled[g.roles[i].name] = int32(n)
		}
	}
	g.record.Replacement = &workloadv1alpha1.ReplacementStatus{
		Revision: c.update.Name, Time: metav1.NewTime(c.now.Truncate(time.Second)), ScheduledReplicas: scheduled,
	}
}

// isReplaced reports whether the rollout to the update revision has deleted Pods of a group that is not available yet.
func (c *computation) isReplaced(g *group) bool {
	// A group that still waits has a record if its deletion was withdrawn.
	waits := g.waiting && g.decision == keep
	return !waits && g.record.Replacement != nil && c.revisions.HashOf(g.record.Replacement.Revision) == c.update.Hash
}

// reserved returns for how many replicas of a role the rollout has freed capacity.
func (g *group) reserved(role string) int {
	if g.record.Replacement == nil {
		return 0
	}
	return int(g.record.Replacement.ScheduledReplicas[role])
}

// groupRecords returns the new status.groups.
func (c *computation) groupRecords() []workloadv1alpha1.GroupStatus {
	rolling := slices.ContainsFunc(c.groups, func(g *group) bool { return g.outdated })
	var records []workloadv1alpha1.GroupStatus
	for _, g := range c.groups {
		record := g.record
		if record.Replacement != nil && (c.staysAvailable(g) || !rolling && c.isSettled(g)) {
			record.Replacement = nil
		}
		if g.decision != remove && (record.Replacement != nil || len(record.MinRoleReplicas)+len(record.SurgeReplicas) > 0) {
			record.Name = g.Name
			records = append(records, record)
		}
	}
	return records
}
