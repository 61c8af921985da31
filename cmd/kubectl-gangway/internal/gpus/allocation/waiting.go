package allocation

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/names"
)

// These are the values of Waiter.Reason.
const (
	// NotScheduled means that the workload's Pods exist, but are not bound to a node.
	NotScheduled = "NotScheduled"
	// WaitingForTurn means that the model is waiting to be swapped in. It stays scaled to zero, and its requests are
	// buffered, until there are free GPUs for it.
	WaitingForTurn = "WaitingForTurn"
	// QuotaExceeded means that a ResourceQuota rejects the model's Pods or their ResourceClaims, so they cannot be
	// created.
	QuotaExceeded = "QuotaExceeded"
)

// Waiter is a workload that is waiting for GPUs. If its gangs (groups of Pods that are scheduled together) have
// different needs, there is one Waiter for each need.
type Waiter struct {
	modelinfo.ID
	Reason string `json:"reason"`
	// FullQueue is the Volcano or Kueue queue that the unscheduled Pods are waiting for. It is empty if they are not
	// waiting for a queue.
	FullQueue string `json:"fullQueue,omitempty"`
	// Gangs is the number of waiting ServingGroups, each of which requires Need. It is 1 for a workload that is not a
	// ModelServing.
	Gangs int `json:"gangs"`
	// Need describes what one gang requires, such as "3 Pods with 8 nvidia.com/gpu each".
	Need string `json:"need"`
	// GPUs is the number of GPUs that all gangs request together, by resource.
	GPUs map[corev1.ResourceName]int64 `json:"gpus"`
	// Products are the GPU products that the Pods' nodeSelectors or ResourceClaims ask for.
	Products []string `json:"products,omitempty"`
	// Since is when the wait began. It is zero for a model that is waiting to be swapped in, if the user may not read
	// the model's HTTPRoute.
	Since metav1.Time `json:"since"`
	// GPUsOfPods holds the GPU count of each Pod in one gang, with the largest first.
	GPUsOfPods []int64 `json:"-"`
}

// State returns a human-readable description of what the workload is waiting for.
func (w Waiter) State() string {
	switch {
	case w.Reason == WaitingForTurn:
		return "waiting to be swapped in"
	case w.Reason == QuotaExceeded:
		return "waiting for quota"
	case w.FullQueue != "":
		return "waiting for queue " + w.FullQueue
	}
	return "not scheduled"
}

// Age returns how long the workload has been waiting, in human-readable form, or "unknown".
func (w Waiter) Age(now time.Time) string {
	if w.Since.IsZero() {
		return "unknown"
	}
	return duration.HumanDuration(max(now.Sub(w.Since.Time), 0))
}

// Needs describes everything that the workload is waiting for. It combines the Need field with the number of gangs and
// the GPU products.
func (w Waiter) Needs() string {
	text := w.Need
	if w.Gangs > 1 {
		text = fmt.Sprintf("%d gangs of %s", w.Gangs, text)
	}
	if len(w.Products) > 0 {
		text += ", on " + strings.Join(w.Products, " and ")
	}
	return text
}

func waiters(in Input) []Waiter {
	type need struct {
		owner modelinfo.ID
		text  string
	}
	byNeed := map[need]Waiter{}
	for _, pods := range pendingGangs(in.DRA, in.Pods) {
		oldest := slices.MinFunc(pods, func(a, b *corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
		w := newWaiter(in.DRA, capacity.OwnerOf(oldest), NotScheduled, pods, oldest.CreationTimestamp.Time)
		switch limit := in.Limits.FirstExceeded(pods); {
		case capacity.AwaitsKueue(oldest):
			w.FullQueue = oldest.Labels[kueuepod.LabelQueue]
		case limit == nil:
		case limit.Kind == capacity.KindQuota: // The quota has admitted the Pods, but not their ResourceClaims.
			w.Reason = QuotaExceeded
		default:
			w.FullQueue = limit.Name
		}
		key := need{w.ID, w.Needs() + w.State()}
		byNeed[key] = w.plus(byNeed[key])
	}
	all := slices.AppendSeq(waitersWithoutPods(in), maps.Values(byNeed))
	slices.SortFunc(all, func(a, b Waiter) int {
		return cmp.Or(a.Since.Compare(b.Since.Time), a.Compare(b.ID), cmp.Compare(a.Needs(), b.Needs()), cmp.Compare(a.State(), b.State()))
	})
	return all
}

// gang identifies Pods that wait together: one ServingGroup, or all Pods of an owner that has no ServingGroups.
type gang struct {
	owner modelinfo.ID
	group string
}

// pendingGangs returns the Pods that request GPUs and are not bound to a node, grouped by gang.
func pendingGangs(dra *capacity.DRA, pods []corev1.Pod) map[gang][]*corev1.Pod {
	gangs := map[gang][]*corev1.Pod{}
	for i := range pods {
		if pod := &pods[i]; pod.Spec.NodeName == "" && pod.DeletionTimestamp == nil && dra.Requests(pod).GPUs() > 0 {
			key := gang{capacity.OwnerOf(pod), pod.Labels[names.LabelGroup]}
			gangs[key] = append(gangs[key], pod)
		}
	}
	return gangs
}

// newWaiter returns the Waiter for a single gang. pods are the gang's Pods that request GPUs.
func newWaiter(dra *capacity.DRA, owner modelinfo.ID, reason string, pods []*corev1.Pod, since time.Time) Waiter {
	w := Waiter{ID: owner, Reason: reason, Gangs: 1, Need: dra.Need(pods), GPUs: map[corev1.ResourceName]int64{}, Since: metav1.NewTime(since)}
	products := map[string]bool{}
	for _, pod := range pods {
		for _, product := range dra.Products(pod) {
			products[productName(product)] = true
		}
		requests := dra.Requests(pod)
		w.GPUsOfPods = append(w.GPUsOfPods, requests.GPUs())
		for resource, gpus := range requests {
			if gpus > 0 && capacity.IsGPU(resource) {
				w.GPUs[resource] += gpus
				products[gpulabels.Read(resource, pod.Spec.NodeSelector).Product] = true
			}
		}
	}
	delete(products, "")
	w.Products = slices.Sorted(maps.Keys(products))
	slices.SortFunc(w.GPUsOfPods, func(a, b int64) int { return cmp.Compare(b, a) })
	return w
}

// plus merges w with another Waiter whose gangs have the same Need, and keeps the earlier start time. The others
// argument may be the zero Waiter.
func (w Waiter) plus(others Waiter) Waiter {
	w.Gangs += others.Gangs
	for resource, gpus := range others.GPUs {
		w.GPUs[resource] += gpus
	}
	if others.Gangs > 0 && others.Since.Before(&w.Since) {
		w.Since = others.Since
	}
	return w
}
