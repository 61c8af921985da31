package backends

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/route"
)

// ModelPort identifies a port on the servers of a ModelServing or VLLMService.
type ModelPort struct {
	Model objectindex.Ref
	Port  int32
	// IsOfRoute is true if Port is the port of the model's Service or spec. It then stands for whichever port each Pod
	// accepts requests on.
	IsOfRoute bool
	// Disaggregated is true if the model's gatewayRef.prefillDecode applies to this port, regardless of which HTTPRoute
	// refers to the port.
	Disaggregated bool
}

// ModelOf returns the routing description of a ModelServing or VLLMService, including the selector and port of its
// entry Pods. It returns nil if the model does not exist.
func ModelOf(c *objectindex.Cluster, model objectindex.Ref) *route.Input {
	if model.Kind == objectindex.ModelServing {
		if ms := c.ModelServings.Get(model.NamespacedName); ms != nil {
			return new(route.ForModelServing(ms))
		}
	} else if v := c.VLLMServices.Get(model.NamespacedName); v != nil {
		return new(route.ForVLLMService(v))
	}
	return nil
}

// model resolves a reference to a ModelServing or VLLMService to a port of its entry Pods. No Service is needed.
func (b *Backends) model(wanted ID) (*Backend, report.Problem) {
	model := ModelOf(b.cluster, wanted.Ref)
	if model == nil {
		return nil, notFound(wanted.Ref)
	}
	if model.Invalid != "" {
		return nil, problemOf(wanted.Ref, gatewayv1.RouteReasonBackendNotFound, "is not valid: %s", model.Invalid)
	}
	id := wanted
	id.Port = cmp.Or(wanted.Port, model.Backend.Port)
	if id.Port != model.Backend.Port && !slices.Contains(model.Backend.ContainerPorts, id.Port) {
		return nil, problemOf(id.Ref, gatewayv1.RouteReasonBackendNotFound,
			"has no port %d in its entry Pod template; add it there, or omit the port to use %d", id.Port, model.Backend.Port)
	}
	if id.Protocol == ir.UDP {
		return nil, problemOf(id.Ref, gatewayv1.RouteReasonUnsupportedProtocol, "has no UDP ports; use a TCPRoute")
	}
	result := newBackend(id, true)
	result.Pods, result.PodPorts = objectindex.Selector{Namespace: id.Namespace, Labels: model.Backend.Selector}, []int32{id.Port}
	result.ScaleToZero, result.OfModel = b.scaleToZero(id.Ref), b.modelPort(id.Ref, id, id.Port == model.Backend.Port)
	return result, report.Problem{}
}

// modelPort returns the ModelPort for a backend. id is the backend ID of either the model itself or its Service.
func (b *Backends) modelPort(model objectindex.Ref, id ID, isOfRoute bool) ModelPort {
	result := ModelPort{Model: model, Port: id.Port, IsOfRoute: isOfRoute}
	if model.Kind == objectindex.ModelServing && isOfRoute && id.Protocol == ir.HTTP1 {
		ms := b.cluster.ModelServings.Get(model.NamespacedName)
		result.Disaggregated = ms != nil && prefilldecode.Of(ms).Protocol != ""
	}
	return result
}

// scaleToZero returns a model's scale-to-zero settings. They are empty if the model does not exist or cannot scale to
// zero.
func (b *Backends) scaleToZero(model objectindex.Ref) demand.Settings {
	if model.Kind == objectindex.ModelServing {
		if ms := b.cluster.ModelServings.Get(model.NamespacedName); ms != nil {
			return b.withSwapState(modelbackends.ScaleToZero(ms), ms.Status.Turn, ms.Status.Conditions)
		}
	} else if v := b.cluster.VLLMServices.Get(model.NamespacedName); v != nil {
		return b.withSwapState(modelbackends.ScaleToZero(v), v.Status.Turn, v.Status.Conditions)
	}
	return demand.Settings{}
}

// withSwapState adds the model swapping state to the settings of a model with yieldSeconds: the leader's swap decision,
// and what the manager reports about the model's startup.
func (b *Backends) withSwapState(s demand.Settings, status *workloadv1alpha1.TurnStatus, conditions []metav1.Condition) demand.Settings {
	if s.Yield == 0 {
		return s
	}
	var t swapstate.State
	if own, exists := b.cluster.Routes.Get(objectindex.Ref{Kind: objectindex.HTTPRoute, NamespacedName: modelbackends.RouteOf(s.Model)}).(*gatewayv1.HTTPRoute); exists {
		t = swapstate.Of(own)
	}
	trouble := swapstate.StartupProblem(conditions).Reason
	s.HoldsRequests, s.WaitsForTurn = t.Phase.BuffersRequests(), t.Phase == swapstate.Waiting
	s.WaitsForQuota = s.WaitsForTurn && t.Cause.IsQuota || t.IsBackingOff() && t.Failure.IsQuota
	s.Unschedulable, s.FailsToStart = trouble == swapstate.ReasonLacksCapacity, trouble == swapstate.ReasonFailedToStart || t.IsBackingOff() && !t.Failure.IsQuota
	s.FreesRoom = swapstate.FreesCapacity(status)
	if s.WaitsForTurn && t.Cause.IsLasting {
		s.RetryAfter = swapstate.LastingWait
	}
	return s
}
