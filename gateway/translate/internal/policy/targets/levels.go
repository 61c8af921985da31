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

// OnRule is what the policies do to the requests of one rule on one listener.
type OnRule struct {
	// Filters are in the order in which a request passes them.
	Filters []ir.FilterRef
	// Failure is the first policy that closes the rule, or nil.
	Failure *Failure
}

// Failure is a policy that cannot be enforced, so that all requests get status 503.
type Failure struct {
	Policy  objectindex.Ref
	Problem string
}

// ForRule returns the policies of a rule of a route, which has a name or "". Policies conflict only on the same target, which
// decide has settled. Those that are left apply on all levels, the widest first, so that a route cannot loosen those of its
// Gateway. One that names several of the levels applies once.
func (p *Policies) ForRule(l *listeners.AttachPoint, route objectindex.Ref, rule string) (result OnRule) {
	if !l.IsHTTP() {
		return OnRule{} // These policies handle requests. Connections get only those of their backends.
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

// levelsOf returns the targets that the requests of a rule pass, the widest first.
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

// forBackend returns the policies of a backend. Unlike those of a rule, they do not add up: the levels have the narrowest first,
// and of each kind only the first policy applies, even if it is invalid.
func (p *Policies) forBackend(gateway types.NamespacedName, b *backends.Backend) (applying []effect) {
	levels := []target{
		{b.Object(), b.PortName},
		{Ref: b.Object()},
		{Ref: cmp.Or(b.Owner, b.Object())}, // The model, if the backend is one of its Services.
	}
	for e := range p.effectsOn(gateway, levels) {
		if !slices.ContainsFunc(applying, func(other effect) bool { return other.policy.Kind == e.policy.Kind }) {
			applying = append(applying, e)
		}
	}
	return applying
}

// effectsOn returns the effects on each level in turn, those of the oldest policy first.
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

// ApplyToBackend returns what the policies of a backend make of it.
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
