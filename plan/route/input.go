// Package route plans the Service and the HTTPRoute of an object with a gatewayRef, and computes its
// condition RouteReady.
//
// Resolve checks the gatewayRef against the Gateway's spec, and so decides whether there is an HTTPRoute.
// Whether that route works is reported by the Gateway controller, in status.parents of the HTTPRoute, and
// RouteReady repeats it. ModelServing and VLLMService share this code: they differ in the values of Input.
package route

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/sharedalias"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/hostownership"
	"github.com/gangway-serving/gangway/plan/internal/modelnames"
)

// Ref is a gatewayRef with its namespace defaulted.
type Ref struct {
	// Namespace and Name of the Gateway.
	Namespace, Name string
	// SectionName is the name of the listener.
	SectionName string
	// Host is the host name; it may start with "*.".
	Host string
}

// ClaimKey identifies the host on the listener. Refs that differ only in the case of the host have the same
// key.
func (r Ref) ClaimKey() string {
	return strings.Join([]string{r.Namespace, r.Name, r.SectionName, strings.ToLower(r.Host)}, "/")
}

// Owner is the object with the gatewayRef.
type Owner struct {
	// APIVersion and Kind are as in owner references.
	APIVersion, Kind string
	Namespace, Name  string
	UID              types.UID
	// Created is the creationTimestamp. Of owners with the same Tenure, the oldest comes first.
	Created metav1.Time
}

// Backend is the Service that the HTTPRoute refers to. It has the name of the owner.
type Backend struct {
	// Selector selects the Service's Pods: the entry Pods.
	Selector map[string]string
	// Port is the port of the Service and of the containers.
	Port int32
	// ContainerPorts are all ports that the entry template of a ModelServing has. The Service has only one.
	ContainerPorts []int32
	// Managed is true when the Service exists only with a gatewayRef (ModelServing), and false when it
	// always exists and another planner creates it (VLLMService).
	Managed bool
}

// Claim is the gatewayRef of another ModelServing or VLLMService.
type Claim struct {
	Owner  Owner
	Ref    Ref
	Tenure Tenure
	// Models and AllowedNamespaces are as in Input.
	Models, AllowedNamespaces []string
	// NamespaceLabels are the labels of the owner's namespace. Claims from a namespace that the listener does
	// not allow are ignored.
	NamespaceLabels map[string]string

	// past is nil unless the Claim is from Input.Claim.
	past *hostownership.PreviousState
	// hasServerReport: the status of its HTTPRoute shows that the Gateway runs Gangway's own data plane.
	hasServerReport bool
	carrier
}

// carrier has the sharedalias.Offer of a Claim, under a name that is not exported.
type carrier = sharedalias.Carrier

// servedRevisions has the modelnames.ServedRevisions of an Input, under a name that is not exported.
type servedRevisions = modelnames.Carrier

// Input is what was observed for one object's route. The planner treats it as read-only.
type Input struct {
	Owner Owner
	// Ref is nil when the object has no gatewayRef.
	Ref     *Ref
	Tenure  Tenure
	Backend Backend
	// AwaitsWeights is true while Pods of an earlier spec serve because the weights of this one are not there. The HTTPRoute
	// then keeps the names that these Pods answer to.
	AwaitsWeights bool
	// Models are the names that the object asks for on its host, the aliases last; none for the default of the host.
	Models []string
	// StillAliases are Models that become aliases of themselves, so that each server gets them under its own name.
	//
	// Deprecated: The planners find these names themselves.
	StillAliases []string
	// aliases come from the spec, and nextAliases go to the HTTPRoute. They differ during a rename.
	aliases, nextAliases routerules.Aliases
	// servedRevisions has the revisions of the model. The planners set it through modelnames.ServedRevisionsIn.
	servedRevisions
	// weight and fallback are those fields of the gatewayRef.
	weight   *int32
	fallback string
	// past is what the status says of the host.
	past hostownership.PreviousState
	// AllowedNamespaces may share the host, if the object is the first on it.
	AllowedNamespaces []string
	// paths are the prefixes that are forwarded; none for all but the operator paths.
	paths []string
	// removeTransferParams is gatewayRef.transferParams.
	removeTransferParams bool
	// cors is nil without gatewayRef.cors.
	cors *workloadv1alpha1.GatewayCORS
	// Timeouts is nil when those of the Gateway apply.
	Timeouts *gatewayv1.HTTPRouteTimeouts
	// ScaleToZero is nil when the model never sleeps, or has no replicas to wake.
	ScaleToZero *workloadv1alpha1.ScaleToZero
	// Invalid is the error of a gatewayRef that selects no Pods; empty when it is valid.
	Invalid string
	// Labels are Gangway's labels of the Service and the HTTPRoute, UserLabels those of the owner's spec.
	Labels, UserLabels map[string]string

	// Installed: the cluster serves the kinds Gateway and HTTPRoute.
	Installed bool
	// Gateway is the one that Ref names; nil when it does not exist.
	Gateway *gatewayv1.Gateway
	// Unwatched: the Gateway's namespace is not watched, so there are no events of its changes.
	Unwatched bool
	// ControllerName is that of the Gateway's class; empty when the class does not exist. When it is set, the
	// status that other controllers report is ignored.
	ControllerName gatewayv1.GatewayController
	// NamespaceLabels are the labels of the owner's namespace.
	NamespaceLabels map[string]string
	// HTTPRoute and Service are the objects with the owner's name in its namespace, also when another owner
	// controls them; nil when they do not exist.
	HTTPRoute *gatewayv1.HTTPRoute
	Service   *corev1.Service
	// Claims are those of other objects whose hosts overlap with this one on the same listener, in any order.
	Claims []Claim
}

// Output is the plan for the route.
type Output struct {
	// Stages are the writes, in order, as in action.Sequence. Without writes there are none.
	Stages [][]action.Action
	// Condition is RouteReady without its lastTransitionTime; nil without a gatewayRef.
	Condition *metav1.Condition
	// Address is the URL of the model; empty until the route is accepted.
	Address string
	// RouteName is the name of the owned HTTPRoute after the Stages; empty when there is none.
	RouteName string
	// RequeueAfter is when to plan again without an event; 0 means never.
	RequeueAfter time.Duration
	// Host is the next status.host; nil without a gatewayRef.
	Host *workloadv1alpha1.HostStatus
}

// Reason is how a gatewayRef resolves. Every value but Resolved is a reason of RouteReady.
type Reason string

// Resolution is how a gatewayRef resolves.
type Resolution struct {
	Reason Reason
	// Message is the problem and its solution; empty when resolved.
	Message string
	// Listener is the one that the ref names; nil when it does not exist.
	Listener *gatewayv1.Listener
}
