// Package crosscheck is the translation step that checks each TokenPolicy against the models that it covers, and
// against the higher-level policies from which it inherits clients and prices. The step affects only the status:
//
//   - request_flows.go finds which policies each rule's requests pass through, and which backends they reach.
//   - prices.go finds models that a budget does not count, and prices that match no model.
//   - clients.go finds names that are not known clients, and keys that a higher-level policy rejects.
//   - scopes.go finds clients that have only per-user limits.
//   - caches.go finds routes and backends on which clients share a prefix cache despite cacheIsolation.
//
// The rules that the admission webhooks also use are in package tokenpolicycheck.
package crosscheck

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

// New adds the cross-check step to the translator. The returned table contains each policy's status, extended with the
// step's findings.
func New(c *objectindex.Cluster, attachments *attachment.Attachments, all *targets.Policies) *memo.Table[objectindex.Ref, *[]gatewayv1.PolicyAncestorStatus] {
	flows := newRequestFlows(c, attachments, all)
	prices, clients := newPrices(c, flows), newClients(c, flows)
	caches := newCaches(c, attachments, flows)
	return memo.Each(all.Outcomes, func(name objectindex.Ref, o *targets.Outcome) *[]gatewayv1.PolicyAncestorStatus {
		status := slices.Clone(o.Status)
		p := tokenPolicy(c, name)
		if p == nil {
			return &status
		}
		for i, entry := range status {
			if *entry.AncestorRef.Kind != objectindex.Gateway {
				continue
			}
			gateway := types.NamespacedName{Namespace: string(*entry.AncestorRef.Namespace), Name: string(entry.AncestorRef.Name)}
			list := withCondition(slices.Clone(entry.Conditions), conditions.UnpricedModels, prices.unpriced(name, gateway), p.Generation)
			// A policy that is not accepted has no models or clients to check, and its status already says why.
			if accepted := meta.FindStatusCondition(list, string(gatewayv1.PolicyConditionAccepted)); accepted.Status == metav1.ConditionTrue {
				accepted.Message = withSentence(accepted.Message, clients.note(name, p))
				accepted.Message = withSentence(accepted.Message, unlimitedNote(c, clients.chains.Get(name), p, gateway))
				addUnresolved(list, clients.problem(name, p, gateway))
				list = withCondition(list, conditions.UnmatchedPrices, prices.unmatched(name, p), p.Generation)
				list = withCondition(list, conditions.SharedCaches, caches.shared(name, gateway), p.Generation)
			}
			status[i].Conditions = list
		}
		return &status
	})
}

// tokenPolicy returns the named TokenPolicy. It returns nil if the policy is of another kind or does not exist.
func tokenPolicy(c *objectindex.Cluster, name objectindex.Ref) *gangwayv1alpha1.TokenPolicy {
	p, _ := c.Policies.Get(name).(*gangwayv1alpha1.TokenPolicy)
	return p
}

func withCondition(list []metav1.Condition, conditionType string, problem report.Problem, generation int64) []metav1.Condition {
	if !problem.Found() {
		return list
	}
	return append(list, report.True(conditionType, problem, generation))
}

// addUnresolved reports a problem in the ResolvedRefs condition. If the condition already reports a problem, the new
// message is appended.
func addUnresolved(list []metav1.Condition, problem report.Problem) {
	switch resolved := meta.FindStatusCondition(list, string(gatewayv1.RouteConditionResolvedRefs)); {
	case !problem.Found():
	case resolved.Status == metav1.ConditionTrue:
		*resolved = report.ResolvedRefs(problem, resolved.ObservedGeneration)
	default:
		resolved.Message = withSentence(resolved.Message, problem.Message)
	}
}

func withSentence(message, sentence string) string {
	if sentence == "" {
		return message
	}
	return strings.TrimSuffix(message, ".") + ". " + sentence
}
