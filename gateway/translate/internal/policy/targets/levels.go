package targets

import (
	"cmp"
	"iter"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// OnRule is the combined effect of all policies on the requests of one rule on one listener.
type OnRule struct {
	// Filters are in the order in which a request passes through them.
	Filters []ir.FilterRef
	// Failure is the first policy that makes the rule fail closed, or nil.
	Failure *Failure
}

// Failure identifies a policy that cannot be enforced, so that all affected requests get status 503.
type Failure struct {
	Policy  objectindex.Ref
	Problem string
}

// ForRule returns the combined effect of the policies on a route's rule. The rule argument is the rule's name, or "".
// Policies conflict only on the same target, and the decide method has already resolved those conflicts. The remaining
// policies of all levels apply, starting with the widest level, so that a route cannot loosen its Gateway's policies. A
// policy that targets several of the levels applies once.
func (p *Policies) ForRule(l *listeners.AttachPoint, route objectindex.Ref, rule string) (result OnRule) {
	if !l.IsHTTP() {
		return OnRule{} // These policies process HTTP requests. Forwarded connections get only the policies of their backends.
	}
	knowsClient := false
	for e := range p.effectsOn(l.Gateway, levelsOf(l, route, rule)) {
		knowsClient = knowsClient || e.authenticates
		if e.isPrivate && !knowsClient {
			e.failure = describeNoAuthentication(l)
		}
		if e.failure != "" && result.Failure == nil {
			result.Failure = &Failure{e.policy, e.failure}
		}
		for _, f := range e.filters {
			if !slices.Contains(result.Filters, f) {
				result.Filters = append(result.Filters, f)
			}
		}
	}
	return result
}

// levelsOf returns the policy targets that a rule's requests pass through, from the widest (the Gateway) to the
// narrowest.
func levelsOf(l *listeners.AttachPoint, route objectindex.Ref, rule string) []target {
	levels := policies.Levels(l.Gateway, target{l.Parent, l.Name}.level(), target{route, rule}.level())
	all := make([]target, len(levels))
	for i, level := range levels {
		all[i] = target{objectindex.NewRef(level.Kind, level.Namespace, level.Name), level.Section}
	}
	return all
}

func (t target) level() policies.Level {
	return policies.NewLevel(t.Kind, t.Namespace, t.Name, t.section)
}

// forBackend returns the effects of the policies on a backend. Unlike the policies on a rule, they do not accumulate:
// only the most specific policy of each kind applies, even if it is invalid.
func (p *Policies) forBackend(gateway types.NamespacedName, b *backends.Backend) (applying []effect) {
	levels := []target{
		{b.Object(), b.PortName},
		{Ref: b.Object()},
		{Ref: cmp.Or(b.Owner, b.Object())}, // The model that owns the backend, if the backend is one of a model's Services.
	}
	for e := range p.effectsOn(gateway, levels) {
		if !slices.ContainsFunc(applying, func(other effect) bool { return other.policy.Kind == e.policy.Kind }) {
			applying = append(applying, e)
		}
	}
	return applying
}

// effectsOn yields the effects on each of the levels in order. Within a level, the oldest policy comes first.
func (p *Policies) effectsOn(gateway types.NamespacedName, levels []target) iter.Seq[effect] {
	return func(yield func(effect) bool) {
		var onObject []effect
		for i, level := range levels {
			if i == 0 || level.Ref != levels[i-1].Ref {
				onObject = p.effects.Get(objectOnGateway{gateway, level.Ref})
			}
			for _, e := range onObject {
				if e.on == level && !yield(e) {
					return
				}
			}
		}
	}
}

// ApplyToBackend applies a backend's policies to its configuration, and returns the result. The plain argument is the
// configuration without any policies.
func (p *Policies) ApplyToBackend(gateway types.NamespacedName, b *backends.Backend, plain policy.Backend) policy.Backend {
	result := plain
	for _, e := range p.forBackend(gateway, b) {
		if len(e.filters) > 0 {
			result.Filter = e.filters[0].ID()
		}
		if e.onBackend != nil {
			result = e.onBackend.Apply(result)
		}
	}
	return result
}
