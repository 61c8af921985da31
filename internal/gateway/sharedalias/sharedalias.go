// Package sharedalias determines whether the gatewayRefs of two models share an alias, and advises what to change if
// they do not. The planner and the admission webhook both use it, so that a warning agrees with the conflict that is
// reported later.
package sharedalias

import (
	"fmt"
	"slices"
	"strings"
)

// Offer holds the parts of a model's gatewayRef that determine whether it shares an alias. It omits the weight's value,
// so that changing the weight does not cause other models to be replanned.
type Offer struct {
	Namespace, Host string
	Models, Aliases []string
	HasWeight       bool
}

// Shares reports whether two models split the traffic for name. Both must have it as an alias, have a weight, and use
// the same namespace and host. Hosts that merely overlap are not enough, because the narrower host would receive all of
// its requests regardless of the weights.
func (o Offer) Shares(other Offer, name string) bool {
	return o.weighs(name) && other.weighs(name) && o.Namespace == other.Namespace && strings.EqualFold(o.Host, other.Host)
}

func (o Offer) weighs(name string) bool { return o.HasWeight && o.isAlias(name) }

func (o Offer) isAlias(name string) bool { return slices.Contains(o.Aliases, name) }

// Advice tells the user how to make a model share a name with another model that also claims it. It returns "" if they
// already share the name, or if no weight suggests that they are meant to. It does not reveal anything about the spec
// of a model in another namespace.
func (o Offer) Advice(other Offer, name string) string {
	if o.Namespace != other.Namespace {
		if o.weighs(name) {
			return "a weight can split an alias's traffic only within one namespace"
		}
		return ""
	}
	const makeItAnAlias = "to share it, make it an alias %s, set a weight, and use a different name in models"
	isListedByOther := other.isAlias(name) || slices.Contains(other.Models, name)
	switch {
	case !o.HasWeight && !other.HasWeight, !isListedByOther, o.Shares(other, name):
		return ""
	case !o.isAlias(name) && !other.isAlias(name):
		return fmt.Sprintf(makeItAnAlias, "on both models")
	case !o.isAlias(name):
		return fmt.Sprintf(makeItAnAlias, "on this model")
	case !other.isAlias(name):
		return fmt.Sprintf(makeItAnAlias, "on the other model")
	case !o.HasWeight:
		return "to share it, also set gatewayRef.weight on this model"
	case !other.HasWeight:
		return "to share it, also set gatewayRef.weight on the other model"
	}
	return "to share it, give both models the same gatewayRef.host"
}
