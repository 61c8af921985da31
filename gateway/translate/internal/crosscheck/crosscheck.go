// Package crosscheck is the step of the translator that compares each TokenPolicy with the models behind it and the policies above
// it, from which it takes clients and prices. The step changes only the status:
//
//   - request_flows.go: which policies the requests of each rule pass, and which backends they reach.
//   - prices.go: the models that a budget does not count, and the prices that match no model.
//   - clients.go: the names that are no clients, and the keys that a policy above refuses.
//   - scopes.go: the clients that have limits only for each of their users.
//   - caches.go: the routes and backends on which clients share a prefix cache in spite of cacheIsolation.
//
// The rules that admission shares are in package tokenpolicycheck.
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

// New adds the step. It returns the status of each policy, with what the step has found.
func New(c *objectindex.Cluster, attachments *attachment.Attachments, all *targets.Policies) *memo.Table[objectindex.Ref, *[]gatewayv1.PolicyAncestorStatus] {
	passages := newRequestFlows(c, attachments, all)
	prices, clients := newPrices(c, passages), newClients(c, passages)
	caches := newCaches(c, attachments, passages)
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
			// A policy that does not apply has no models and no clients, and its status says why.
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

// tokenPolicy returns nil for a policy of another kind, or one that is gone.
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

// addUnresolved puts a problem into the condition ResolvedRefs, after the problem that it may have.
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
