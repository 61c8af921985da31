package capacity

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/spec/kueuepod"
)

// This file counts the most quota that a ClusterQueue of Kueue could ever grant. Kueue's flavors, cohorts and preemption can only
// make it grant less, and KueueCaveat says when they apply.

// KindClusterQueue is the kind of a Limit that comes from Kueue.
const KindClusterQueue = "ClusterQueue"

// Kueue has the queues of Kueue. The zero value is a cluster without it.
type Kueue struct {
	// LocalQueues maps each LocalQueue that can admit Workloads to its ClusterQueue.
	LocalQueues map[types.NamespacedName]*ClusterQueue
	Workloads   []Workload
	// IsInstalled is true if there is any LocalQueue. IsUnread is true if the reader may not list Kueue's objects in all namespaces.
	IsInstalled, IsUnread bool
}

// ClusterQueue is a quota of Kueue.
type ClusterQueue struct {
	Name string
	// Quota is the sum over all flavors, including what the queue may borrow. It omits the resources that have no borrowing limit.
	Quota corev1.ResourceList

	HasCohort, HasFlavors, Preempts bool
}

// Workload is a Workload of Kueue that has not finished.
type Workload struct {
	metav1.ObjectMeta
	LocalQueue string
	// ClusterQueue and Reserved are empty while the Workload waits.
	ClusterQueue string
	Reserved     corev1.ResourceList
}

// isOfPods reports whether a Workload belongs to plain Pods or a model, as opposed to a Job.
func (w *Workload) isOfPods() bool {
	return w.Annotations[kueuepod.AnnotationGroupWorkload] != "" ||
		slices.ContainsFunc(w.OwnerReferences, func(owner metav1.OwnerReference) bool { return owner.Kind == "Pod" })
}

func (k *Kueue) queueOf(pod *corev1.Pod) *ClusterQueue {
	return k.LocalQueues[types.NamespacedName{Namespace: pod.Namespace, Name: pod.Labels[kueuepod.LabelQueue]}]
}

// WithKueueLabels returns the labels of a Pod that a model will create, including those that select one of Kueue's quotas.
func WithKueueLabels(labels map[string]string, model metav1.Object) map[string]string {
	pod := metav1.ObjectMeta{Labels: maps.Clone(labels)}
	for _, label := range []string{kueuepod.LabelQueue, kueuepod.LabelPriorityClass} {
		if value := model.GetLabels()[label]; value != "" {
			metav1.SetMetaDataLabel(&pod, label, value)
		}
	}
	return pod.Labels
}

// AwaitsKueue reports whether a Pod exists and Kueue has not admitted it.
func AwaitsKueue(pod *corev1.Pod) bool {
	return slices.Contains(pod.Spec.SchedulingGates, corev1.PodSchedulingGate{Name: kueuepod.Gate})
}

// needsKueue reports whether a Pod is waiting for Kueue, or will have to once it is created.
func needsKueue(pod *corev1.Pod) bool {
	return pod.Labels[kueuepod.LabelQueue] != "" && !usesVolcano(pod) && (!isCreated(pod) || AwaitsKueue(pod))
}

// hasUnknownGate reports whether a Pod has a scheduling gate that neither Kueue's quota nor KueueCaveat accounts for.
func hasUnknownGate(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Spec.SchedulingGates, func(gate corev1.PodSchedulingGate) bool {
		return !needsKueue(pod) || !strings.HasPrefix(gate.Name, kueuepod.Prefix)
	})
}

func (q *ClusterQueue) mayPreemptFor(pod *corev1.Pod) bool {
	return q.Preempts && cmp.Or(pod.Labels[kueuepod.LabelPriorityClass], pod.Spec.PriorityClassName) != ""
}

func (r *Rules) kueueLimits(pods []corev1.Pod) (limits []limit) {
	queues := map[string]*ClusterQueue{}
	for _, queue := range r.Kueue.LocalQueues {
		queues[queue.Name] = queue
	}
	reserved := sync.OnceValue(func() map[string][]reservation { return r.reservations(pods) })
	for _, name := range slices.Sorted(maps.Keys(queues)) {
		queue := queues[name]
		for _, resource := range slices.Sorted(maps.Keys(queue.Quota)) {
			l := limit{Limit: Limit{KindClusterQueue, "", name, resource, resource, amountOf(resource, queue.Quota[resource])}}
			l.takes = func(pod *corev1.Pod) int64 {
				if !needsKueue(pod) || r.Kueue.queueOf(pod) != queue || queue.mayPreemptFor(pod) {
					return 0
				}
				return Requests(r.afterAdmission(pod))[resource]
			}
			l.uses = sync.OnceValue(func() (uses []use) {
				for _, held := range reserved()[name] {
					uses = append(uses, use{pod: held.holder, amount: held.amounts[resource]})
				}
				return uses
			})
			limits = append(limits, l)
		}
	}
	return limits
}

