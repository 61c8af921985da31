package volcano

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	resourcehelper "k8s.io/component-helpers/resource"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

type (
	// QueueObject is Volcano's Queue resource. The controller watches it, along with Volcano's ConfigMap.
	QueueObject = schedulingv1beta1.Queue
	// QueueList is the list type that the controller needs in order to cache QueueObjects.
	QueueList = schedulingv1beta1.QueueList
)

// QueueState indicates whether a Volcano queue exists and accepts Pods.
type QueueState int

// These are the states of a Volcano queue.
const (
	QueueUnknown QueueState = iota
	QueueOpen
	QueueNotOpen
	QueueMissing
)

// Queue is the observed state of the Volcano queue that a model uses.
type Queue struct {
	Name  string
	State QueueState
	// Limits are the resource limits of the queue and its ancestors.
	Limits []Limit
	// Reservations lists the resources that Volcano has reserved for waiting gangs, in all queues. The controller fills
	// it in for a model that has a gang for which AwaitsAdmission is true.
	Reservations []Reservation
	// Reported holds the shortages that Recall has parsed from the model's conditions. ReportedBlocker is the blocking
	// reservation that RecallBlocker has parsed from them.
	Reported        gang.Obstacles
	ReportedBlocker gang.Obstacle
}

// Limit is a Volcano queue's capability (its resource limit), and how much of it is allocated.
type Limit struct {
	Queue                 string
	Capability, Allocated corev1.ResourceList
}

// fits reports whether an amount of a resource fits into the unallocated part of the queue's capability. A capability
// of zero for CPU or memory means no limit.
func (l Limit) fits(name corev1.ResourceName, amount resource.Quantity) bool {
	capability, total := l.Capability[name], l.Allocated[name].DeepCopy()
	total.Add(amount)
	unlimited := capability.IsZero() && (name == corev1.ResourceCPU || name == corev1.ResourceMemory)
	return unlimited || total.Cmp(capability) <= 0
}

const (
	// rootQueue is the top of Volcano's queue hierarchy, and represents the whole cluster.
	rootQueue = "root"
	// maxQueueDepth limits how many parent queues are followed, in case they form a cycle.
	maxQueueDepth = 10
)

func queueName(annotations map[string]string, support Support) string {
	return cmp.Or(annotations[podmeta.AnnotationQueue], support.NamespaceQueue, schedulingv1beta1.DefaultQueue)
}

func (q *Queue) read(ctx context.Context, get gang.Get, name string) error {
	q.Name = name
	for depth := range maxQueueDepth {
		queue, err := getQueue(ctx, get, name)
		switch {
		case IsHidden(err):
			return nil
		case err != nil:
			return fmt.Errorf("get Queue %q: %w", name, err)
		case queue == nil:
			// Volcano creates the default queue when it starts, so the user does not need to act if that queue is
			// missing.
			if depth == 0 && name != schedulingv1beta1.DefaultQueue {
				q.State = QueueMissing
			}
			return nil
		case depth > 0: // An ancestor's state does not matter, because Volcano closes the children of a closed queue.
		case queue.Status.State == schedulingv1beta1.QueueStateOpen:
			q.State = QueueOpen
		default:
			q.State = QueueNotOpen
		}
		if hasLimit(queue) {
			q.Limits = append(q.Limits, Limit{name, queue.Spec.Capability, queue.Status.Allocated})
		}
		if name = queue.Spec.Parent; name == "" || name == rootQueue {
			break
		}
	}
	return nil
}

// getQueue reads a Volcano Queue. It returns nil without an error if the queue does not exist.
func getQueue(ctx context.Context, get gang.Get, name string) (*QueueObject, error) {
	if len(validation.IsDNS1123Subdomain(name)) > 0 {
		return nil, nil // The name can come from a namespace's annotation, which is not validated.
	}
	queue := &QueueObject{}
	err := get(ctx, types.NamespacedName{Name: name}, queue)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	return queue, err
}

func hasLimit(q *QueueObject) bool { return len(q.Spec.Capability) > 0 && q.Name != rootQueue }

// Changed reports whether an update to a Volcano queue or to Volcano's ConfigMap affects all models, and whether it
// affects the models that are waiting for nodes. The distinction matters because Volcano updates a queue whenever it
// schedules a Pod.
func Changed(before, after metav1.Object) (all, waiting bool) {
	a, isQueue := before.(*QueueObject)
	b, _ := after.(*QueueObject)
	if !isQueue || a.Status.State != b.Status.State {
		return true, true
	}
	return false, a.Spec.Parent != b.Spec.Parent || (hasLimit(a) || hasLimit(b)) &&
		!(equality.Semantic.DeepEqual(a.Spec.Capability, b.Spec.Capability) && equality.Semantic.DeepEqual(a.Status.Allocated, b.Status.Allocated))
}

// Refusal implements gang.Scheduler. It reports a queue that is missing or not open. Volcano's webhook rejects new
// PodGroups in that queue, and its scheduler stops placing the Pods of existing PodGroups.
func (s *Scheduler) Refusal() *gang.Refusal { return s.Queue.refusal() }

func (q *Queue) refusal() *gang.Refusal {
	var reason, problem string
	switch q.State {
	case QueueMissing:
		reason, problem = workloadv1alpha1.ReasonQueueNotFound, "does not exist, so Volcano schedules no Pods; create it"
	case QueueNotOpen:
		reason, problem = workloadv1alpha1.ReasonQueueNotOpen, "is not open, so Volcano schedules no Pods; open it"
	default:
		return nil
	}
	return &gang.Refusal{Queue: q.Name, Reason: reason, Message: fmt.Sprintf(
		"queue %.253q %s, or name another one in the annotation %s", q.Name, problem, podmeta.AnnotationQueue)}
}

// obstacles returns the resources that the queue lacks for a gang's waiting Pods. If it lacks none, obstacles returns
// the reservations that keep the gang out of the queue, if any.
func (q *Queue) obstacles(pg *PodGroup, waiting []*corev1.Pod) gang.Obstacles {
	if found := q.shortages(waiting); len(found) > 0 {
		return found
	}
	if why := q.whyBlocked(pg); why.Message != "" {
		return gang.Obstacles{why}
	}
	return nil
}

// shortages returns an obstacle for each resource of which the queue or an ancestor has too little left for the Pods.
// The messages omit the remaining amount, because it changes with every Pod of other workloads.
func (q *Queue) shortages(pods []*corev1.Pod) gang.Obstacles {
	if len(q.Limits) == 0 {
		return slices.Clone(q.Reported)
	}
	needed := corev1.ResourceList{corev1.ResourcePods: *resource.NewQuantity(int64(len(pods)), resource.DecimalSI)}
	for _, pod := range pods {
		for name, request := range resourcehelper.PodRequests(pod, resourcehelper.PodResourcesOptions{SkipPodLevelResources: true}) {
			sum := needed[name]
			sum.Add(request)
			needed[name] = sum
		}
	}
	var found gang.Obstacles
	for _, limit := range q.Limits {
		for _, name := range slices.Sorted(maps.Keys(limit.Capability)) {
			capability, need := limit.Capability[name], needed[name]
			if !need.IsZero() && !limit.fits(name, need) {
				message := fmt.Sprintf("queue %q has too little %s left: the Pods need %s of its capability of %s"+shortageAdvice,
					limit.Queue, name, &need, &capability)
				found = append(found, gang.Obstacle{Kind: gang.QueueShortage, Message: message})
			}
		}
	}
	return found
}
