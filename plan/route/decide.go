package route

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/hostownership"
)

// retryAfter is how long to wait before checking again for a missing Gateway or listener, or a name conflict, if no
// watch event arrives.
const retryAfter = time.Minute

// handoverCheck is how often an object checks whether another object's HTTPRoute has started to serve or share a model
// name. It has to poll, because it receives no watch events for that HTTPRoute.
const handoverCheck = 2 * time.Second

// These are the values of action.Action.Reason for the route's writes.
const (
	reasonRoute          = "Route"
	reasonRouteDrift     = "RouteDrift"
	reasonRouteWithdrawn = "RouteWithdrawn"
)

// solutions holds the advice that the RouteReady condition appends to Resolve's messages. The admission webhook appends
// its own advice.
var solutions = map[Reason]string{
	ListenerProtocolNotHTTP: "; use another listener",
	NotAllowedByListener:    "; change allowedRoutes, or use another listener",
	HostnameMismatch:        "; correct gatewayRef.host, or use another listener",
}

// Decide returns the writes that the route needs, and the RouteReady condition.
//
// The condition reports the first problem in this order: an invalid gatewayRef, a name conflict, a problem with the
// Gateway's spec, a host or model name that another object holds, and whatever the Gateway controller reports.
func Decide(in Input) Output {
	in = withOldNames(in)
	out := decide(in)
	if in.Ref != nil && out.Host == nil {
		out.Host = hostStatus(in, keptRecord(in))
	}
	if in.Unwatched && out.RequeueAfter == 0 {
		out.RequeueAfter = retryAfter
	}
	return out
}

// hostStatus returns the new status.host: the record, marked with the host and listener that it applies to.
func hostStatus(in Input, record hostownership.Record) *workloadv1alpha1.HostStatus {
	record.Claim = in.Ref.ClaimKey()
	return &record
}

func decide(in Input) Output {
	if in.Ref == nil {
		return Output{Stages: action.Stages(deleteRoute(in), deleteService(in))}
	}
	if in.Invalid != "" {
		return notReady(in, workloadv1alpha1.ReasonInvalidSpec, in.Invalid, 0, deleteRoute(in))
	}
	if in.Service != nil && !in.Owner.Owns(in.Service) {
		// The HTTPRoute must not send traffic to another owner's Service.
		return notReady(in, workloadv1alpha1.ReasonNameConflict, in.Owner.ConflictMessage(kindService, in.Service), retryAfter, deleteRoute(in))
	}
	var service []action.Action
	if in.Backend.Managed {
		service = ServiceActions(in)
	}
	if in.HTTPRoute != nil && !in.Owner.Owns(in.HTTPRoute) {
		return notReady(in, workloadv1alpha1.ReasonNameConflict, in.Owner.ConflictMessage(kindHTTPRoute, in.HTTPRoute), retryAfter, service)
	}

	resolution := notInstalled()
	if in.Installed {
		resolution = Resolve(*in.Ref, in.Gateway, in.Owner.Namespace, in.NamespaceLabels)
	}
	reason, message := string(resolution.Reason), resolution.Message+solutions[resolution.Reason]
	switch resolution.Reason {
	case GatewayAPINotInstalled:
		return notReady(in, reason, message, 0, service)
	case GatewayNotFound, ListenerNotFound:
		return notReady(in, reason, message, retryAfter, deleteRoute(in), service)
	case IncompleteRef, ListenerProtocolNotHTTP:
		return notReady(in, reason, message, 0, deleteRoute(in), service)
	case NotAllowedByListener, HostnameMismatch:
		// The Gateway can accept the route at any moment, so the route must not contain names that other objects hold.
		got, _ := allocateHost(in, resolution.Listener)
		put, _ := sharedRouteActions(in, got)
		return notReady(in, reason, message, 0, service, put)
	}

	got, competitor := allocateHost(in, resolution.Listener)
	put, ready := sharedRouteActions(in, got)
	switch {
	case competitor != nil && got.Conflict.Kind == hostownership.AboutToShare:
		ready = waiting(conflictMessage(in, got.Conflict, *competitor))
	case competitor != nil:
		ready = routeReady(metav1.ConditionFalse, workloadv1alpha1.ReasonHostConflict, conflictMessage(in, got.Conflict, *competitor))
	}
	out := output(in, ready, 0, service, put)
	out.Host = hostStatus(in, got.Record)
	if got.AwaitsRoute {
		out.RequeueAfter = handoverCheck
	}
	if ready.Status == metav1.ConditionTrue {
		out.Address = url(in.Ref.Host, resolution.Listener)
	}
	return out
}

// sharedRouteActions calls routeActions with only the model names that were allocated to the object, and deletes the
// route if there are none. If another object holds one of its names, the route keeps the remaining names, because
// clients may be using them.
func sharedRouteActions(in Input, got hostownership.Allocation) ([]action.Action, metav1.Condition) {
	if len(got.Record.Models)+len(got.Leaving) == 0 {
		return deleteRoute(in), metav1.Condition{}
	}
	if len(in.Models) > 0 {
		in.Models, in.aliases = slices.Concat(got.Record.Models, got.Leaving), in.nextAliases
	}
	return routeActions(in)
}

