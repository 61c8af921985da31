package target

import (
	"cmp"

	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// Policy describes how a rollout treats a model's groups, or the replicas of one role.
type Policy struct {
	Limits rollout.Limits
	// rolls is true if the rollout replaces these groups or role replicas one by one.
	rolls bool
	// partition is the partition as written in the spec. isPercentage is true if it is applied as a percentage.
	partition    *intstr.IntOrString
	isPercentage bool
	// current is the revision that the rollout is leaving; see current.go.
	current *state.Revision
}

// policies maps each role that the rollout replaces to its Policy. The policy for the groups has the key "".
type policies map[string]*Policy

// followsGroup is the policy for roles that the rollout does not replace separately. Their replicas are never due for
// an update themselves, and get their group's revision.
var followsGroup = &Policy{}

func (all policies) of(role string) *Policy { return cmp.Or(all[role], followsGroup) }

func (all policies) hasRolePartition() bool {
	for role, p := range all {
		if role != "" && p.Limits.Partition > 0 {
			return true
		}
	}
	return false
}

// readPolicies reads the rollout settings for the groups and for each role that the rollout replaces. It ignores errors
// from malformed limits, because facts.Read has already reported them.
func readPolicies(m *Model, wantedGroups int) policies {
	groups := &Policy{rolls: !m.Strategy.RollsRoles(), current: findCurrent(m, "", m.Status.CurrentRevision)}
	groups.Limits, _ = rollout.GroupLimits(&m.Spec, wantedGroups)
	if groups.rolls {
		groups.partition = groupPartition(m.Model)
		groups.isPercentage = groups.Limits.Partition > 0 && isPercentage(groups.partition)
	}
	all, roles := policies{"": groups}, rolledRoles(m.Model, m.Strategy)
	for i := range roles {
		role := &roles[i]
		// Gangway 0.2 did not record the revisions of roles. If there is no record, the Pods show a role's revision
		// better than status.currentRevision does, so that field is used only if there are no Pods.
		recorded := roleStatus(m.Model, role.Name).CurrentRevision
		if len(m.View.Pods) == 0 {
			recorded = cmp.Or(recorded, m.Status.CurrentRevision)
		}
		p := &Policy{rolls: true, partition: role.Partition, isPercentage: isPercentage(role.Partition), current: findCurrent(m, role.Name, recorded)}
		p.Limits, _ = rollout.RoleLimits(role, int(ptr.Deref(role.Replicas, 1)))
		all[role.Name] = p
	}
	for _, record := range m.OrdinalPartitions {
		if p := all[record.Role]; p != nil {
			p.isPercentage = false
		}
	}
	return all
}

// rolledRoles returns the roles whose replicas the rollout replaces one by one.
func rolledRoles(f *facts.Model, strategy Strategy) []workloadv1alpha1.Role {
	if strategy.RollsRoles() {
		return f.Spec.Template.Roles
	}
	return nil
}

func groupPartition(f *facts.Model) *intstr.IntOrString {
	if s := f.Spec.RolloutStrategy; s != nil && s.RollingUpdateConfiguration != nil {
		return s.RollingUpdateConfiguration.Partition
	}
	return nil
}

func isPercentage(v *intstr.IntOrString) bool { return v != nil && v.Type == intstr.String }

// roleStatus returns a role's entry in the observed status, or an empty entry.
func roleStatus(f *facts.Model, role string) workloadv1alpha1.RoleStatus {
	for _, r := range f.Status.Roles {
		if r.Name == role {
			return r
		}
	}
	return workloadv1alpha1.RoleStatus{}
}
