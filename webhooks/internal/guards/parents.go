package guards

import (
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// gatewayOf returns the Gateway that a reference from a namespace names. It returns false for a parent of another kind.
func gatewayOf(ref gatewayv1.ParentReference, namespace string) (types.NamespacedName, bool) {
	name := types.NamespacedName{Namespace: string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(namespace))), Name: string(ref.Name)}
	return name, ptr.Deref(ref.Kind, "Gateway") == "Gateway"
}

// selects reports whether one of the references from a namespace names a listener of the Gateway.
func (s State) selects(refs []gatewayv1.ParentReference, namespace string, l gatewayv1.Listener) bool {
	for _, ref := range refs {
		name, isGateway := gatewayOf(ref, namespace)
		isThisGateway := isGateway && name.Namespace == s.Gateway.Namespace && name.Name == s.Gateway.Name
		if isThisGateway && ptr.Deref(ref.SectionName, l.Name) == l.Name && ptr.Deref(ref.Port, l.Port) == l.Port {
			return true
		}
	}
	return false
}
