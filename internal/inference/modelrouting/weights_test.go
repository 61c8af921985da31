package modelrouting

import (
	"fmt"
	"math"
	"testing"
)

const conversations = 20_000

func serving(weights ...int32) (shares []WeightedModel) {
	for i, weight := range weights {
		shares = append(shares, WeightedModel{Route: fmt.Sprint("ai/model-", i), Weight: weight, Readiness: Serving})
	}
	return shares
}

func TestSharesAreThoseOfTheWeights(t *testing.T) {
	for _, tc := range []struct {
		shares []WeightedModel
		want   []float64
	}{
		{serving(90, 10), []float64{0.9, 0.1}},
		{serving(1, 2, 5), []float64{0.125, 0.25, 0.625}},
		{serving(0, 1), []float64{0, 1}},
		{serving(0, 0), []float64{0.5, 0.5}},
	} {
		got := make([]float64, len(tc.want))
		for conversation := range uint64(conversations) {
			answers, _ := Choose(conversation, tc.shares)
			got[answers]++
		}
		for i, share := range tc.want {
			if deviation := math.Sqrt(conversations * share * (1 - share)); math.Abs(got[i]-conversations*share) > 4*deviation {
				t.Errorf("%v: got %v", tc.shares, got)
			}
		}
	}
}

func TestConversationsMoveOnlyToTheModelThatGains(t *testing.T) {
	down := serving(3, 3, 3)
	down[2].Readiness = Down
	for name, tc := range map[string]struct{ before, after []WeightedModel }{
		"a higher weight":    {serving(90, 10), serving(50, 50)},
		"a further model":    {serving(5, 3), serving(5, 3, 2)},
		"a model is back":    {down, serving(3, 3, 3)},
		"one of three grows": {serving(5, 3, 1), serving(5, 3, 9)},
	} {
		for conversation := range uint64(conversations) {
			before, _ := Choose(conversation, tc.before)
			if after, _ := Choose(conversation, tc.after); after != before && after != len(tc.after)-1 {
				t.Fatalf("%s: conversation %d moves from %d to %d", name, conversation, before, after)
			}
		}
	}
}

func TestTheReadierModelAnswersWhateverItsWeight(t *testing.T) {
	for readiness := range Serving {
		shares := serving(100, 0)
		shares[0].Readiness, shares[1].Readiness = readiness, readiness+1
		if answers, due := Choose(1, shares); answers != 1 || due != 0 {
			t.Errorf("%v: model %d answers for model %d", shares, answers, due)
		}
	}
}
