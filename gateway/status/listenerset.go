package status

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=listenersets,verbs=get;list;watch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=listenersets/status,verbs=update

// addListenerSets adds the status changes for a Gateway's ListenerSets. They share the Gateway's proxy Pods, and have
// the same condition types.
func (w *Writer) addListenerSets(ctx context.Context, changes *changes, g *gatewayv1.Gateway, d *dataPlanes) error {
	w.mu.Lock()
	translated, history := w.result.ListenerSets, w.history
	w.mu.Unlock()
	if len(translated) == 0 {
		return nil // Do not list ListenerSets, because their CRD may be missing.
	}
	all := &gatewayv1.ListenerSetList{}
	if err := w.client.List(ctx, all, client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("list ListenerSets: %w", err)
	}
	for i := range all.Items {
		set, name := &all.Items[i], client.ObjectKeyFromObject(&all.Items[i])
		parent := types.NamespacedName{
			Namespace: string(ptr.Deref(set.Spec.ParentRef.Namespace, gatewayv1.Namespace(set.Namespace))), Name: string(set.Spec.ParentRef.Name),
		}
		status := translated[name]
		if parent != client.ObjectKeyFromObject(g) || status == nil || observedGeneration(status.Conditions) != set.Generation {
			continue
		}
		conditions, err := w.withUnknownFields(ctx, set, status.Conditions)
		if err != nil {
			return err
		}
		status = &gatewayv1.ListenerSetStatus{Conditions: conditions, Listeners: status.Listeners}
		// Treat the ListenerSet as a Gateway, because its conditions are computed in the same way.
		before := *g
		before.Generation, before.Status = set.Generation, *asGatewayStatus(&set.Status)
		of := *d
		of.versions = history.since(parent, history.listenerSets[name])
		after := of.merge(&before, asGatewayStatus(status), of.ofListener(of.programmed(&before), before.Status.Conditions))
		next := set.DeepCopy()
		next.Status = gatewayv1.ListenerSetStatus{Conditions: after.Conditions}
		for _, l := range after.Listeners {
			next.Status.Listeners = append(next.Status.Listeners, gatewayv1.ListenerEntryStatus(l))
		}
		changes.add(next, &before.Status, &after)
	}
	return nil
}
