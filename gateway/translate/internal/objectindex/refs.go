package objectindex

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// These are the kinds of objects that a Ref can refer to.
const (
	Gateway     = "Gateway"
	ListenerSet = "ListenerSet"

	HTTPRoute = "HTTPRoute"
	GRPCRoute = "GRPCRoute"
	TLSRoute  = "TLSRoute"
	TCPRoute  = "TCPRoute"
	UDPRoute  = "UDPRoute"

	Service       = "Service"
	ServiceImport = mcsv1alpha1.ServiceImportKindName
	InferencePool = "InferencePool"
	ModelServing  = workloadv1alpha1.ModelServingKind
	VLLMService   = aiinfrav1alpha1.VLLMServiceKind
	AIService     = gangwayv1alpha1.AIServiceKind

	Secret    = "Secret"
	ConfigMap = "ConfigMap"
)

// Ref identifies an object by its kind, namespace and name.
type Ref struct {
	Kind string
	types.NamespacedName
}

// NewRef returns a reference to the object with the given kind, namespace and name.
func NewRef(kind, namespace, name string) Ref {
	return Ref{kind, types.NamespacedName{Namespace: namespace, Name: name}}
}

// IsModel reports whether the object is a ModelServing or VLLMService.
func (r Ref) IsModel() bool { return r.Kind == ModelServing || r.Kind == VLLMService }

// NameOf returns an object's namespace and name.
func NameOf(o metav1.Object) types.NamespacedName {
	return types.NamespacedName{Namespace: o.GetNamespace(), Name: o.GetName()}
}

// CompareNames orders objects by namespace, and then by name.
func CompareNames(a, b types.NamespacedName) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

// Granted reports whether a reference from one object to another is allowed. from is a Gateway API object or a
// TokenPolicy, and group is the API group of the referenced object. References within a namespace are always allowed,
// and other references need a ReferenceGrant.
func (c *Cluster) Granted(from Ref, group string, to Ref) bool {
	if from.Namespace == to.Namespace {
		return true
	}
	fromGroup := gatewayv1.GroupName
	if from.Kind == gangwayv1alpha1.TokenPolicyKind {
		fromGroup = gangwayv1alpha1.GroupVersion.Group
	}
	isFrom := func(f gatewayv1.ReferenceGrantFrom) bool {
		return string(f.Group) == fromGroup && string(f.Kind) == from.Kind && string(f.Namespace) == from.Namespace
	}
	isTo := func(t gatewayv1.ReferenceGrantTo) bool {
		return string(t.Group) == group && string(t.Kind) == to.Kind && (t.Name == nil || string(*t.Name) == to.Name)
	}
	return slices.ContainsFunc(c.grants.Get(to.Namespace), func(g *gatewayv1.ReferenceGrant) bool {
		return slices.ContainsFunc(g.Spec.From, isFrom) && slices.ContainsFunc(g.Spec.To, isTo)
	})
}
