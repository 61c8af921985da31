package volcano

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apiequality "k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// Reconcile compares an observed PodGroup with the desired one in the fields that Gangway sets.
// desired may be the PodGroup of another ServingGroup of the same revision. updated is a corrected
// copy; when changed is false, it is current.
//
// The status, and labels and annotations of other clients, are kept.
func Reconcile(current, desired *schedulingv1beta1.PodGroup) (updated *schedulingv1beta1.PodGroup, changed bool) {
	// This is called for every group in every pass, so nothing is copied before a difference is found.
	if hasLabels(current, desired) && gang.Contains(current.Annotations, desired.Annotations) && hasSpec(&current.Spec, &desired.Spec) {
		return current, false
	}
	spec := current.Spec
	spec.Queue = desired.Spec.Queue
	spec.MinMember = desired.Spec.MinMember
	spec.MinTaskMember = desired.Spec.MinTaskMember
	spec.PriorityClassName = desired.Spec.PriorityClassName
	spec.NetworkTopology = desired.Spec.NetworkTopology
	spec.SubGroupPolicy = desired.Spec.SubGroupPolicy
	if !equalResources(spec.MinResources, desired.Spec.MinResources) {
		spec.MinResources = desired.Spec.MinResources
	}

	updated = current.DeepCopy()
	updated.Spec = *spec.DeepCopy()
	updated.Labels = gang.Merge(updated.Labels, desired.Labels)
	setGroup(updated.Labels, current.Name)
	updated.Annotations = gang.Merge(updated.Annotations, desired.Annotations)
	return updated, true
}

// hasSpec avoids reflection, which would take half of the time of a plan.
func hasSpec(a, b *schedulingv1beta1.PodGroupSpec) bool {
	return a.Queue == b.Queue && a.MinMember == b.MinMember && a.PriorityClassName == b.PriorityClassName &&
		maps.Equal(a.MinTaskMember, b.MinTaskMember) && equalResources(a.MinResources, b.MinResources) &&
		equalTopology(a.NetworkTopology, b.NetworkTopology) && slices.EqualFunc(a.SubGroupPolicy, b.SubGroupPolicy, equalSubGroup)
}

func equalSubGroup(a, b schedulingv1beta1.SubGroupPolicySpec) bool {
	return a.Name == b.Name && ptr.Equal(a.SubGroupSize, b.SubGroupSize) && ptr.Equal(a.MinSubGroups, b.MinSubGroups) &&
		slices.Equal(a.MatchLabelKeys, b.MatchLabelKeys) && equalTopology(a.NetworkTopology, b.NetworkTopology) &&
		equalSelector(a.LabelSelector, b.LabelSelector)
}

func equalTopology(a, b *schedulingv1beta1.NetworkTopologySpec) bool {
	return a == b || apiequality.Semantic.DeepEqual(a, b)
}

func equalSelector(a, b *metav1.LabelSelector) bool {
	if a == nil || b == nil || len(a.MatchExpressions)+len(b.MatchExpressions) > 0 {
		return apiequality.Semantic.DeepEqual(a, b)
	}
	return maps.Equal(a.MatchLabels, b.MatchLabels)
}

func hasLabels(current, desired *schedulingv1beta1.PodGroup) bool {
	for key, value := range desired.Labels {
		if key == podmeta.LabelGroup || key == podmeta.LabelModelInfer {
			value = current.Name
		}
		if current.Labels[key] != value {
			return false
		}
	}
	return true
}

// equalResources treats an absent list as an empty one.
func equalResources(a, b *corev1.ResourceList) bool {
	var listA, listB corev1.ResourceList
	if a != nil {
		listA = *a
	}
	if b != nil {
		listB = *b
	}
	return maps.EqualFunc(listA, listB, resource.Quantity.Equal)
}
