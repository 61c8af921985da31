package autoscalingtest

import (
	"math"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/autoscale"
)

const (
	targetRequests = 24
	// scaleDownDelay is in seconds. It is the default of the ModelAutoscaler and of the HPA.
	scaleDownDelay = 300
)

// rule is called once a second, and returns the replicas. The model keeps them between 1 and its maximum. exact has the
// number of open and waiting requests in each second so far, without the delay and the smoothing of reports.
//
// Every rule keeps the first replicas for one delay. A shape begins without open requests, which must not cost it any.
type rule func(o autoscale.Observation, exact []int) int

func modelAutoscaler(target int) rule {
	policy := autoscale.Policy{Min: 1, Max: math.MaxInt32, Target: target, Delay: scaleDownDelay * time.Second}
	memory := autoscale.Fresh()
	return func(o autoscale.Observation, _ []int) int {
		var d autoscale.Decision
		d, memory = autoscale.Decide(policy, memory, o)
		return d.Replicas
	}
}

func fixed(o autoscale.Observation, _ []int) int { return o.Replicas }

// hpa is a HorizontalPodAutoscaler with the default behavior, and an external metric with an averageValue. The metric is the
// mean over some seconds.
func hpa(seconds int) rule {
	const period, tolerance = 15, 0.1
	var recommendations []int
	return func(o autoscale.Observation, exact []int) int {
		if recommendations == nil {
			recommendations = []int{o.Replicas}
		}
		if len(exact)%period != 0 {
			return o.Replicas
		}
		wanted := o.Replicas
		if need := replicasForMean(exact, seconds); math.Abs(need/float64(o.Replicas)-1) > tolerance {
			wanted = int(math.Ceil(need))
		}
		recommendations = append(recommendations, wanted)
		if wanted > o.Replicas {
			return min(wanted, max(2*o.Replicas, o.Replicas+4))
		}
		return min(o.Replicas, slices.Max(last(recommendations, scaleDownDelay/period)))
	}
}

// knative is Knative's Pod Autoscaler with its default windows and rates. It has the scale-down-delay of the others: with its
// default of 0, it would remove replicas that take minutes to return.
func knative() rule {
	const period, stableWindow, panicWindow, panicThreshold, maxScaleDownRate = 2, 60, 6, 2, 2
	var recommendations []int
	var panicEnds, mostInPanic int
	return func(o autoscale.Observation, exact []int) int {
		second, ready := len(exact), max(1, o.Serving)
		if recommendations == nil {
			recommendations = []int{o.Replicas}
		}
		if second%period != 0 {
			return o.Replicas
		}
		wanted := max(int(math.Ceil(replicasForMean(exact, stableWindow))), ready/maxScaleDownRate)
		urgent := int(math.Ceil(replicasForMean(exact, panicWindow)))
		if urgent >= panicThreshold*ready {
			panicEnds = second + stableWindow
		}
		if second <= panicEnds {
			mostInPanic = max(mostInPanic, wanted, urgent)
		} else {
			mostInPanic = 0
		}
		recommendations = append(recommendations, max(wanted, mostInPanic))
		return slices.Max(last(recommendations, scaleDownDelay/period))
	}
}

func replicasForMean(exact []int, seconds int) float64 {
	sum, window := 0, last(exact, seconds)
	for _, n := range window {
		sum += n
	}
	return float64(sum) / float64(len(window)*targetRequests)
}

func last(series []int, n int) []int { return series[max(0, len(series)-n):] }
