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
	// QueueObject is what a controller watches, in addition to the ConfigMap.
	QueueObject = schedulingv1beta1.Queue
	// QueueList is a list of them.
	QueueList = schedulingv1beta1.QueueList
)

// QueueState is whether a queue takes Pods.
type QueueState int

// The states of a queue.
const (
	QueueUnknown QueueState = iota
	QueueOpen
	QueueNotOpen
	QueueMissing
)

// Queue is the queue of a model.
type Queue struct {
	Name  string
	State QueueState
	// Limits are those of the queue and of its ancestors.
	Limits []Limit
	// Reservations are those of all queues. The controller adds them for a model with a gang that AwaitsAdmission.
	Reservations []Reservation
	// Reported are the shortages that Recall has found, and ReportedBlocker is what RecallBlocker has found.
	Reported        gang.Obstacles
	ReportedBlocker gang.Obstacle
}

// Limit is the capability of a queue, and how much of it is used.
type Limit struct {
	Queue                 string
	Capability, Allocated corev1.ResourceList
}

// hasRoom reports whether an amount of a resource fits into what is not allocated.
func (l Limit) hasRoom(name corev1.ResourceName, amount resource.Quantity) bool {
	capability, total := l.Capability[name], l.Allocated[name].DeepCopy()
	total.Add(amount)
	unlimited := capability.IsZero() && (name == corev1.ResourceCPU || name == corev1.ResourceMemory)
	return unlimited || total.Cmp(capability) <= 0
}

const (
	// rootQueue stands for the cluster.
	rootQueue = "root"
	// maxQueueDepth ends a cycle of parents.
	maxQueueDepth = 10
)

func queueName(annotations map[string]string, support gang.Support) string {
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
			// The scheduler creates the default queue when it starts, so that is nothing for the user to do.
			if depth == 0 && name != schedulingv1beta1.DefaultQueue {
				q.State = QueueMissing
			}
			return nil
		case depth > 0: // Volcano closes the children of a closed queue.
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

// getQueue returns nil for a queue that does not exist.
func getQueue(ctx context.Context, get gang.Get, name string) (*QueueObject, error) {
	if len(validation.IsDNS1123Subdomain(name)) > 0 {
		return nil, nil // Nothing validates the annotation of a namespace.
	}
	queue := &QueueObject{}
	err := get(ctx, types.NamespacedName{Name: name}, queue)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	return queue, err
}

func hasLimit(q *QueueObject) bool { return len(q.Spec.Capability) > 0 && q.Name != rootQueue }

// Changed reports whether an update of a queue or of the ConfigMap concerns all models, and whether it concerns those
// that wait for nodes. Volcano updates a queue whenever it schedules a Pod.
func Changed(before, after metav1.Object) (all, waiting bool) {
	a, isQueue := before.(*QueueObject)
	b, _ := after.(*QueueObject)
	if !isQueue || a.Status.State != b.Status.State {
		return true, true
	}
	return false, a.Spec.Parent != b.Spec.Parent || (hasLimit(a) || hasLimit(b)) &&
		!(equality.Semantic.DeepEqual(a.Spec.Capability, b.Spec.Capability) && equality.Semantic.DeepEqual(a.Status.Allocated, b.Status.Allocated))
}

// Refusal implements gang.Scheduler. Volcano's webhook rejects new PodGroups of such a queue, and its scheduler
// places no more Pods of existing ones.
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

// obstacles names what the queue lacks for the waiting Pods of a gang or, if that is nothing, what holds it.
func (q *Queue) obstacles(pg *PodGroup, waiting []*corev1.Pod) gang.Obstacles {
	if found := q.shortages(waiting); len(found) > 0 {
		return found
	}
	if why := q.whyHeld(pg); why.Message != "" {
		return gang.Obstacles{why}
	}
	return nil
}

// shortages names the resources of which a queue has too little left for Pods. It leaves out how much is left, which
// changes with every Pod of other workloads.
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
			if !need.IsZero() && !limit.hasRoom(name, need) {
				message := fmt.Sprintf("queue %q has too little %s left: the Pods need %s of its capability of %s"+shortageAdvice,
					limit.Queue, name, &need, &capability)
				found = append(found, gang.Obstacle{Kind: gang.QueueShortage, Message: message})
			}
		}
	}
	return found
}
