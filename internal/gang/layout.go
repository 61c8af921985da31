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

// Template is what the gangs of the ServingGroups of one revision have in common.
type Template struct {
	// Revision is its hash; "" if that is not known.
	Revision string
	Roles    []Role
}

// Role is a role, of whose replicas Required must be placed together.
type Role struct {
	*workloadv1alpha1.Role
	Required int
}

// Required returns how many of the replicas of a role must be placed together. Without minRoleReplicas these
// are all; with it, the value given for the role, at most all, or 0 for a role that it does not name.
func Required(ms *workloadv1alpha1.ModelServing, role string, replicas int) int {
	if ms.Spec.Template.GangPolicy == nil || ms.Spec.Template.GangPolicy.MinRoleReplicas == nil {
		return replicas
	}
	return max(0, min(replicas, int(ms.Spec.Template.GangPolicy.MinRoleReplicas[role])))
}

// Needed returns how many of a role's replicas a new ServingGroup needs in order to start. It needs the required replicas, and at
// least one unless minRoleReplicas sets the role to 0. If that is the case for all roles, the group needs one replica of each.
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

// Gang decides the objects that make the Pods of a ServingGroup a gang.
type Gang interface {
	Arrange(Group) Layout
}

// Group is a ServingGroup as a scheduler sees it.
type Group struct {
	Ordinal int
	Name    string
	// Objects are its gangs of that scheduler.
	Objects []Object
	// Emptying: it has Pods, and all of them are terminating.
	Emptying bool
	// CreationFails is true if the model's previous reconciliation failed to create an object, so missing Pods may stay missing.
	CreationFails bool
	// Replicas lists those that are wanted or have Pods. Not every scheduler needs to pay for that.
	Replicas func() []Replica
}

// Replica is a role replica.
type Replica struct {
	ID string
	// Template is what its new Pods are created from; nil if it gets none for this scheduler.
	Template *workloadv1alpha1.Role
	// Required: it is one of those that make up the minimum of its role.
	Required bool
	// Needed is true if the group cannot serve without the replica, or if a rollout has freed capacity for it.
	Needed bool
	// Version is the role template hash of the replica's active Pods or, if it has none, of its new Pods. It is "" if there are neither.
	Version             string
	Active, Terminating []*corev1.Pod
	// NewPods builds the entry Pod and, if the role has workers, one worker Pod. It is nil if Template is nil.
	NewPods func() []*corev1.Pod
}

// Layout is what to write for the gangs of a ServingGroup, and where its Pods belong.
type Layout struct {
	Create, Update, Delete []Object
	// DeleteUnlessJoined are gangs that block other gangs until they get a Pod. Each is deleted unless the plan creates a Pod for it.
	DeleteUnlessJoined []Object
	// UpdatePods are copies of existing Pods with corrected gang metadata.
	UpdatePods []*corev1.Pod
	// Waits: the group cannot get Pods yet.
	Waits bool
	// Places has the role replicas by ID. It is empty if all Pods are in the main gang.
	Places map[string]Place
}

// Place is where the Pods of a role replica belong.
type Place struct {
	// Gang is the one that new Pods join; "" for none.
	Gang string
	// Membership is nil unless the Pods need more than the name of the gang.
	Membership Membership
	// Waits: the replica cannot get Pods yet. Misplaced: its Pods have no nodes, and are members of another gang.
	Waits, Misplaced bool
}

// Metadata returns what all gangs of a ServingGroup have.
func Metadata(ms *workloadv1alpha1.ModelServing, revision, group, name string) metav1.ObjectMeta {
	labels := map[string]string{podmeta.LabelModelServing: ms.Name, podmeta.LabelGroup: group}
	if revision != "" {
		labels[podmeta.LabelRevision] = revision
	}
	return metav1.ObjectMeta{Name: name, Namespace: ms.Namespace, Labels: labels, OwnerReferences: []metav1.OwnerReference{podmeta.OwnerReference(ms)}}
}

// Merge returns labels or annotations with the desired ones. It changes current.
func Merge(current, desired map[string]string) map[string]string {
	if current == nil {
		current = make(map[string]string, len(desired))
	}
	maps.Copy(current, desired)
	return current
}

// Contains reports whether labels or annotations include the desired ones.
func Contains(current, desired map[string]string) bool {
	for key, value := range desired {
		if current[key] != value {
			return false
		}
	}
	return true
}
