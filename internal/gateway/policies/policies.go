// Package policies describes the policy kinds that a Gateway supports, such as TokenPolicy. It provides what is needed
// to watch policies, resolve their targets and precedence, and write their status.
package policies

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

// BackendTLSPolicy is the name of the only policy kind that other Gateway controllers also implement.
const BackendTLSPolicy = "BackendTLSPolicy"

// Object is a policy of any of the supported Kinds.
type Object interface {
	metav1.Object
	runtime.Object
}

// List is a list of policies of one kind.
type List interface {
	metav1.ListInterface
	runtime.Object
}

// Items returns the policies that a List contains.
func Items(list List) []metav1.Object {
	objects, _ := meta.ExtractList(list) // ExtractList fails only for an object that is not a list.
	items := make([]metav1.Object, len(objects))
	for i, o := range objects {
		items[i] = o.(Object)
	}
	return items
}

// Kind describes one policy kind, such as TokenPolicy, so that all kinds can be handled by the same code.
type Kind struct {
	Name, CRD string
	// New returns an empty policy of this kind.
	New func() Object
	// NewList returns an empty list for policies of this kind. Use Items to read the list.
	NewList func() List

	fields func(any) (Fields, bool)
}

// Fields holds the fields that all policy kinds have in common.
type Fields struct {
	Targets []gatewayv1.LocalPolicyTargetReferenceWithSectionName
	// Self is true if the object is itself a backend, such as an AIService, and is therefore its own target.
	Self   bool
	Status *gatewayv1.PolicyStatus
	// Secrets and ConfigMaps name the objects that the policy refers to, in its own namespace.
	Secrets, ConfigMaps []string
}

func kind[T any, P interface {
	*T
	Object
}](name, crd string, empty List, fields func(P) Fields) *Kind {
	newList := func() List { return empty.DeepCopyObject().(List) }
	return &Kind{Name: name, CRD: crd, NewList: newList, New: func() Object { return P(new(T)) }, fields: func(o any) (Fields, bool) {
		if p, ok := o.(P); ok {
			return fields(p), true
		}
		return Fields{}, false
	}}
}

// Read returns an object's policy Kind and common Fields. The Kind is nil if the object is not a policy.
func Read(o any) (*Kind, Fields) {
	for _, k := range Kinds {
		if f, ok := k.fields(o); ok {
			return k, f
		}
	}
	return nil, Fields{}
}

// GatewaysWithKeys returns the Gateways that use a TokenPolicy's API keys or OIDC issuers, according to the policy's
// status. It returns nil for any other object, and for a TokenPolicy that does not authenticate requests.
func GatewaysWithKeys(o metav1.Object) (names []types.NamespacedName) {
	p, ok := o.(*gangwayv1alpha1.TokenPolicy)
	if !ok || !Authenticates(&p.Spec) {
		return nil
	}
	for _, a := range p.Status.Ancestors {
		if ref := a.AncestorRef; ptr.Deref(ref.Kind, "Gateway") == "Gateway" {
			names = append(names, types.NamespacedName{Namespace: string(ptr.Deref(ref.Namespace, "")), Name: string(ref.Name)})
		}
	}
	return names
}
