package capacity

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/podmeta"
)

// This file counts queue usage in the same way as Volcano's proportion and capacity plugins. A queue counts the Pods
// that are scheduled and not terminating. Before it admits another gang, it also counts the minimum resources of each
// admitted gang that is not scheduled yet.

// defaultQueue is the Volcano queue for Pods that do not specify a queue.
const defaultQueue = "default"

// Queue is a Volcano queue whose spec.capability limits the resources of its Pods.
type Queue struct {
	Name string
	// Descendants lists the queues below this queue in the hierarchy. Their Pods also count against this queue.
	Descendants           []string
	Capability, Allocated corev1.ResourceList
}

func (q *Queue) covers(name string) bool {
	return name == q.Name || slices.Contains(q.Descendants, name)
}

// Gang describes a Volcano PodGroup, which is a set of Pods that are scheduled together.
type Gang struct {
	types.NamespacedName
	Queue      string
	IsAdmitted bool
	// Reserved is the amount of resources that the queue reserves for the gang until the gang runs.
	Reserved corev1.ResourceList
	// FollowsPods is true if the PodGroup is created and deleted together with its Pods. In that case, only the Pods
	// that exist count as reserved. Without that rule, a model that has just begun a cold start would find its capacity
	// taken by its own PodGroup.
	FollowsPods bool
}

func usesVolcano(pod *corev1.Pod) bool { return pod.Spec.SchedulerName == podmeta.SchedulerVolcano }

func gangName(pod *corev1.Pod) types.NamespacedName {
	return types.NamespacedName{Namespace: pod.Namespace, Name: pod.Annotations[podmeta.AnnotationGroupName]}
}

func (r *Rules) queueLimits(pods []corev1.Pod) (limits []limit) {
	gangs := make(map[types.NamespacedName]Gang, len(r.Gangs))
	for _, g := range r.Gangs {
		gangs[g.NamespacedName] = g
	}
	queueOf := func(pod *corev1.Pod) string {
		return cmp.Or(gangs[gangName(pod)].Queue, pod.Annotations[podmeta.AnnotationQueue], r.QueueOfNamespace[pod.Namespace], defaultQueue)
	}
	for i := range r.Queues {
		queue := &r.Queues[i]
		for _, resource := range slices.Sorted(maps.Keys(queue.Capability)) {
			l := limit{Limit: Limit{KindQueue, "", queue.Name, resource, resource, amountOf(resource, queue.Capability[resource])}}
			if l.Most == 0 && (resource == corev1.ResourceCPU || resource == corev1.ResourceMemory) {
				continue // For CPU and memory, Volcano treats 0 as unlimited.
			}
			l.takes = func(pod *corev1.Pod) int64 {
				// If the PodGroups could not be read, the Pod is not counted, because it is unknown in which queue a
				// rollout's old Pods would free capacity.
				if !usesVolcano(pod) || r.UnreadGangs.has(pod.Namespace) || !queue.covers(queueOf(pod)) {
					return 0
				}
				return Requests(r.afterAdmission(pod))[resource]
			}
			l.ignoresReservations = func(pod *corev1.Pod) bool { return gangs[gangName(pod)].IsAdmitted }
			l.uses = sync.OnceValue(func() []limitUse { return r.usesOfQueue(l, queue, pods) })
			limits = append(limits, l)
		}
	}
	return limits
}

func (r *Rules) usesOfQueue(l limit, queue *Queue, pods []corev1.Pod) (uses []limitUse) {
	allocated, waiting := map[types.NamespacedName]int64{}, map[types.NamespacedName][]limitUse{}
	for i := range pods {
		pod := &pods[i]
		switch u := (limitUse{pod: pod, amount: l.takes(pod)}); {
		case u.amount == 0, isTerminating(pod), isFinished(pod):
		case IsHolding(pod):
			uses = append(uses, u)
			allocated[gangName(pod)] += u.amount
		default:
			waiting[gangName(pod)] = append(waiting[gangName(pod)], u)
		}
	}
	for _, g := range r.Gangs {
		if !queue.covers(g.Queue) {
			continue
		}
		reserved := max(0, amountOf(l.Resource, g.Reserved[l.Resource])-allocated[g.NamespacedName])
		for _, u := range waiting[g.NamespacedName] {
			u.amount, u.isReserved = min(u.amount, reserved), true
			uses, reserved = append(uses, u), reserved-u.amount
		}
		if !g.FollowsPods || r.UnreadPods.has(g.Namespace) {
			uses = append(uses, limitUse{amount: reserved, isReserved: true})
		}
	}
	if r.UnreadPods.Any || r.UnreadGangs.Any {
		return withUnknownPods(uses, amountOf(l.Resource, queue.Allocated[l.Resource]))
	}
	return uses
}
