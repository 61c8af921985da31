// Package sharedalias says whether the gatewayRefs of two models share an alias, and what to change if they do not. The planner
// and admission both ask it, so that a warning and the later conflict agree.
package sharedalias

import (
	"fmt"
	"slices"
	"strings"
)

// Offer is what a gatewayRef says about sharing. It lacks the value of the weight, so that a change of that plans no other model.
type Offer struct {
	Namespace, Host string
	Models, Aliases []string
	HasWeight       bool
}

// Shares reports whether both models serve a name. Hosts that only overlap do not do: the narrower host would get all of its
// requests, whatever the weights are.
func (o Offer) Shares(other Offer, name string) bool {
	return o.weighs(name) && other.weighs(name) && o.Namespace == other.Namespace && strings.EqualFold(o.Host, other.Host)
}

func (o Offer) weighs(name string) bool { return o.HasWeight && o.isAlias(name) }

func (o Offer) isAlias(name string) bool { return slices.Contains(o.Aliases, name) }

// Advice says how a model comes to share a name with a rival. It is empty if they share the name, or if no weight shows that
// they are meant to. It reveals nothing of the spec of a rival in another namespace.
func (o Offer) Advice(rival Offer, name string) string {
	if o.Namespace != rival.Namespace {
		if o.weighs(name) {
			return "a weight can split an alias's traffic only within one namespace"
		}
		return ""
	}
	const makeItAnAlias = "to share it, make it an alias %s, set a weight, and use a different name in models"
	isListedByRival := rival.isAlias(name) || slices.Contains(rival.Models, name)
	switch {
	case !o.HasWeight && !rival.HasWeight, !isListedByRival, o.Shares(rival, name):
		return ""
	case !o.isAlias(name) && !rival.isAlias(name):
		return fmt.Sprintf(makeItAnAlias, "on both models")
	case !o.isAlias(name):
		return fmt.Sprintf(makeItAnAlias, "on this model")
	case !rival.isAlias(name):
		return fmt.Sprintf(makeItAnAlias, "on the other model")
	case !o.HasWeight:
		return "to share it, also set gatewayRef.weight on this model"
	case !rival.HasWeight:
		return "to share it, also set gatewayRef.weight on the other model"
	}
	return "to share it, give both models the same gatewayRef.host"
}

// Carrier takes an Offer from the planner to admission inside of a released type, which embeds it. It has no exported field or
// method, because that type would have to keep them for ever.
type Carrier struct{ offer Offer }

func (c Carrier) carried() Offer { return c.offer }

// Carry returns the Carrier of an Offer.
func Carry(o Offer) Carrier { return Carrier{o} }

// Of returns the Offer in a value that embeds a Carrier.
func Of(value interface{ carried() Offer }) Offer { return value.carried() }
