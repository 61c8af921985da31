// Package route plans the Service and the HTTPRoute of a model with a gatewayRef, and computes its RouteReady
// condition.
//
// Resolve checks the gatewayRef against the Gateway's spec, which decides whether there is an HTTPRoute. The Gateway
// controller reports whether that route works in the HTTPRoute's status.parents, and RouteReady repeats the report.
// ModelServing and VLLMService share this code, and differ only in the values of Input.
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
	// Namespace and Name identify the Gateway.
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

// Owner identifies the ModelServing or VLLMService that has the gatewayRef.
type Owner struct {
	// APIVersion and Kind have the same format as in an owner reference.
	APIVersion, Kind string
	Namespace, Name  string
	UID              types.UID
	// Created is the owner's creationTimestamp. Among owners with the same Tenure, the oldest takes precedence.
	Created metav1.Time
}

// Backend describes the Service that the HTTPRoute sends requests to. The Service has the same name as the owner.
type Backend struct {
	// Selector is the Service's selector, which selects the entry Pods.
	Selector map[string]string
	// Port is the port of the Service and of the containers.
	Port int32
	// ContainerPorts lists all ports in a ModelServing's entry template. The Service exposes only one port.
	ContainerPorts []int32
	// Managed is true when the Service exists only with a gatewayRef (ModelServing), and false when it
	// always exists and another planner creates it (VLLMService).
	Managed bool
}

// Claim is a ModelServing's or VLLMService's request, made in its gatewayRef, for a host and for model names on that
// host. Claims are compared to resolve conflicts between objects.
type Claim struct {
	Owner  Owner
	Ref    Ref
	Tenure Tenure
	// Models and AllowedNamespaces have the same meaning as in Input.
	Models, AllowedNamespaces []string
	// NamespaceLabels are the labels of the owner's namespace. Claims from a namespace that the listener does
	// not allow are ignored.
	NamespaceLabels map[string]string
	// Offer determines with which other claims this one shares an alias.
	Offer sharedalias.Offer

	// previous is what the object already holds on the host.
	previous hostownership.PreviousState
	// hasServerReport is true if the status of the object's HTTPRoute contains a report on servers, which shows that
	// the Gateway runs Gangway's own data plane.
	hasServerReport bool
}

// Input is what was observed for one object's route. The planner treats it as read-only.
type Input struct {
	Owner Owner
	// Ref is nil when the object has no gatewayRef.
	Ref     *Ref
	Tenure  Tenure
	Backend Backend
	// AwaitsWeights is true while Pods of an earlier spec are serving because the current spec's weights are not
	// available yet. The HTTPRoute then keeps the model names that those Pods serve.
	AwaitsWeights bool
	// Models are the model names that the object asks for on its host, with the aliases last. If it is empty, the
	// object asks to be the host's default backend.
	Models []string
	// aliases are the aliases in the spec, and nextAliases are those to write to the HTTPRoute. They differ while a
	// model is being renamed.
	aliases, nextAliases routerules.Aliases
	// ServedRevisions describes the model's revisions and the names that they serve.
	ServedRevisions modelnames.ServedRevisions
	// weight and fallback are gatewayRef.weight and gatewayRef.fallback.
	weight   *int32
	fallback string
	// parameters holds gatewayRef.requestParameters.
	parameters parameters
	// previous is what the object already holds on the host, according to its status.
	previous hostownership.PreviousState
	// AllowedNamespaces lists the namespaces that may share the host. It applies if this object was the first to use
	// the host.
	AllowedNamespaces []string
	// paths lists the path prefixes that are forwarded. If it is empty, all paths except the operator paths are
	// forwarded.
	paths []string
	// removeTransferParams is true if gatewayRef.transferParams is Remove.
	removeTransferParams bool
	// cors is gatewayRef.cors, or nil if that field is not set.
	cors *workloadv1alpha1.GatewayCORS
	// Timeouts holds gatewayRef.timeouts. It is nil if the Gateway's own timeouts apply.
	Timeouts *gatewayv1.HTTPRouteTimeouts
	// ScaleToZero holds the model's scale-to-zero settings. It is nil if the model never scales to zero, or has no
	// replicas to scale up to.
	ScaleToZero *workloadv1alpha1.ScaleToZero
	// Invalid is the error message for a gatewayRef that selects no Pods. It is empty if the gatewayRef is valid.
	Invalid string
	// Labels are the labels that Gangway puts on the Service and the HTTPRoute. UserLabels are additional labels from
	// the owner's spec.
	Labels, UserLabels map[string]string

	// Installed is true if the cluster serves the Gateway and HTTPRoute kinds.
	Installed bool
	// Gateway is the Gateway that Ref names, or nil if it does not exist.
	Gateway *gatewayv1.Gateway
	// Unwatched is true if the manager does not watch the Gateway's namespace, so that changes to the Gateway trigger
	// no events.
	Unwatched bool
	// ControllerName is the controllerName of the Gateway's class, or empty if the class does not exist. If it is set,
	// the status that other controllers report is ignored.
	ControllerName gatewayv1.GatewayController
	// NamespaceLabels are the labels of the owner's namespace.
	NamespaceLabels map[string]string
	// HTTPRoute and Service are the objects with the owner's name in its namespace, even if another owner controls
	// them. Each is nil if it does not exist.
	HTTPRoute *gatewayv1.HTTPRoute
	Service   *corev1.Service
	// Claims are the claims of other objects whose hosts overlap with this object's host on the same listener, in any
	// order.
	Claims []Claim
}

// Output is the plan for the route.
type Output struct {
	// Stages holds the writes in the order in which they run, as in action.Sequence. It is empty if there is nothing to
	// write.
	Stages [][]action.Action
	// Condition is the RouteReady condition without its lastTransitionTime, or nil if there is no gatewayRef.
	Condition *metav1.Condition
	// Address is the URL of the model; empty until the route is accepted.
	Address string
	// RouteName is the name of the owned HTTPRoute after the Stages have run, or empty if there will be no such route.
	RouteName string
	// RequeueAfter is how long to wait before planning again if no event arrives. Zero means that no timer is needed.
	RequeueAfter time.Duration
	// Host is the new status.host, or nil if there is no gatewayRef.
	Host *workloadv1alpha1.HostStatus
}

// Reason is the result of checking a gatewayRef against its Gateway. Every value except Resolved is also a reason of
// the RouteReady condition.
type Reason string

// Resolution is the result of checking a gatewayRef against its Gateway, with details.
type Resolution struct {
	Reason Reason
	// Message describes the problem and, in some cases, its solution. It is empty if Reason is Resolved.
	Message string
	// Listener is the listener that the gatewayRef names, or nil if it does not exist.
	Listener *gatewayv1.Listener
}
