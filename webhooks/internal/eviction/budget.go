package eviction

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/evictionstrategy"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

const (
	// renewAfter is how old a record in the ModelServing's status must be before a repeated eviction request refreshes
	// it.
	renewAfter = plan.EvictionTimeout / 4
	// cacheTimeout limits the wait for a cache that has not synced yet.
	cacheTimeout = 100 * time.Millisecond
)

// spendBudget decides whether the Pod may be evicted, given its in-flight requests and the model's evictionStrategy. If
// the eviction uses up part of the disruption budget, it records the eviction in ms.Status.
func (h *handler) spendBudget(ctx context.Context, ms *v1alpha1.ModelServing, pod *corev1.Pod, now time.Time) (evictionResponse, error) {
	if why := awaitedRequests(ms, pod, now); why != "" {
		return evictionResponse{result: resultRefused, message: why}, nil
	}
	strategy, _ := evictionstrategy.Parse(ms)
	if !strategy.Protects() || pod.DeletionTimestamp != nil {
		return evictionResponse{result: resultAllowed}, nil
	}
	verdict, err := h.check(ctx, ms, pod, minimumOf(strategy, ms), now)
	if err != nil {
		return evictionResponse{}, err
	}
	if !verdict.Allowed {
		recordRefusal(ms, pod)
		return evictionResponse{result: resultRefused, message: fmt.Sprintf("evictionStrategy of ModelServing %q: %s", ms.Name, verdict.Reason)}, nil
	}
	isRecent := func(e v1alpha1.EvictionStatus) bool { return e.UID == pod.UID && now.Sub(e.Time.Time) < renewAfter }
	if verdict.Spends && !slices.ContainsFunc(ms.Status.Evictions, isRecent) {
		ms.Status.Evictions = slices.DeleteFunc(ms.Status.Evictions, func(e v1alpha1.EvictionStatus) bool { return e.Pod == pod.Name })
		ms.Status.Evictions = append(ms.Status.Evictions, v1alpha1.EvictionStatus{Pod: pod.Name, UID: pod.UID, Time: metav1.NewTime(now)})
	}
	return evictionResponse{result: resultAllowed}, nil
}

// check reports whether evicting the Pod keeps the model at its minimum availability. It may reject based on the cache,
// because a waiting node drain repeats its requests every few seconds. It allows an eviction only based on Pods that
// were read from the API server after ms, because the cache may still show a Pod as Ready whose eviction record is
// already gone from ms.
func (h *handler) check(ctx context.Context, ms *v1alpha1.ModelServing, pod *corev1.Pod, minimum plan.EvictionMinimum, now time.Time) (plan.EvictionVerdict, error) {
	// Ignore the eviction records of this Pod's own role replica. A PodDisruptionBudget may have rejected an eviction
	// that this webhook allowed, and other Pods may have failed since, so an earlier record must not guarantee that the
	// next attempt succeeds.
	ms = ms.DeepCopy()
	ms.Status.Evictions = slices.DeleteFunc(ms.Status.Evictions, func(e v1alpha1.EvictionStatus) bool {
		return replicaOf(e.Pod) == replicaOf(pod.Name)
	})

	route, err := h.hungEnginesRoute(ctx, ms)
	if err != nil {
		return plan.EvictionVerdict{}, err
	}
	cacheCtx, cancel := context.WithTimeout(ctx, cacheTimeout)
	defer cancel()
	isCurrent := func(p *corev1.Pod) bool { return p.UID == pod.UID && p.ResourceVersion == pod.ResourceVersion }
	if s, err := snapshot(cacheCtx, h.cached, ms, route); err == nil && slices.ContainsFunc(s.Pods, isCurrent) {
		if verdict := plan.CheckEviction(s, pod.Name, minimum, now); !verdict.Allowed {
			return verdict, nil
		}
	}
	s, err := snapshot(ctx, h.live, ms, route)
	if err != nil {
		return plan.EvictionVerdict{}, err
	}
	return plan.CheckEviction(s, pod.Name, minimum, now), nil
}

// hungEnginesRoute returns the model's HTTPRoute, which lists the hung engines, if the EnginesHung condition is true.
// Otherwise, it returns nil. The Pods of hung engines are Ready but do not serve.
func (h *handler) hungEnginesRoute(ctx context.Context, ms *v1alpha1.ModelServing) (*gatewayv1.HTTPRoute, error) {
	if !meta.IsStatusConditionTrue(ms.Status.Conditions, v1alpha1.ConditionEnginesHung) {
		return nil, nil
	}
	route := &gatewayv1.HTTPRoute{}
	if err := h.live.Get(ctx, client.ObjectKey{Namespace: ms.Namespace, Name: names.HTTPRoute(ms.Name)}, route); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("get the HTTPRoute of ModelServing %q: %w", ms.Name, err)
	}
	return route, nil
}

// replicaOf returns the name prefix that a Pod shares with the other Pods of its role replica.
func replicaOf(pod string) string { return strings.TrimRight(pod, "0123456789") }

func minimumOf(s evictionstrategy.Strategy, ms *v1alpha1.ModelServing) plan.EvictionMinimum {
	minimum := plan.EvictionMinimum{Groups: s.Groups.Of(ptr.Deref(ms.Spec.Replicas, 1)), Roles: map[string]int{}}
	for i := range ms.Spec.Template.Roles {
		role := &ms.Spec.Template.Roles[i]
		minimum.Roles[role.Name] = s.Roles[role.Name].Of(ptr.Deref(role.Replicas, 1))
	}
	return minimum
}

func snapshot(ctx context.Context, from client.Reader, ms *v1alpha1.ModelServing, route *gatewayv1.HTTPRoute) (state.Snapshot, error) {
	var pods corev1.PodList
	var revisions appsv1.ControllerRevisionList
	for _, list := range []client.ObjectList{&pods, &revisions} {
		if err := listOf(ctx, from, ms, list, client.UnsafeDisableDeepCopy); err != nil {
			return state.Snapshot{}, err
		}
	}
	s := state.Snapshot{ModelServing: ms, Pods: controlledBy(ms, pods.Items), Revisions: controlledBy(ms, revisions.Items)}
	s.Route.HTTPRoute = route
	return s, nil
}

func listOf(ctx context.Context, from client.Reader, ms *v1alpha1.ModelServing, list client.ObjectList, option client.ListOption) error {
	if err := from.List(ctx, list, client.InNamespace(ms.Namespace), client.MatchingLabels{names.LabelModelServing: ms.Name}, option); err != nil {
		return fmt.Errorf("list the %T of ModelServing %q: %w", list, ms.Name, err)
	}
	return nil
}

func controlledBy[T any, P interface {
	*T
	metav1.Object
}](ms *v1alpha1.ModelServing, items []T) []P {
	var owned []P
	for i := range items {
		if item := P(&items[i]); metav1.IsControlledBy(item, ms) {
			owned = append(owned, item)
		}
	}
	return owned
}
