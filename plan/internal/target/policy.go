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

// Policy is how a rollout treats the units of a pool.
type Policy struct {
	Limits rollout.Limits
	// partition is as the spec has it.
	partition *intstr.IntOrString
	// isShare is true if the partition is a percentage.
	isShare bool
	// current is the revision that the rollout leaves; see current.go.
	current *state.Revision
}

// policies has the policy of the groups under "", and those of the roles whose replicas are rolled out one by one.
type policies map[string]*Policy

// followsGroup is the policy of all other roles: their replicas are never due, and get the revision of their group.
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

// readPolicies ignores the errors of malformed limits, because facts.Read has reported them.
func readPolicies(f *facts.Model, strategy Strategy, observed []*Group, wantedGroups int, byOrdinal []workloadv1alpha1.OrdinalPartitionStatus) policies {
	ofGroups := &Policy{current: findCurrent(f, observed, "", f.Status.CurrentRevision)}
	ofGroups.Limits, _ = rollout.GroupLimits(&f.Spec, wantedGroups)
	ofGroups.isShare = ofGroups.Limits.Partition > 0 && isPercentage(groupPartition(f))
	all := policies{"": ofGroups}

	roles := strategy.rolledRoles(f)
	if len(roles) == 0 {
		ofGroups.partition = groupPartition(f)
	}
	for i := range roles {
		role := &roles[i]
		// Gangway 0.2 recorded no revisions of roles. The Pods are then a better source than the revision of the groups.
		recorded := roleStatus(f, role.Name).CurrentRevision
		if len(f.View.Pods) == 0 {
			recorded = cmp.Or(recorded, f.Status.CurrentRevision)
		}
		limits, _ := rollout.RoleLimits(role, int(ptr.Deref(role.Replicas, 1)))
		all[role.Name] = &Policy{Limits: limits, partition: role.Partition, isShare: isPercentage(role.Partition), current: findCurrent(f, observed, role.Name, recorded)}
	}
	for _, record := range byOrdinal {
		if p := all[record.Role]; p != nil {
			p.isShare = false
		}
	}
	return all
}

func groupPartition(f *facts.Model) *intstr.IntOrString {
	if s := f.Spec.RolloutStrategy; s != nil && s.RollingUpdateConfiguration != nil {
		return s.RollingUpdateConfiguration.Partition
	}
	return nil
}

func isPercentage(v *intstr.IntOrString) bool { return v != nil && v.Type == intstr.String }

// roleStatus returns the entry of a role in the observed status, or an empty one.
func roleStatus(f *facts.Model, role string) workloadv1alpha1.RoleStatus {
	for _, r := range f.Status.Roles {
		if r.Name == role {
			return r
		}
	}
	return workloadv1alpha1.RoleStatus{}
}
