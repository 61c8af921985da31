package status

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/workqueues"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes;grpcroutes;tlsroutes;tcproutes;udproutes;backendtlspolicies,verbs=get;list;watch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes/status;grpcroutes/status;tlsroutes/status;tcproutes/status;udproutes/status;backendtlspolicies/status,verbs=update

// +kubebuilder:rbac:groups=inference.networking.k8s.io,resources=inferencepools,verbs=get;list;watch
// +kubebuilder:rbac:groups=inference.networking.k8s.io,resources=inferencepools/status,verbs=update

const kindPool = "InferencePool"

// sharedStatusKind is a kind, such as a route or a policy, whose status has one entry for each parent. The entries can
// belong to different controllers.
type sharedStatusKind struct {
	name    string
	example client.Object
	// limit is the maximum number of status entries that the CRD allows.
	limit int
	workqueues.Trigger
}

func sharedKinds() []*sharedStatusKind {
	kinds := []*sharedStatusKind{
		{name: "HTTPRoute", example: &gatewayv1.HTTPRoute{}, limit: 32},
		{name: "GRPCRoute", example: &gatewayv1.GRPCRoute{}, limit: 32},
		{name: "TLSRoute", example: &gatewayv1.TLSRoute{}, limit: 32},
		{name: "TCPRoute", example: &gatewayv1.TCPRoute{}, limit: 32},
		{name: "UDPRoute", example: &gatewayv1.UDPRoute{}, limit: 32},
		{name: kindPool, example: &inferencev1.InferencePool{}, limit: 32},
	}
	for _, k := range policies.Kinds {
		kinds = append(kinds, &sharedStatusKind{name: k.Name, example: k.New(), limit: 16})
	}
	return kinds
}

func (w *Writer) reconcileEntries(kind *sharedStatusKind) reconcile.Func {
	return func(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
		w.mu.Lock()
		result := w.result
		w.mu.Unlock()
		if result == nil {
			// Entries for deleted Gateways can be removed only after the first translation.
			return reconcile.Result{RequeueAfter: time.Second}, nil
		}
		o := kind.example.DeepCopyObject().(client.Object)
		if err := w.client.Get(ctx, request.NamespacedName, o); err != nil {
			return reconcile.Result{}, client.IgnoreNotFound(err)
		}
		ours := translatedEntries(result, kind.name, request.NamespacedName)
		if len(ours) > 0 && observedGeneration(ours[0].Conditions) != o.GetGeneration() {
			return reconcile.Result{}, nil // The next translation triggers another reconcile.
		}
		ours = slices.Clone(ours)
		for i := range ours {
			var err error
			if ours[i].Conditions, err = w.withUnknownFields(ctx, o, ours[i].Conditions); err != nil {
				return reconcile.Result{}, err
			}
		}
		recheck, err := w.addValkeyFailures(ctx, request.Namespace, ours)
		if err != nil {
			return reconcile.Result{}, err
		}
		recheckSlots, err := w.addSlots(ctx, o, ours)
		if err != nil {
			return reconcile.Result{}, err
		}
		current := entriesOf(o)
		next := w.mergeEntries(current, ours, kind.limit)
		if !equality.Semantic.DeepEqual(current, next) {
			setEntries(o, next)
			if _, err := w.update(ctx, o); err != nil {
				return reconcile.Result{}, err
			}
		}
		return reconcile.Result{RequeueAfter: sooner(recheck, recheckSlots)}, nil
	}
}

// mergeEntries returns the current status entries with this controller's entries replaced by ours. Entries of other
// controllers are unchanged, and new entries that would exceed the limit are omitted.
func (w *Writer) mergeEntries(current, ours []gatewayv1.RouteParentStatus, limit int) []gatewayv1.RouteParentStatus {
	next := make([]gatewayv1.RouteParentStatus, 0, len(current)+len(ours))
	missing := slices.Clone(ours)
	for _, p := range current {
		if p.ControllerName != w.options.ControllerName {
			next = append(next, p)
			continue
		}
		i := slices.IndexFunc(missing, func(o gatewayv1.RouteParentStatus) bool {
			return equality.Semantic.DeepEqual(o.ParentRef, p.ParentRef)
		})
		if i < 0 {
			continue
		}
		replaced := missing[i]
		replaced.Conditions = mergeConditions(p.Conditions, replaced.Conditions)
		next = append(next, replaced)
		missing = slices.Delete(missing, i, i+1)
	}
	for _, p := range missing[:min(len(missing), max(0, limit-len(next)))] {
		p.Conditions = mergeConditions(nil, p.Conditions)
		next = append(next, p)
	}
	return next
}

func translatedEntries(result *translate.Result, kind string, name types.NamespacedName) []gatewayv1.RouteParentStatus {
	if ancestors := result.Policies[translate.PolicyName{Kind: kind, NamespacedName: name}]; ancestors != nil {
		return fromAncestors(ancestors)
	}
	switch kind {
	case policies.BackendTLSPolicy:
		return fromAncestors(result.BackendTLSPolicies[name])
	case kindPool:
		return result.InferencePools[name]
	}
	return result.Routes[translate.RouteName{Kind: kind, NamespacedName: name}]
}

func entriesOf(o client.Object) []gatewayv1.RouteParentStatus {
	if pool, ok := o.(*inferencev1.InferencePool); ok {
		return fromPool(pool)
	}
	if kind, p := policies.Read(o); kind != nil {
		return fromAncestors(p.Status.Ancestors)
	}
	return routeStatus(o).Parents
}

func setEntries(o client.Object, entries []gatewayv1.RouteParentStatus) {
	if pool, ok := o.(*inferencev1.InferencePool); ok {
		setPoolEntries(pool, entries)
		return
	}
	kind, p := policies.Read(o)
	if kind == nil {
		routeStatus(o).Parents = entries
		return
	}
	p.Status.Ancestors = make([]gatewayv1.PolicyAncestorStatus, 0, len(entries))
	for _, e := range entries {
		p.Status.Ancestors = append(p.Status.Ancestors, gatewayv1.PolicyAncestorStatus{
			AncestorRef: e.ParentRef, ControllerName: e.ControllerName, Conditions: e.Conditions,
		})
	}
}

// fromAncestors converts a policy's status entries to the type that routes use. The two types differ only in the name
// of one field.
func fromAncestors(ancestors []gatewayv1.PolicyAncestorStatus) []gatewayv1.RouteParentStatus {
	entries := make([]gatewayv1.RouteParentStatus, 0, len(ancestors))
	for _, a := range ancestors {
		entries = append(entries, gatewayv1.RouteParentStatus{ParentRef: a.AncestorRef, ControllerName: a.ControllerName, Conditions: a.Conditions})
	}
	return entries
}

func routeStatus(o client.Object) *gatewayv1.RouteStatus {
	switch r := o.(type) {
	case *gatewayv1.HTTPRoute:
		return &r.Status.RouteStatus
	case *gatewayv1.GRPCRoute:
		return &r.Status.RouteStatus
	case *gatewayv1.TLSRoute:
		return &r.Status.RouteStatus
	case *gatewayv1.TCPRoute:
		return &r.Status.RouteStatus
	case *gatewayv1.UDPRoute:
		return &r.Status.RouteStatus
	default:
		panic("not a route")
	}
}