func notReady(in Input, reason, message string, retry time.Duration, writes ...[]action.Action) Output {
	return output(in, routeReady(metav1.ConditionFalse, reason, message), retry, writes...)
}

func output(in Input, ready metav1.Condition, retry time.Duration, writes ...[]action.Action) Output {
	stages := action.Stages(writes...)
	return Output{Condition: &ready, Stages: stages, RouteName: routeName(in, stages), RequeueAfter: retry}
}

func routeReady(status metav1.ConditionStatus, reason, message string) metav1.Condition {
	return metav1.Condition{Type: workloadv1alpha1.ConditionRouteReady, Status: status, Reason: reason, Message: message}
}

// routeName returns the name that the owned HTTPRoute has after the stages have run, or "" if there will be no such
// route.
func routeName(in Input, stages [][]action.Action) string {
	name := ""
	if in.ownsRoute() {
		name = in.HTTPRoute.Name
	}
	for _, stage := range stages {
		for _, a := range stage {
			if _, ok := a.Object.(*gatewayv1.HTTPRoute); !ok {
				continue
			}
			name = a.Object.GetName()
			if a.Verb == action.Delete {
				name = ""
			}
		}
	}
	return name
}

// ownsRoute reports whether the HTTPRoute exists and the owner controls it.
func (in Input) ownsRoute() bool { return in.HTTPRoute != nil && in.Owner.Owns(in.HTTPRoute) }

// deleteRoute returns the deletion of the HTTPRoute, if the owner controls it.
func deleteRoute(in Input) []action.Action {
	if !in.ownsRoute() || in.HTTPRoute.DeletionTimestamp != nil {
		return nil
	}
	return []action.Action{{Verb: action.Delete, Object: in.HTTPRoute, Reason: reasonRouteWithdrawn}}
}

// deleteService returns the deletion of the Service, if the Service exists only for the gatewayRef and the owner
// controls it.
func deleteService(in Input) []action.Action {
	isOwned := in.Service != nil && in.Owner.Owns(in.Service)
	if !in.Backend.Managed || !isOwned || in.Service.DeletionTimestamp != nil {
		return nil
	}
	return []action.Action{{Verb: action.Delete, Object: in.Service, Reason: reasonRouteWithdrawn}}
}

// ServiceActions returns the write that creates the Service, or updates it if it differs from the desired Service. It
// does not change another owner's Service, or a Service that is being deleted.
func ServiceActions(in Input) []action.Action {
	switch {
	case in.Service == nil:
		return []action.Action{{Verb: action.Create, Object: Service(in), Reason: reasonRoute}}
	case !in.Owner.Owns(in.Service) || in.Service.DeletionTimestamp != nil:
		return nil
	}
	updated, changed := serviceUpdate(in, in.Service)
	if !changed {
		return nil
	}
	return []action.Action{{Verb: action.Update, Object: updated, Reason: reasonRouteDrift}}
}

// routeActions returns the write that creates the HTTPRoute or updates it if it differs, and the RouteReady condition.
// It ignores a status that the Gateway controller reported for a different spec.
func routeActions(in Input) ([]action.Action, metav1.Condition) {
	switch {
	case in.HTTPRoute == nil:
		return []action.Action{{Verb: action.Create, Object: HTTPRoute(in), Reason: reasonRoute}},
			waiting("the HTTPRoute is being created; no Gateway controller has reported its status yet" + corsHint(in))
	case in.HTTPRoute.DeletionTimestamp != nil:
		return nil, waiting("the previous HTTPRoute is still being deleted")
	}
	updated, changed, specChanged := httpRouteUpdate(in, in.HTTPRoute)
	ready := gatewayStatus(in, in.HTTPRoute)
	if specChanged {
		ready = waiting("the HTTPRoute is being updated; no Gateway controller has reported a status for the update yet" + corsHint(in))
	}
	if lacksTimeouts(in) {
		ready = waiting("the HTTPRoute does not include gatewayRef.timeouts yet; if this persists, the HTTPRoute CRD drops them: install Gateway API 1.2 or later")
	}
	if !changed {
		return nil, ready
	}
	return []action.Action{{Verb: action.Update, Object: updated, Reason: reasonRouteDrift}}, ready
}

// url returns the URL of a host on a listener.
func url(host string, l *gatewayv1.Listener) string {
	scheme, defaultPort := "http", gatewayv1.PortNumber(80)
	if l.Protocol == gatewayv1.HTTPSProtocolType {
		scheme, defaultPort = "https", 443
	}
	if l.Port == defaultPort {
		return fmt.Sprintf("%s://%s", scheme, host)
	}
	return fmt.Sprintf("%s://%s:%d", scheme, host, l.Port)
}
