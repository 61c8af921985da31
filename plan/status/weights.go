package status

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/download/weightsfetch"
	"github.com/gangway-serving/gangway/plan/internal/weights"
	"github.com/gangway-serving/gangway/plan/state"
)

func (in *Input) awaitsWeights() bool {
	return in.Weights != nil && in.Weights.Status != metav1.ConditionTrue
}

// weightsProblem returns why the weights of the spec are not there, or nil. WeightsReady has the exact cause. The other
// conditions only tell a download that runs from one that has failed, which is what deployment tools need to know.
func (in *Input) weightsProblem() *problem {
	switch {
	case !in.awaitsWeights():
		return nil
	case !in.WeightsFailed:
		return &problem{reason: workloadv1alpha1.ReasonWeightsPending, message: in.Weights.Message, transient: true}
	default:
		return &problem{reason: workloadv1alpha1.ReasonWeightsFailed, message: in.Weights.Message}
	}
}

func (d *diagnoser) lacksWeights(g *Group) *problem {
	if !g.LacksWeights {
		return nil
	}
	return d.weightsProblem()
}

func downloadFailed(p *state.Pod) *problem {
	failure := weights.PodFailure(p.Pod)
	if failure == "" {
		return nil
	}
	return &problem{reason: workloadv1alpha1.ReasonWeightsFailed, message: failure}
}

func downloading(p *state.Pod) *problem {
	if !weightsfetch.IsRunning(p.Pod) {
		return nil
	}
	return &problem{reason: workloadv1alpha1.ReasonWeightsPending, message: weights.PodDownloads(p.Pod), transient: true}
}

// downloadProgress is downloading for the one Pod whose progress is known.
func (d *diagnoser) downloadProgress(g *Group) *problem {
	return eachPod(func(p *state.Pod) *problem {
		found := downloading(p)
		if found == nil || weights.WithProgress(found.message, d.Weights) == found.message {
			return nil
		}
		found.message = weights.WithProgress(found.message, d.Weights)
		return found
	})(d, g)
}
