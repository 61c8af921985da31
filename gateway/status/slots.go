package status

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/words"
)

// slotsInterval is how often a BackendLBPolicy's Slots condition, which reports how many concurrent requests a server
// can run, is recomputed from the caches. The condition depends on Pods and Leases, which change too often to trigger a
// reconcile each time.
const slotsInterval = 5 * time.Second

// addSlots adds the Slots condition to the accepted status entries of a BackendLBPolicy whose queue takes its slot
// count from the engines. It returns the delay until the next check, or 0 for any other object.
func (w *Writer) addSlots(ctx context.Context, o client.Object, entries []gatewayv1.RouteParentStatus) (recheck time.Duration, _ error) {
	policy, isBalancing := o.(*gangwayv1alpha1.BackendLBPolicy)
	if !isBalancing || policy.Spec.Queue == nil || policy.Spec.Queue.RequestsPerServer > 0 {
		return 0, nil
	}
	var sizes []demand.Size
	for _, target := range policy.Spec.TargetRefs {
		size, err := w.loads.ServerSize(ctx, modelinfo.NewID(string(target.Kind), policy.Namespace, string(target.Name)).Key())
		if err != nil {
			return 0, err
		}
		sizes = append(sizes, size)
	}
	for i, entry := range entries {
		if meta.IsStatusConditionTrue(entry.Conditions, string(gatewayv1.PolicyConditionAccepted)) {
			entries[i].Conditions = append(slices.Clip(entry.Conditions), slotsCondition(policy, sizes))
		}
	}
	return slotsInterval, nil
}

// slotsCondition returns the Slots condition for a policy. sizes contains the capacity of one server of each target, in
// the order of targetRefs.
func slotsCondition(policy *gangwayv1alpha1.BackendLBPolicy, sizes []demand.Size) metav1.Condition {
	var sentences []string
	for i, target := range policy.Spec.TargetRefs {
		sentences = append(sentences, fmt.Sprintf("%s %s: %s", target.Kind, target.Name, describeServer(sizes[i])))
	}
	c := metav1.Condition{Type: conditions.Slots, ObservedGeneration: policy.Generation, Message: strings.Join(sentences, ". ")}
	switch {
	case slices.Contains(sizes, demand.Guess):
		c.Status, c.Reason = metav1.ConditionFalse, gangwayv1alpha1.ReasonSizeUnknown
		c.Message += ". Set spec.queue.requestsPerServer"
	case slices.Contains(sizes, demand.Size{}):
		c.Status, c.Reason = metav1.ConditionUnknown, "Pending"
	default:
		c.Status, c.Reason = metav1.ConditionTrue, "SizeKnown"
	}
	return c
}

func describeServer(size demand.Size) string {
	switch {
	case size.Slots == 0:
		return "no server has reported its concurrency limit yet"
	case size.IsMean:
		return fmt.Sprintf("a server runs %s on average, %s", words.Count(size.Slots, "request"), size.Origin.Describe())
	default:
		return fmt.Sprintf("each server runs %s, %s", words.Count(size.Slots, "request"), size.Origin.Describe())
	}
}
