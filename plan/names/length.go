package names

import (
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// MaxLength is the maximum length of a generated name. It is the limit of a DNS label, which applies to Service names,
// Pod hostnames and label values.
const MaxLength = validation.DNS1035LabelMaxLength

// Length describes the longest name that Gangway generates for a ModelServing.
type Length struct {
	// Name is the longest generated name, which belongs to the Pod with the highest ordinals. Only ControllerRevision
	// names can be longer, and their limit is 253 characters.
	Name string
	// Excess is the number of characters by which Name exceeds MaxLength. The name of the ModelServing or of the role
	// must be shortened by that much.
	Excess int
	// Role is the role of the Pod that has the longest name.
	Role string
}

// Longest returns the longest name that Gangway would generate for a ModelServing. It includes surge ordinals, and
// treats 0 replicas as 1, so that scaling up from 0 does not fail.
func Longest(ms *workloadv1alpha1.ModelServing) Length { return longest(ms, 1) }

// LongestReplacement is like Longest after every ServingGroup and role replica has been replaced. Pods that are stuck
// terminating keep their names, so each replacement needs a new ordinal, even without maxSurge.
func LongestReplacement(ms *workloadv1alpha1.ModelServing) Length { return longest(ms, 2) }

func longest(ms *workloadv1alpha1.ModelServing, ordinalsPerUnit int) Length {
	group := Group(ms.Name, ordinalsPerUnit*mostGroups(&ms.Spec)-1)
	l := Length{Name: group}
	for i := range ms.Spec.Template.Roles {
		r := &ms.Spec.Template.Roles[i]
		replicas := mostUnits(r.Replicas, nil)
		if s := ms.Spec.RolloutStrategy; s != nil && s.Type == workloadv1alpha1.RoleRollingUpdate {
			replicas = mostUnits(r.Replicas, r.MaxSurge)
		}
		name := Pod(group, RoleReplica(r.Name, ordinalsPerUnit*replicas-1), max(int(r.WorkerReplicas), 0))
		if len(name) > len(l.Name) {
			l = Length{Name: name, Role: r.Name}
		}
	}
	l.Excess = max(len(l.Name)-MaxLength, 0)
	return l
}

// mostGroups returns the highest number of ServingGroups, surge groups included.
func mostGroups(spec *workloadv1alpha1.ModelServingSpec) int {
	var surge *intstr.IntOrString
	if s := spec.RolloutStrategy; s != nil && s.RollingUpdateConfiguration != nil {
		surge = s.RollingUpdateConfiguration.MaxSurge
	}
	return mostUnits(spec.Replicas, surge)
}

func mostUnits(wanted *int32, surge *intstr.IntOrString) int {
	replicas := max(int(ptr.Deref(wanted, 1)), 1)
	extra, err := intstr.GetScaledValueFromIntOrPercent(new(ptr.Deref(surge, intstr.IntOrString{})), replicas, true)
	if err != nil {
		// Another check reports malformed values.
		extra = 0
	}
	return replicas + max(extra, 0)
}
