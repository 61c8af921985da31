package modelrouting

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"

	"github.com/cespare/xxhash/v2"
)

// Rule is a rule of an HTTPRoute that matches a name.
type Rule interface {
	// Object returns NAMESPACE/NAME of its HTTPRoute.
	Object() string
	SharesName() bool
}

// RulesForName returns the rules that stand behind a name: the first, and if that shares the name, the first rule of each other route
// that shares it. It gets the rules of one namespace that match a request, by their precedence, and reuses their memory.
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

// Readiness says how soon a model can answer. A higher value is sooner.
type Readiness int

const (
	// Down: the model has no server, and a request does not change that.
	Down Readiness = iota
	// FallsBack: the model is down, but has a fallback.
	FallsBack
	// ScaledToZero: a request wakes the model, and waits for it.
	ScaledToZero
	// Serving: the model has a server.
	Serving
)

// WeightedModel is a model's part in an alias.
type WeightedModel struct {
	// Route is NAMESPACE/NAME of the model's HTTPRoute.
	Route     string
	Weight    int32
	Readiness Readiness
}

// Choose returns the indexes of the model that answers a conversation, and of the model that it is due to by the weights. They
// differ while the latter is less ready than another. There must be a share.
//
// This is weighted rendezvous hashing: each model draws a lot from its name and the conversation, and the best lot wins. So all
// data planes agree without any state, and when the weight or the readiness of one model changes, conversations move only to
// or from that model. The lots must stay the same in all releases.
func Choose(conversation uint64, shares []WeightedModel) (answers, due int) {
	var lotOfAnswering, lotOfDue float64
	for i, s := range shares {
		lot := s.draw(conversation)
		if i == 0 || lot > lotOfDue {
			due, lotOfDue = i, lot
		}
		isBetter := cmp.Or(cmp.Compare(s.Readiness, shares[answers].Readiness), cmp.Compare(lot, lotOfAnswering)) > 0
		if i == 0 || isBetter {
			answers, lotOfAnswering = i, lot
		}
	}
	return answers, due
}

// draw returns a lot that is the highest with a probability in proportion to the weight. The lots for the weight 0 are
// negative, so these models come last, and are equal among themselves.
func (s WeightedModel) draw(conversation uint64) float64 {
	var seed [16]byte
	binary.LittleEndian.PutUint64(seed[:], conversation)
	binary.LittleEndian.PutUint64(seed[8:], xxhash.Sum64String(s.Route))
	const bits = 52
	betweenZeroAndOne := (float64(xxhash.Sum64(seed[:])>>(64-bits)) + 0.5) / (1 << bits)
	if s.Weight == 0 {
		return -betweenZeroAndOne
	}
	return float64(s.Weight) / -math.Log(betweenZeroAndOne)
}
