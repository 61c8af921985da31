package crosscheck

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/gateway/tokenpolicycheck"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/words"
)

// prices checks the prices in policies against the backends that the policies cover.
type prices struct {
	rules *memo.Table[objectindex.Ref, *spending.Rules]
	// withoutPrice lists the models that a policy's cost budget does not count, because they have no price.
	withoutPrice *memo.Table[policyOnGateway, []string]
	// matches counts the backends that each entry in spec.prices matches.
	matches *memo.Table[entry, []struct{}]
	// models lists the models covered by each policy that tracks usage. The list is read only to explain a mistake.
	models      *memo.Table[objectindex.Ref, []backend]
	servedNames func(objectindex.Ref) []string
}

type policyOnGateway struct {
	policy  objectindex.Ref
	gateway types.NamespacedName
}

// entry identifies one value of prices[].model in a policy.
type entry struct {
	policy objectindex.Ref
	name   string
}

// billedBackend is a backend that is covered by a policy that tracks usage.
type billedBackend struct {
	policyOnGateway
	backend
	// matched contains the model names in the policy's spec.prices that match the backend.
	matched []string
	// escapesBudget is true if the policy has a cost budget, but neither it nor a higher-level policy has a price for
	// the model.
	escapesBudget bool
}

func newPrices(c *objectindex.Cluster, flows *memo.Table[objectindex.Ref, *[]requestFlow]) *prices {
	p := &prices{}
	p.rules = memo.Each(c.Policies, func(_ objectindex.Ref, o metav1.Object) *spending.Rules {
		if policy, isTokenPolicy := o.(*gangwayv1alpha1.TokenPolicy); isTokenPolicy {
			return policies.Spending(&policy.Spec)
		}
		return nil
	})
	charges := memo.Each(flows, p.chargesOf)
	p.withoutPrice = memo.Group(charges, strings.Compare, func(_ objectindex.Ref, all *[]billedBackend, put func(policyOnGateway, string)) {
		for _, one := range *all {
			if one.escapesBudget {
				put(one.policyOnGateway, one.id)
			}
		}
	})
	p.matches = memo.Count(charges, func(all *[]billedBackend, put func(entry)) {
		for _, one := range *all {
			for _, name := range one.matched {
				put(entry{one.policy, name})
			}
		}
	})
	p.models = memo.Group(charges, compareModels, func(_ objectindex.Ref, all *[]billedBackend, put func(objectindex.Ref, backend)) {
		for _, one := range *all {
			if one.isModel {
				put(one.policy, one.backend)
			}
		}
	})
	p.servedNames = memo.Func(c.Graph, func(object objectindex.Ref) []string { return tokenpolicycheck.ServedNames(modelNamed(c, object)) })
	return p
}

func compareModels(a, b backend) int {
	return cmp.Or(strings.Compare(a.id, b.id), strings.Compare(a.object.Kind, b.object.Kind), strings.Compare(a.object.Name, b.object.Name),
		strings.Compare(a.route, b.route), strings.Compare(a.requested, b.requested))
}

// modelNamed returns the referenced ModelServing, VLLMService or AIService, or nil if there is none.
func modelNamed(c *objectindex.Cluster, object objectindex.Ref) metav1.Object {
	switch object.Kind {
	case objectindex.ModelServing:
		if ms := c.ModelServings.Get(object.NamespacedName); ms != nil {
			return ms
		}
	case objectindex.VLLMService:
		if v := c.VLLMServices.Get(object.NamespacedName); v != nil {
			return v
		}
	case objectindex.AIService:
		return c.Policies.Get(object)
	}
	return nil
}

func (p *prices) chargesOf(_ objectindex.Ref, flows *[]requestFlow) *[]billedBackend {
	var found []billedBackend
	for _, flow := range *flows {
		pricings := make([]spending.Pricing, len(flow.backends))
		for i, b := range flow.backends {
			pricings[i].Model = b.id
		}
		for _, policy := range flow.policies() {
			rules := p.rules.Get(policy)
			if rules == nil {
				continue
			}
			isInMoney := rules.HasBudget((*spending.Limit).IsInMoney)
			for i, b := range flow.backends {
				matched := slices.DeleteFunc(slices.Collect(spending.PriceNames(b.id)), func(name string) bool {
					_, isListed := rules.Prices[name]
					return !isListed
				})
				pricings[i].Pass(rules, false) // The price that a budget uses does not depend on which policy authenticates the client.
				found = append(found, billedBackend{policyOnGateway{policy, flow.gateway}, b, matched, isInMoney && b.isModel && !pricings[i].InBudget.IsListed})
			}
		}
	}
	if len(found) == 0 {
		return nil
	}
	return &found
}

// unpriced returns the problem to report in a policy's UnpricedModels condition for a Gateway, if any.
func (p *prices) unpriced(policy objectindex.Ref, gateway types.NamespacedName) report.Problem {
	const most = 20
	models := slices.Compact(slices.Clone(p.withoutPrice.Get(policyOnGateway{policy, gateway})))
	if len(models) == 0 {
		return report.Problem{}
	}
	list := words.Abridge(models, most)
	return report.Newf(conditions.ReasonNoPrice,
		`These models have no price, so they do not count toward cost budgets: %s. Add them to spec.prices, with input: "0" if they are free`, list)
}

// unmatched returns the problem to report in a policy's UnmatchedPrices condition, if any. A price counts as matched if
// it matches a model on any of the policy's Gateways.
func (p *prices) unmatched(name objectindex.Ref, policy *gangwayv1alpha1.TokenPolicy) report.Problem {
	matches := func(written string) bool { return len(p.matches.Get(entry{name, written})) > 0 }
	models := func() (all []tokenpolicycheck.Model) {
		for _, b := range p.models.Get(name) {
			all = append(all, tokenpolicycheck.Model{ID: b.id, Kind: b.object.Kind, Names: append([]string{b.route, b.requested}, p.servedNames(b.object)...)})
		}
		return all
	}
	return problemOf(conditions.ReasonNoSuchModel, tokenpolicycheck.UnmatchedPrices(&policy.Spec, matches, models))
}

func problemOf(reason string, mistakes []tokenpolicycheck.Mistake) report.Problem {
	if len(mistakes) == 0 {
		return report.Problem{}
	}
	return report.New(reason, tokenpolicycheck.Message(mistakes))
}
