package modelrouting

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"

	"github.com/cespare/xxhash/v2"
)

// Rule is an HTTPRoute rule that matches a model name.
type Rule interface {
	// Object returns the NAMESPACE/NAME of the rule's HTTPRoute.
	Object() string
	SharesName() bool
}

// RulesForName returns the rules that serve a model name. The result starts with the first matching rule. If that rule
// shares the name as an alias, the result also includes the first sharing rule of each other route.
//
// The argument must hold the rules of one namespace that match a request, in order of precedence. The result reuses the
// argument's memory.
func RulesForName[R Rule](matching []R) []R {
	found := matching[:0]
	for _, rule := range matching {
		isOfKnownRoute := slices.ContainsFunc(found, func(known R) bool { return known.Object() == rule.Object() })
		if len(found) == 0 || found[0].SharesName() && rule.SharesName() && !isOfKnownRoute {
			found = append(found, rule)
		}
	}
	return found
}

// Readiness ranks how soon a model can serve a request. A higher value means sooner.
type Readiness int

const (
	// Down means that the model has no server, and a request would not start one.
	Down Readiness = iota
	// FallsBack means that the model is down but has a fallback model.
	FallsBack
	// ScaledToZero means that a request activates the model and waits for its cold start.
	ScaledToZero
	// Serving means that the model has a server.
	Serving
)

// WeightedModel is a member of a shared alias, with its traffic weight and readiness.
type WeightedModel struct {
	// Route is the NAMESPACE/NAME of the model's HTTPRoute.
	Route     string
	Weight    int32
	Readiness Readiness
}

// Choose picks the alias member for a conversation. It returns the index of the model that serves the conversation, and
// the index of the model that the weights alone would pick. They differ while the latter is less ready than another
// model. members must not be empty.
//
// This is weighted rendezvous hashing: each model gets a score from its name and the conversation, and the highest
// score wins. All proxy Pods therefore agree without any state, and when one model's weight or readiness changes,
// conversations move only to or from that model. The scores must stay the same in all releases.
func Choose(conversation uint64, members []WeightedModel) (chosen, preferred int) {
	var chosenScore, preferredScore float64
	for i, s := range members {
		score := s.score(conversation)
		if i == 0 || score > preferredScore {
			preferred, preferredScore = i, score
		}
		isBetter := cmp.Or(cmp.Compare(s.Readiness, members[chosen].Readiness), cmp.Compare(score, chosenScore)) > 0
		if i == 0 || isBetter {
			chosen, chosenScore = i, score
		}
	}
	return chosen, preferred
}

// score returns the model's rendezvous hash score for a conversation. The probability of having the highest score is
// proportional to the weight. Models with weight 0 get negative scores, so they rank last and have equal chances among
// themselves.
func (m WeightedModel) score(conversation uint64) float64 {
	var seed [16]byte
	binary.LittleEndian.PutUint64(seed[:], conversation)
	binary.LittleEndian.PutUint64(seed[8:], xxhash.Sum64String(m.Route))
	const bits = 52
	betweenZeroAndOne := (float64(xxhash.Sum64(seed[:])>>(64-bits)) + 0.5) / (1 << bits)
	if m.Weight == 0 {
		return -betweenZeroAndOne
	}
	return float64(m.Weight) / -math.Log(betweenZeroAndOne)
}
