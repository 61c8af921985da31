package backends

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
)

// kindEndpointPicker is the kind in the backend ID of an endpoint picker's Service. A separate kind is needed because
// routes can refer to the same Service port with different TLS settings.
const kindEndpointPicker = "EndpointPicker"

// FailOpenOnEnvoy is the note in an InferencePool's status if its Gateway runs Envoy, which supports FailOpen only
// partially.
const FailOpenOnEnvoy = "The Gateway runs Envoy, which applies FailOpen only until the request body arrives; later endpoint picker failures return status 503"

// PoolLabels returns the labels that select an InferencePool's Pods, or nil if the selector is invalid.
func PoolLabels(pool *inferencev1.InferencePool) map[string]string {
	if selectorProblem(pool) != "" {
		return nil
	}
	set := map[string]string{}
	for key, value := range pool.Spec.Selector.MatchLabels {
		set[string(key)] = string(value)
	}
	return set
}

// selectorProblem returns why an InferencePool's selector is invalid, or "". It checks the label keys, because the CRD
// validates only the values.
func selectorProblem(pool *inferencev1.InferencePool) string {
	for _, key := range slices.Sorted(maps.Keys(pool.Spec.Selector.MatchLabels)) {
		if len(validation.IsQualifiedName(string(key))) > 0 {
			return fmt.Sprintf("spec.selector.matchLabels: %.100q is not a valid label key; use a label that the Pods have, such as app", key)
		}
	}
	return ""
}

// pool resolves a reference to an InferencePool to the pool's Pods. The port in the reference is ignored, as the
// Inference Extension requires. If the reference to the endpoint picker is invalid, requests are handled as if the
// picker did not respond, so with the failure mode FailClose they do not reach any Pod. Connections from TCPRoutes and
// TLSRoutes never use the picker, so they are always handled as if it did not respond.
func (b *Backends) pool(wanted ID) (*Backend, report.Problem) {
	pool := b.cluster.InferencePools.Get(wanted.NamespacedName)
	if pool == nil {
		return nil, notFound(wanted.Ref)
	}
	id := ID{Ref: wanted.Ref, Protocol: protocolOnPort(wanted.Protocol, cmp.Or(string(pool.Spec.AppProtocol), "http"))}
	if id.Protocol == ir.UDP || id.Protocol == "" {
		return nil, onlyForHTTPRoutes(wanted.Ref)
	}
	var ports []int32
	for _, port := range pool.Spec.TargetPorts {
		ports = append(ports, int32(port.Number))
	}
	if len(ports) > 0 {
		id.Port = ports[0]
	}
	result := newBackend(id, true)
	if hasPicker(pool) && id.Protocol != ir.TCP {
		result.Picker, _ = b.pickerOf(pool) // The pool's status reports the problem.
		result.Picked, result.FailsOpen = result.Picker != nil, !failsClosed(pool)
	}
	if result.Picked || !failsClosed(pool) {
		result.Pods, result.PodPorts = objectindex.Selector{Namespace: pool.Namespace, Labels: PoolLabels(pool)}, ports
	}
	return result, report.Problem{}
}

func (b *Backends) pickerOf(pool *inferencev1.InferencePool) (*Backend, report.Problem) {
	ref := pool.Spec.EndpointPickerRef
	to := objectindex.NewRef(cmp.Or(string(ref.Kind), objectindex.Service), pool.Namespace, string(ref.Name))
	if group := ptr.Deref(ref.Group, ""); group != "" || to.Kind != objectindex.Service {
		return nil, problemOf(to, gatewayv1.RouteReasonInvalidKind, "is in the API group %q, which is not supported for this kind; use a Service", group)
	}
	if ref.Port == nil {
		return nil, problemOf(to, gatewayv1.RouteReasonBackendNotFound, "needs a port; set endpointPickerRef.port")
	}
	return b.picker(to.NamespacedName, int32(ref.Port.Number))
}

// unverified is the TLS configuration for endpoint pickers. It skips verification, because their certificates are
// self-signed by default.
var unverified = &ir.BackendTLS{Unverified: true}

// picker resolves the Service of an endpoint picker. Connections use TLS unless the port's appProtocol is
// kubernetes.io/h2c.
func (b *Backends) picker(name types.NamespacedName, number int32) (*Backend, report.Problem) {
	asService := objectindex.Ref{Kind: objectindex.Service, NamespacedName: name}
	service, port, problem := b.portOfService(ID{asService, number, ir.H2C})
	if problem.Found() {
		return nil, problem
	}
	result := newBackend(ID{objectindex.Ref{Kind: kindEndpointPicker, NamespacedName: name}, number, ir.H2C}, false)
	result.Service, result.PortName, result.Owner = asService, port.Name, ownerOf(service)
	if ptr.Deref(port.AppProtocol, "") != "kubernetes.io/h2c" {
		result.TLS = unverified
	}
	return result, report.Problem{}
}

// hasPicker reports whether an InferencePool has an endpoint picker, which is optional.
func hasPicker(pool *inferencev1.InferencePool) bool { return pool.Spec.EndpointPickerRef != nil }

func failsClosed(pool *inferencev1.InferencePool) bool {
	return hasPicker(pool) && pool.Spec.EndpointPickerRef.FailureMode != inferencev1.EndpointPickerFailOpen
}

// PoolConditions returns an InferencePool's status conditions for a Gateway whose routes refer to the pool.
func (b *Backends) PoolConditions(pool *inferencev1.InferencePool, gateway types.NamespacedName) []metav1.Condition {
	if problem := selectorProblem(pool); problem != "" {
		return []metav1.Condition{
			report.False(inferencev1.InferencePoolConditionAccepted, report.New("InvalidSelector", problem), pool.Generation),
			report.ResolvedRefs(report.Problem{}, pool.Generation),
		}
	}
	accepted := report.New(inferencev1.InferencePoolReasonAccepted, "Each request is sent to the server with the fewest open requests")
	var unresolved report.Problem
	if hasPicker(pool) {
		if _, problem := b.pickerOf(pool); problem.Found() {
			unresolved = report.New(inferencev1.InferencePoolReasonInvalidExtensionRef, "spec.endpointPickerRef: "+problem.Message)
		}
		switch {
		case !unresolved.Found():
			accepted.Message = "The endpoint picker selects the server for each request"
			if !failsClosed(pool) && b.cluster.RunsEnvoy(gateway) {
				accepted.Message += ". " + FailOpenOnEnvoy
			}
		case failsClosed(pool):
			accepted.Message = "Requests fail with status 503 until the reference to the endpoint picker is valid, because endpointPickerRef.failureMode is FailClose"
		}
	}
	return []metav1.Condition{report.True(inferencev1.InferencePoolConditionAccepted, accepted, pool.Generation), report.ResolvedRefs(unresolved, pool.Generation)}
}
