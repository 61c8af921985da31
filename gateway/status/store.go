package status

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/storefailure"
)

// The translation knows whether a TokenPolicy uses a store of rate limits, but only data planes know whether that store
// works. This file adds what their Leases say to the status of the policy.

// addStoreFailures changes the entries of a TokenPolicy for the Gateways whose store fails. If a data plane of such a
// Gateway is disconnected, it returns the time after which that data plane's report no longer counts.
func (w *Writer) addStoreFailures(ctx context.Context, namespace string, entries []gatewayv1.RouteParentStatus) (recheck time.Duration, _ error) {
	for i, entry := range entries {
		if !usesStore(entry.Conditions) {
			continue
		}
		reports, stale, err := w.reports(ctx, ancestorName(entry.ParentRef, namespace))
		if err != nil {
			return 0, err
		}
		failing := slices.IndexFunc(reports, hasStoreFailure)
		if failing < 0 {
			continue
		}
		entries[i].Conditions = withStoreFailure(entry.Conditions, reports[failing])
		if stale > 0 && (recheck == 0 || stale < recheck) {
			recheck = stale
		}
	}
	return recheck, nil
}

// usesStore reports whether the translated conditions of a policy promise shared limits.
func usesStore(translated []metav1.Condition) bool {
	accepted := meta.FindStatusCondition(translated, string(gatewayv1.PolicyConditionAccepted))
	return accepted != nil && strings.Contains(accepted.Message, conditions.SharedLimitsNote)
}

func hasStoreFailure(r *discovery.Report) bool { return r != nil && r.Load.StoreFailure != "" }

// withStoreFailure returns a copy of the conditions that takes the promise back, and says why.
func withStoreFailure(translated []metav1.Condition, r *discovery.Report) []metav1.Condition {
	result := slices.Clone(translated)
	accepted := meta.FindStatusCondition(result, string(gatewayv1.PolicyConditionAccepted))
	accepted.Message = strings.Replace(accepted.Message, conditions.SharedLimitsNote,
		"Limits hold for each data plane, because the rateLimitStore fails; see the condition "+conditions.StoreUnavailable+".", 1)
	reason := storefailure.Known(r.Load.StoreFailure)
	return append(result, metav1.Condition{
		Type: conditions.StoreUnavailable, Status: metav1.ConditionTrue, Reason: string(reason), ObservedGeneration: accepted.ObservedGeneration,
		Message: fmt.Sprintf("The data plane %s cannot use the Gateway's rateLimitStore: %s. The log of that Pod has the error.",
			path.Base(r.Node), storefailure.Explain(reason)),
	})
}

// policiesOfLease returns the TokenPolicies of a data plane's Gateway if the Lease has a failure of the store. An update
// calls it with the old and the new Lease, so the end of a failure starts a pass too.
func (w *Writer) policiesOfLease(ctx context.Context, lease client.Object) (requests []reconcile.Request) {
	w.mu.Lock()
	result := w.result
	w.mu.Unlock()
	if result == nil || !hasStoreFailure(w.loads.Read(lease.(*coordinationv1.Lease))) {
		return nil
	}
	gateway := gatewayOf(ctx, lease)[0].NamespacedName
	for policy, ancestors := range result.Policies {
		isGateway := func(a gatewayv1.PolicyAncestorStatus) bool {
			return ancestorName(a.AncestorRef, policy.Namespace) == gateway
		}
		if policy.Kind == gangwayv1alpha1.TokenPolicyKind && slices.ContainsFunc(ancestors, isGateway) {
			requests = append(requests, reconcile.Request{NamespacedName: policy.NamespacedName})
		}
	}
	return requests
}

func ancestorName(ref gatewayv1.ParentReference, policyNamespace string) types.NamespacedName {
	return types.NamespacedName{Namespace: string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(policyNamespace))), Name: string(ref.Name)}
}
