package controllers

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/plan/names"
)

// onUpdate returns a predicate that drops the update events for which changed returns false. That includes periodic
// resyncs, which is safe because the resync of the ModelServing itself is enough.
func onUpdate[T client.Object](changed func(before, after T) bool) predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		before, ok := e.ObjectOld.(T)
		after, ok2 := e.ObjectNew.(T)
		return ok && ok2 && changed(before, after)
	}}
}

// changedPredicate drops update events in which the resourceVersion is unchanged.
func changedPredicate() predicate.Predicate {
	return onUpdate(func(before, after client.Object) bool {
		return before.GetResourceVersion() != after.GetResourceVersion()
	})
}

// podPredicate drops Pod updates that change only fields that the planners do not read, such as addresses, probe times
// and resource usage.
func podPredicate() predicate.Predicate { return onUpdate(podChanged) }

func podChanged(before, after *corev1.Pod) bool {
	return metaChanged(before, after) ||
		before.Spec.NodeName != after.Spec.NodeName ||
		len(before.Spec.SchedulingGates) != len(after.Spec.SchedulingGates) ||
		before.Status.Phase != after.Status.Phase ||
		before.Status.Reason != after.Status.Reason ||
		before.Status.Message != after.Status.Message ||
		!slices.EqualFunc(before.Status.Conditions, after.Status.Conditions, sameCondition) ||
		!slices.EqualFunc(before.Status.InitContainerStatuses, after.Status.InitContainerStatuses, sameContainer) ||
		!slices.EqualFunc(before.Status.ContainerStatuses, after.Status.ContainerStatuses, sameContainer)
}

func metaChanged(before, after client.Object) bool {
	return before.GetUID() != after.GetUID() ||
		!before.GetDeletionTimestamp().Equal(after.GetDeletionTimestamp()) ||
		!maps.Equal(before.GetLabels(), after.GetLabels()) ||
		!maps.Equal(before.GetAnnotations(), after.GetAnnotations()) ||
		!equality.Semantic.DeepEqual(before.GetOwnerReferences(), after.GetOwnerReferences())
}

func sameCondition(a, b corev1.PodCondition) bool {
	return a.Type == b.Type && a.Status == b.Status && a.Reason == b.Reason && a.Message == b.Message &&
		a.LastTransitionTime.Equal(&b.LastTransitionTime)
}

func sameContainer(a, b corev1.ContainerStatus) bool {
	return a.Name == b.Name && a.Ready == b.Ready && a.RestartCount == b.RestartCount &&
		equality.Semantic.DeepEqual(a.Started, b.Started) &&
		equality.Semantic.DeepEqual(a.State, b.State) &&
		equality.Semantic.DeepEqual(a.LastTerminationState, b.LastTerminationState)
}

// podGroupPredicate drops updates of PodGroups and Kueue Workloads that change only fields that the planners do not
// read.
func podGroupPredicate() predicate.Predicate {
	return onUpdate(func(before, after client.Object) bool {
		return metaChanged(before, after) || schedulers.APIOf(after).Changed(before, after)
	})
}

// nodePredicate passes Node deletions, and the updates that show whether a Node is disrupted or cordoned. It drops
// creations, because a new Node has no Pods yet.
func nodePredicate() predicate.Predicate {
	p := onUpdate(nodeChanged).(predicate.Funcs)
	p.CreateFunc = func(event.CreateEvent) bool { return false }
	return p
}

func nodeChanged(before, after *corev1.Node) bool {
	return !equality.Semantic.DeepEqual(before.Spec.Taints, after.Spec.Taints) || before.Spec.Unschedulable != after.Spec.Unschedulable ||
		readiness(before) != readiness(after) || nodestate.IsShuttingDown(before) != nodestate.IsShuttingDown(after)
}

// queuePredicate passes only the Namespace updates that change the annotation with the Volcano queue for its PodGroups.
func queuePredicate() predicate.Predicate {
	p := onUpdate(func(before, after client.Object) bool {
		return before.GetAnnotations()[names.AnnotationQueue] != after.GetAnnotations()[names.AnnotationQueue]
	}).(predicate.Funcs)
	p.CreateFunc = func(event.CreateEvent) bool { return false }
	p.DeleteFunc = func(event.DeleteEvent) bool { return false }
	return p
}

func readiness(node *corev1.Node) corev1.ConditionStatus {
	if c := nodestate.ReadyCondition(node); c != nil {
		return c.Status
	}
	return corev1.ConditionUnknown
}
