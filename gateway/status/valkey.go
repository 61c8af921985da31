package status

import (
	"cmp"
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
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

// The translation knows whether a TokenPolicy uses Valkey (the rateLimitStore), but only the proxy Pods know whether
// Valkey works. This file adds what their Leases report to the policy's status.

// addValkeyFailures updates a TokenPolicy's status entries for the Gateways whose Valkey is failing or can lose usage
// data. If a proxy Pod of such a Gateway is disconnected, it returns the time until that Pod's report expires.
func (w *Writer) addValkeyFailures(ctx context.Context, namespace string, entries []gatewayv1.RouteParentStatus) (recheck time.Duration, _ error) {
	for i, entry := range entries {
		if !hasAcceptedNote(entry.Conditions, conditions.SharedLimitsNote) && !hasAcceptedNote(entry.Conditions, conditions.StoredUsageNote) {
			continue
		}
		reports, stale, err := w.reports(ctx, ancestorName(entry.ParentRef, namespace))
		if err != nil {
			return 0, err
		}
		reports = slices.DeleteFunc(slices.Clone(reports), func(r *discovery.Report) bool { return !hasValkeyProblem(r) })
		if len(reports) == 0 {
			continue
		}
		entries[i].Conditions = withValkeyFailure(withUsageAtRisk(entry.Conditions, reports), reports)
		recheck = sooner(recheck, stale)
	}
	return recheck, nil
}

// hasAcceptedNote reports whether the message of a policy's translated Accepted condition contains the note.
func hasAcceptedNote(translated []metav1.Condition, note string) bool {
	accepted := meta.FindStatusCondition(translated, string(gatewayv1.PolicyConditionAccepted))
	return accepted != nil && strings.Contains(accepted.Message, note)
}

func hasValkeyProblem(r *discovery.Report) bool {
	return r != nil && (r.Load.StoreFailure != "" || r.Load.UsageStore != valkeyerror.Usage{})
}

// withValkeyFailure returns a copy of a policy's conditions that reflects a Valkey failure. It replaces the notes about
// shared limits and stored usage that are no longer true, and adds a StoreUnavailable condition with the cause.
func withValkeyFailure(translated []metav1.Condition, reports []*discovery.Report) []metav1.Condition {
	result := slices.Clone(translated)
	accepted := meta.FindStatusCondition(result, string(gatewayv1.PolicyConditionAccepted))
	var unavailable *metav1.Condition
	takeBack := func(promise, instead string, failureOf func(*discovery.Report) valkeyerror.Reason, explain func(valkeyerror.Reason) string) {
		failing := slices.IndexFunc(reports, func(r *discovery.Report) bool { return failureOf(r) != "" })
		if failing < 0 || !hasAcceptedNote(translated, promise) {
			return
		}
		accepted.Message = strings.Replace(accepted.Message, promise,
			instead+", because the rateLimitStore is failing; see the condition "+conditions.StoreUnavailable+".", 1)
		reason := valkeyerror.Known(failureOf(reports[failing]))
		unavailable = cmp.Or(unavailable, &metav1.Condition{
			Type: conditions.StoreUnavailable, Status: metav1.ConditionTrue, Reason: string(reason), ObservedGeneration: accepted.ObservedGeneration,
			Message: fmt.Sprintf("Proxy Pod %s cannot use the Gateway's rateLimitStore: %s. Check that Pod's log for the error.",
				path.Base(reports[failing].Node), explain(reason)),
		})
	}
	ofLimits := func(r *discovery.Report) valkeyerror.Reason { return r.Load.StoreFailure }
	ofUsage := func(r *discovery.Report) valkeyerror.Reason { return r.Load.UsageStore.Failure }
	takeBack(conditions.SharedLimitsNote, "Limits apply to each proxy Pod separately", ofLimits, valkeyerror.Explain)
	takeBack(conditions.StoredUsageNote, "Usage is buffered in memory, and budgets apply to each proxy Pod separately", ofUsage, valkeyerror.ExplainUsage)
	if unavailable != nil {
		result = append(result, *unavailable)
	}
	return result
}

// withUsageAtRisk adds the UsageAtRisk condition if the policy stores usage in a Valkey whose settings can lose data.
func withUsageAtRisk(translated []metav1.Condition, reports []*discovery.Report) []metav1.Condition {
	var reason string
	var risks []string
	if slices.ContainsFunc(reports, func(r *discovery.Report) bool { return r.Load.UsageStore.Volatile }) {
		reason = conditions.ReasonStoreNotPersistent
		risks = append(risks, "The rateLimitStore has no append-only file, so a restart can lose usage and reset budgets; give it a volume, and set appendonly yes.",
			"If your managed service does not offer that setting, add a replica with automatic failover.")
	}
	if slices.ContainsFunc(reports, func(r *discovery.Report) bool { return r.Load.UsageStore.Evicts }) {
		reason = cmp.Or(reason, conditions.ReasonStoreEvicts)
		risks = append(risks, "The rateLimitStore evicts usage data when its memory is full; set maxmemory-policy noeviction.")
	}
	if reason == "" || !hasAcceptedNote(translated, conditions.StoredUsageNote) {
		return translated
	}
	return append(slices.Clip(translated), metav1.Condition{
		Type: conditions.UsageAtRisk, Status: metav1.ConditionTrue, Reason: reason, Message: strings.Join(risks, " "),
		ObservedGeneration: observedGeneration(translated),
	})
}

// policiesOfLease returns a reconcile request for each TokenPolicy of a proxy Pod's Gateway if the Pod's Lease reports
// a Valkey problem. On an update it is called with both the old and the new Lease, so the end of a problem also
// triggers a reconcile.
func (w *Writer) policiesOfLease(ctx context.Context, lease client.Object) (requests []reconcile.Request) {
	w.mu.Lock()
	result := w.result
	w.mu.Unlock()
	if result == nil || !hasValkeyProblem(w.loads.Read(lease.(*coordinationv1.Lease))) {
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
