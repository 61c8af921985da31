// Package aliaspolicycheck is the translation step that reports models that share an alias but have different access
// policies. The step affects only the status. The comparison rules are in package aliaspolicydiff, because the
// admission webhooks also use them.
package aliaspolicycheck

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/aliaspolicydiff"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// alias is an additional model name that several models can share, together with the scope in which the name applies.
type alias struct {
	scope aliaspolicydiff.AliasScope
	name  string
}

// step indexes the models by alias, and the TokenPolicies by the object that they target, whether as a whole or by
// section.
type step struct {
	models   *memo.Table[alias, []*aliaspolicydiff.Model]
	policies *memo.Table[policies.Level, []metav1.Object]
}

// New adds the alias policy check to the translator. The returned table contains the problem to report for each route
// that gets the GuardsDiffer condition.
func New(c *objectindex.Cluster, attachments *attachment.Attachments) *memo.Table[objectindex.Ref, *report.Problem] {
	models := memo.Each(attachments.Routes, func(name objectindex.Ref, a *attachment.Attachment) *aliaspolicydiff.Model {
		if !a.Route.IsOfModel || !a.Route.Choice.HasWeight || len(a.Bindings) == 0 {
			return nil
		}
		return aliaspolicydiff.Read(c.Routes.Get(name).(*gatewayv1.HTTPRoute))
	})
	var s step
	s.models = memo.Group(models, aliaspolicydiff.CompareAge, func(_ objectindex.Ref, m *aliaspolicydiff.Model, put func(alias, *aliaspolicydiff.Model)) {
		for _, name := range m.Aliases {
			put(alias{m.Scope, name}, m)
		}
	})
	s.policies = memo.Group(c.Policies, policies.CompareAge, func(name objectindex.Ref, p metav1.Object, put func(policies.Level, metav1.Object)) {
		if name.Kind == gangwayv1alpha1.TokenPolicyKind {
			for _, t := range policies.TargetsOf(p) {
				put(t.In(name.Namespace).Whole(), p)
			}
		}
	})
	return memo.Each(models, s.problemOf)
}

func (s step) problemOf(_ objectindex.Ref, m *aliaspolicydiff.Model) *report.Problem {
	var problems []report.Problem
	for _, other := range s.peersOf(m) {
		for _, d := range aliaspolicydiff.Compare(m, other, s.policiesOn(m.Gateway(), m.Route, other.Route)) {
			problems = append(problems, report.New(conditions.ReasonSharedAlias, d.Message))
		}
	}
	if len(problems) == 0 {
		return nil
	}
	return new(report.Join(problems))
}

// peersOf returns the other models that share at least one alias with m, without duplicates.
func (s step) peersOf(m *aliaspolicydiff.Model) (peers []*aliaspolicydiff.Model) {
	isSeen := map[policies.Level]bool{m.Route: true}
	for _, name := range m.Aliases {
		for _, other := range s.models.Get(alias{m.Scope, name}) {
			if !isSeen[other.Route] {
				isSeen[other.Route] = true
				peers = append(peers, other)
			}
		}
	}
	return peers
}

// policiesOn returns the TokenPolicies that target any of the objects, oldest first and without duplicates.
func (s step) policiesOn(objects ...policies.Level) (all []gangwayv1alpha1.TokenPolicy) {
	var named []metav1.Object
	for _, object := range objects {
		named = append(named, s.policies.Get(object)...)
	}
	slices.SortFunc(named, policies.CompareAge)
	named = slices.CompactFunc(named, func(a, b metav1.Object) bool { return objectindex.NameOf(a) == objectindex.NameOf(b) })
	for _, p := range named {
		all = append(all, *p.(*gangwayv1alpha1.TokenPolicy))
	}
	return all
}
