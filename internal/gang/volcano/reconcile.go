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

// Reconcile compares the fields that Gangway sets in an observed PodGroup with the desired PodGroup. desired may belong
// to another ServingGroup of the same revision. If they differ, updated is a corrected copy. Otherwise updated is
// current, and changed is false.
//
// The copy keeps the status, and the labels and annotations that other clients have set.
func Reconcile(current, desired *schedulingv1beta1.PodGroup) (updated *schedulingv1beta1.PodGroup, changed bool) {
	// This runs for every ServingGroup in every reconciliation, so nothing is copied until a difference is found.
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

// hasSpec reports whether two PodGroup specs are equal in the fields that Gangway sets. It avoids reflection, which
// would account for half of the planning time.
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

// equalResources reports whether two resource lists are equal. A nil list equals an empty list.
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
