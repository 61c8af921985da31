package assembly

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

// GatewayStatus returns a Gateway's translated status, including its attached route counts and the conditions from its
// policies.
func (a *Assembly) GatewayStatus(g *listeners.Gateway) *gatewayv1.GatewayStatus {
	status := g.Status(a.in.Attachments.AttachedRoutes)
	status.Conditions = append(status.Conditions, a.in.Policies.GatewayConditions(g)...)
	return status
}

// ListenerSetStatus returns a ListenerSet's translated status, including its attached route counts.
func (a *Assembly) ListenerSetStatus(s *listeners.Parent) *gatewayv1.ListenerSetStatus {
	return s.SetStatus(a.in.Attachments.AttachedRoutes)
}

// routeStatus returns a route's status entries, extended with the conditions from the steps after attachment. The
// manager reads these conditions from a model's route.
func (in Input) routeStatus(_ objectindex.Ref, a *attachment.Attachment) *[]gatewayv1.RouteParentStatus {
	var ofPolicies []metav1.Condition
	if a.Route.IsOfModel {
		ofPolicies = in.Policies.ModelConditions(a)
		if problem := in.DifferingAccessPolicies.Get(a.Route.Ref); problem != nil {
			ofPolicies = append(ofPolicies, report.True(conditions.GuardsDiffer, *problem, a.Route.Generation))
		}
	}
	parents := &a.Status
	for i, parent := range a.Status {
		if later := slices.Concat(ofPolicies, in.Hosts.Conditions(a, i)); len(later) > 0 {
			parents = new(slices.Clone(*parents))
			(*parents)[i].Conditions = slices.Concat(parent.Conditions, later)
		}
	}
	return parents
}

// poolStatus returns an InferencePool's status entries, one for each Gateway whose routes refer to the pool. It returns
// nil if there is no such Gateway.
func (in Input) poolStatus(name types.NamespacedName, pool *inferencev1.InferencePool) *[]gatewayv1.RouteParentStatus {
	var parents []gatewayv1.RouteParentStatus
	for _, gateway := range in.Attachments.GatewaysReferringTo(objectindex.Ref{Kind: objectindex.InferencePool, NamespacedName: name}) {
		parents = append(parents, gatewayv1.RouteParentStatus{
			ParentRef: report.Gateway(gateway), ControllerName: in.Controller, Conditions: in.Backends.PoolConditions(pool, gateway),
		})
	}
	if parents == nil {
		return nil
	}
	return &parents
}