// reservation is the quota that a Pod holds, or the placeholder of another kind of Workload.
type reservation struct {
	holder  *corev1.Pod
	amounts Amounts
}

// reservations returns the reserved quota in each ClusterQueue. It counts Pods instead of their Workload, which outlives them for a
// moment. Otherwise, a second model would be swapped out unnecessarily during that moment.
func (r *Rules) reservations(pods []corev1.Pod) map[string][]reservation {
	byQueue, queueOfGroup, queueOfPod := map[string][]reservation{}, map[types.NamespacedName]string{}, map[types.NamespacedName]string{}
	for i := range r.Kueue.Workloads {
		switch w := &r.Kueue.Workloads[i]; {
		case w.ClusterQueue == "":
		case w.isOfPods() && !r.UnreadPods.has(w.Namespace):
			queueOfGroup[nameOf(w)] = w.ClusterQueue
			for _, owner := range w.OwnerReferences {
				if owner.Kind == "Pod" {
					queueOfPod[types.NamespacedName{Namespace: w.Namespace, Name: owner.Name}] = w.ClusterQueue
				}
			}
		default:
			holder := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: w.Namespace, OwnerReferences: w.OwnerReferences}}
			if metav1.GetControllerOfNoCopy(holder) == nil {
				holder.OwnerReferences = []metav1.OwnerReference{{Kind: "Workload", Name: w.Name, Controller: new(true)}}
			}
			byQueue[w.ClusterQueue] = append(byQueue[w.ClusterQueue], reservation{holder, amountsOf(w.Reserved)})
		}
	}
	for i := range pods {
		pod := &pods[i]
		group := types.NamespacedName{Namespace: pod.Namespace, Name: pod.Labels[kueuepod.LabelGroup]}
		if queue := cmp.Or(queueOfGroup[group], queueOfPod[nameOf(pod)]); queue != "" && !isFinished(pod) {
			byQueue[queue] = append(byQueue[queue], reservation{pod, Requests(pod)})
		}
	}
	return byQueue
}

// UsesKueue reports whether the cluster has queues of Kueue that the reader can see.
func (l Limits) UsesKueue() bool { return l.rules != nil && l.rules.Kueue.IsInstalled }

// LacksKueueQueue reports whether Kueue would never admit one of some Pods, because its queue is missing or stopped.
func (l Limits) LacksKueueQueue(pods []*corev1.Pod) bool {
	return l.UsesKueue() && !l.rules.Kueue.IsUnread &&
		slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return needsKueue(pod) && l.rules.Kueue.queueOf(pod) == nil })
}

// KueueCaveat names what the estimate does not know about Kueue's decision on some Pods. It is empty if there is nothing.
func (l Limits) KueueCaveat(pods []*corev1.Pod) string {
	first := slices.IndexFunc(pods, needsKueue)
	if first < 0 || l.rules == nil {
		return ""
	}
	pod, k := pods[first], &l.rules.Kueue
	isAhead := func(w Workload) bool {
		return w.ClusterQueue == "" && !w.isOfPods() && k.LocalQueues[types.NamespacedName{Namespace: w.Namespace, Name: w.LocalQueue}] == k.queueOf(pod)
	}
	switch queue := k.queueOf(pod); {
	case k.IsUnread:
		return "Kueue's quota (its queues and Workloads cannot be read)"
	case queue == nil:
		return "Kueue's quota (the queue " + pod.Labels[kueuepod.LabelQueue] + " is missing or inactive)"
	case slices.ContainsFunc(pods, UsesClaims):
		return "Kueue's quota for DRA devices"
	case queue.mayPreemptFor(pod):
		return "Kueue's quota (it can preempt other Workloads)"
	case queue.HasCohort:
		return "how much quota Kueue can borrow or must lend"
	case queue.HasFlavors:
		return "how Kueue's quota is divided among flavors"
	case slices.ContainsFunc(k.Workloads, isAhead):
		return "other Workloads that are waiting for Kueue's quota"
	}
	return ""
}
