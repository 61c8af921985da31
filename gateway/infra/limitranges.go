package infra

import (
	"context"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/engine"
)

// +kubebuilder:rbac:groups="",resources=limitranges,verbs=list

// withoutDefaultDevices returns the proxy's resources, with the lowest allowed limit added for each device (such as a
// GPU) that a LimitRange would otherwise give the proxy by default. This is needed because a Gateway can share its
// namespace with models, and a LimitRange's GPU maximum also acts as its default.
func (r *reconciler) withoutDefaultDevices(ctx context.Context, namespace string, own corev1.ResourceRequirements) (corev1.ResourceRequirements, error) {
	var ranges corev1.LimitRangeList
	if err := r.live.List(ctx, &ranges, client.InNamespace(namespace)); err != nil && !apierrors.IsForbidden(err) {
		return own, fmt.Errorf("list the LimitRanges of namespace %s: %w", namespace, err)
	}
	var items []corev1.LimitRangeItem
	for i := range ranges.Items {
		items = append(items, ranges.Items[i].Spec.Limits...)
	}
	limits := corev1.ResourceList{}
	for _, item := range items {
		for _, device := range engine.Devices(&corev1.Container{Resources: corev1.ResourceRequirements{Limits: item.Default}}) {
			limits[device] = lowestLimit(items, device)
		}
	}
	if len(limits) > 0 {
		maps.Copy(limits, own.Limits)
		own.Limits = limits
	}
	return own, nil
}

func lowestLimit(items []corev1.LimitRangeItem, device corev1.ResourceName) resource.Quantity {
	var lowest int64
	for _, item := range items {
		lowest = max(lowest, item.Min.Name(device, resource.DecimalSI).Value())
		if _, hasRatio := item.MaxLimitRequestRatio[device]; hasRatio {
			lowest = max(lowest, 1) // A LimitRange with maxLimitRequestRatio rejects a limit of 0.
		}
	}
	return *resource.NewQuantity(lowest, resource.DecimalSI)
}
