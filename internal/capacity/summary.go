package capacity

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// Summary collects just enough information about a cluster's Pods for HasRoomToMove. Most Pods are only added to a
// per-node total, so they do not increase the Summary's size. The zero value is an empty Summary.
type Summary struct {
	pods []corev1.Pod
	used map[string]Amounts
}

// Add counts an existing Pod. It keeps a trimmed copy only if the Pod is waiting for a node, belongs to a ModelServing
// and so may move, or uses Volcano or DRA.
func (s *Summary) Add(pod *corev1.Pod) {
	isNeeded := pod.Labels[podmeta.LabelModelServing] != "" || usesVolcano(pod) || podstate.UsesClaims(pod)
	switch {
	case isNeeded || IsWaiting(pod):
		s.pods = append(s.pods, schedulingFields(pod))
	case IsHolding(pod):
		if s.used == nil {
			s.used = map[string]Amounts{}
		}
		if s.used[pod.Spec.NodeName] == nil {
			s.used[pod.Spec.NodeName] = Amounts{}
		}
		s.used[pod.Spec.NodeName].add(Requests(pod), 1)
	}
}

// Pods returns the Pods that the Summary has kept, which include all Pods that use DRA.
func (s *Summary) Pods() []corev1.Pod { return s.pods }

// View builds a View of the cluster from the Summary. The Pods that the Summary did not keep count against quotas
// through the usage in each quota's status.
func (s *Summary) View(nodes *corev1.NodeList, rules Rules) View {
	rules.UnreadPods = Unread{Any: true}
	v := NewView(nodes, s.pods, rules)
	for _, node := range v.Cluster.Nodes {
		node.Free.add(s.used[node.Name], -1)
	}
	return v
}

// schedulingFields returns a trimmed copy of a Pod, with one container that holds all of its resources, and only the
// fields that are needed to check nodes, quotas and queues.
func schedulingFields(pod *corev1.Pod) corev1.Pod {
	resources := corev1.ResourceRequirements{Requests: RequestList(pod), Limits: limitList(pod)}
	small := corev1.Pod{
		Namespace: pod.Namespace, Name: pod.Name, UID: pod.UID, ResourceVersion: pod.ResourceVersion,
		DeletionTimestamp: pod.DeletionTimestamp, DeletionGracePeriodSeconds: pod.DeletionGracePeriodSeconds,
		Spec: corev1.PodSpec{
			NodeName: pod.Spec.NodeName, SchedulerName: pod.Spec.SchedulerName, SchedulingGates: pod.Spec.SchedulingGates,
			PriorityClassName: pod.Spec.PriorityClassName, ActiveDeadlineSeconds: pod.Spec.ActiveDeadlineSeconds,
			Containers: []corev1.Container{{Resources: resources}}, ResourceClaims: pod.Spec.ResourceClaims,
		},
		Status: corev1.PodStatus{
			Phase: pod.Status.Phase, QOSClass: pod.Status.QOSClass,
			ResourceClaimStatuses: pod.Status.ResourceClaimStatuses, ExtendedResourceClaimStatus: pod.Status.ExtendedResourceClaimStatus,
		},
	}
	if usesVolcano(pod) {
		small.Annotations = map[string]string{
			podmeta.AnnotationGroupName: pod.Annotations[podmeta.AnnotationGroupName], podmeta.AnnotationQueue: pod.Annotations[podmeta.AnnotationQueue],
		}
	}
	if IsWaiting(pod) || hasAffinityToOtherNamespaces(pod) {
		small.Spec.Affinity, small.Spec.NodeSelector, small.Spec.Tolerations = pod.Spec.Affinity, pod.Spec.NodeSelector, pod.Spec.Tolerations
	}
	return small
}
