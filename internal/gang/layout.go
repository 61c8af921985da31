package gang

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// Template holds what the gangs of all ServingGroups at one revision have in common.
type Template struct {
	// Revision is the revision's hash, or "" if it is unknown.
	Revision string
	Roles    []Role
}

// Role is a ModelServing role, along with the number of its replicas that must be scheduled together.
type Role struct {
	*workloadv1alpha1.Role
	Required int
	// Version is the hash of the role's template.
	Version string
}

// Required returns how many of a role's replicas must be scheduled together. Without minRoleReplicas, all replicas are
// required. With it, the result is the role's entry, capped at replicas, or 0 if the role has no entry.
func Required(ms *workloadv1alpha1.ModelServing, role string, replicas int) int {
	if ms.Spec.Template.GangPolicy == nil || ms.Spec.Template.GangPolicy.MinRoleReplicas == nil {
		return replicas
	}
	return max(0, min(replicas, int(ms.Spec.Template.GangPolicy.MinRoleReplicas[role])))
}

// Needed returns how many of a role's replicas a new ServingGroup needs in order to start. It needs the required
// replicas, and at least one unless minRoleReplicas sets the role to 0. If minRoleReplicas sets every role to 0, the
// group needs one replica of each.
func Needed(ms *workloadv1alpha1.ModelServing, role string, replicas int) int {
	isOtherNeeded := func(r workloadv1alpha1.Role) bool { return !IsOptional(ms, r.Name) && ptr.Deref(r.Replicas, 1) > 0 }
	if IsOptional(ms, role) && slices.ContainsFunc(ms.Spec.Template.Roles, isOtherNeeded) {
		return 0
	}
	return max(Required(ms, role, replicas), min(1, replicas))
}

// IsOptional reports whether minRoleReplicas sets a role to 0.
func IsOptional(ms *workloadv1alpha1.ModelServing, role string) bool {
	minimum, isSet := ptr.Deref(ms.Spec.Template.GangPolicy, workloadv1alpha1.GangPolicy{}).MinRoleReplicas[role]
	return isSet && minimum == 0
}

// Gang computes the scheduler objects that make the Pods of a ServingGroup start together.
type Gang interface {
	Arrange(Group) Layout
}

// Group describes one ServingGroup to a gang scheduler.
type Group struct {
	Ordinal int
	Name    string
	// Objects are the group's existing gangs for this scheduler.
	Objects []Object
	// Emptying is true if the group has Pods and all of them are terminating.
	Emptying bool
	// CreationFails is true if the model's previous reconciliation failed to create an object, so missing Pods may stay missing.
	CreationFails bool
	// Replicas lists the role replicas that are desired or have Pods. It is a function, so that a scheduler that does
	// not need the list avoids the cost of building it.
	Replicas func() []Replica
}

// Replica describes one role replica (an entry Pod and its workers) to a gang scheduler.
type Replica struct {
	ID string
	// Template is the role from which the replica's new Pods are created. It is nil if the replica does not get new
	// Pods for this scheduler.
	Template *workloadv1alpha1.Role
	// Revision is the hash of the revision that contains Template.
	Revision string
	// Required is true if the replica counts toward its role's minimum for gang scheduling.
	Required bool
	// Needed is true if the group cannot serve without the replica, or if a rollout has freed capacity for it.
	Needed bool
	// KeepsRevision is true if its role's partition or a pause excludes the replica from rollouts.
	KeepsRevision bool
	// Version is the role template hash of the replica's active Pods or, if it has none, of its new Pods. It is "" if there are neither.
	Version             string
	Active, Terminating []*corev1.Pod
	// NewPods builds the entry Pod and, if the role has workers, one worker Pod. It is nil if Template is nil.
	NewPods func() []*corev1.Pod
}

// Layout lists the writes that a ServingGroup's gangs need, and the gang that each role replica's Pods belong to.
type Layout struct {
	Create, Update, Delete []Object
	// DeleteUnlessJoined are gangs that block other gangs until they get a Pod. Each is deleted unless the plan creates a Pod for it.
	DeleteUnlessJoined []Object
	// UpdatePods are copies of existing Pods with corrected gang metadata.
	UpdatePods []*corev1.Pod
	// Waits is true if the group's Pods cannot be created yet.
	Waits bool
	// Places maps each role replica's ID to its gang assignment. It is empty if all Pods belong to the main gang.
	Places map[string]Place
}

// Place is the gang assignment of one role replica.
type Place struct {
	// Gang is the name of the gang that the replica's new Pods join, or "" if they do not join one.
	Gang string
	// Membership adds further scheduler metadata to the Pods. It is nil if they need only the gang's name.
	Membership Membership
	// Waits is true if the replica's Pods cannot be created yet. Misplaced is true if its existing Pods are unscheduled
	// and belong to the wrong gang.
	Waits, Misplaced bool
}

// Metadata returns the name, labels and owner reference for one of a ServingGroup's gangs.
func Metadata(ms *workloadv1alpha1.ModelServing, revision, group, name string) metav1.ObjectMeta {
	labels := map[string]string{podmeta.LabelModelServing: ms.Name, podmeta.LabelGroup: group}
	if revision != "" {
		labels[podmeta.LabelRevision] = revision
	}
	return metav1.ObjectMeta{Name: name, Namespace: ms.Namespace, Labels: labels, OwnerReferences: []metav1.OwnerReference{podmeta.OwnerReference(ms)}}
}

// Merge copies the desired labels or annotations into current, and returns the result. It modifies current, or
// allocates a map if current is nil.
func Merge(current, desired map[string]string) map[string]string {
	if current == nil {
		current = make(map[string]string, len(desired))
	}
	maps.Copy(current, desired)
	return current
}

// Contains reports whether current includes all the desired labels or annotations, with the same values.
func Contains(current, desired map[string]string) bool {
	for key, value := range desired {
		if current[key] != value {
			return false
		}
	}
	return true
}
