package status

import (
	"k8s.io/utils/ptr"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// fromPool converts an InferencePool's status entries to the type that routes use.
func fromPool(pool *inferencev1.InferencePool) []gatewayv1.RouteParentStatus {
	entries := make([]gatewayv1.RouteParentStatus, 0, len(pool.Status.Parents))
	for _, p := range pool.Status.Parents {
		entry := gatewayv1.RouteParentStatus{ControllerName: gatewayv1.GatewayController(p.ControllerName), Conditions: p.Conditions}
		entry.ParentRef.Name = gatewayv1.ObjectName(p.ParentRef.Name)
		if p.ParentRef.Group != nil {
			entry.ParentRef.Group = new(gatewayv1.Group(*p.ParentRef.Group))
		}
		if p.ParentRef.Kind != "" {
			entry.ParentRef.Kind = new(gatewayv1.Kind(p.ParentRef.Kind))
		}
		if p.ParentRef.Namespace != "" {
			entry.ParentRef.Namespace = new(gatewayv1.Namespace(p.ParentRef.Namespace))
		}
		entries = append(entries, entry)
	}
	return entries
}

func setPoolEntries(pool *inferencev1.InferencePool, entries []gatewayv1.RouteParentStatus) {
	pool.Status.Parents = make([]inferencev1.ParentStatus, 0, len(entries))
	for _, e := range entries {
		parent := inferencev1.ParentStatus{ControllerName: inferencev1.ControllerName(e.ControllerName), Conditions: e.Conditions}
		parent.ParentRef = inferencev1.ParentReference{
			Name: inferencev1.ObjectName(e.ParentRef.Name), Kind: inferencev1.Kind(ptr.Deref(e.ParentRef.Kind, "")),
			Namespace: inferencev1.Namespace(ptr.Deref(e.ParentRef.Namespace, "")),
		}
		if e.ParentRef.Group != nil {
			parent.ParentRef.Group = new(inferencev1.Group(*e.ParentRef.Group))
		}
		pool.Status.Parents = append(pool.Status.Parents, parent)
	}
}
