package status

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/internal/weights"
	"github.com/gangway-serving/gangway/plan/state"
)

func (in *Input) awaitsWeights() bool {
	return in.Weights != nil && in.Weights.Status != metav1.ConditionTrue
}

// weightsProblem returns why the spec's weights are not available, or nil if they are. The WeightsReady condition has
// the exact cause. The other conditions only distinguish a running download from a failed one, which is what deployment
// tools need to know.
func (in *Input) weightsProblem() *podproblem.Problem {
	switch {
	case !in.awaitsWeights():
		return nil
	case !in.WeightsFailed:
		return &podproblem.Problem{Reason: workloadv1alpha1.ReasonWeightsPending, Message: in.Weights.Message, Transient: true}
	default:
		return &podproblem.Problem{Reason: workloadv1alpha1.ReasonWeightsFailed, Message: in.Weights.Message}
	}
}

func (d *diagnoser) lacksWeights(g *Group) *podproblem.Problem {
	if !g.LacksWeights {
		return nil
	}
	return d.weightsProblem()
}

// downloadProgress reports a Pod that is downloading weights, as podproblem.Downloading does, and adds the download's
// progress. It matches only the one Pod whose progress is known.
func (d *diagnoser) downloadProgress(g *Group) *podproblem.Problem {
	return eachPod(func(p *state.Pod) *podproblem.Problem {
		found := podproblem.Downloading(p)
		if found == nil || weights.WithProgress(found.Message, d.Weights) == found.Message {
			return nil
		}
		found.Message = weights.WithProgress(found.Message, d.Weights)
		return found
	})(d, g)
}
