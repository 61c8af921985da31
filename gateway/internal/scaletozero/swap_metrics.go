package scaletozero

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"k8s.io/apimachinery/pkg/util/sets"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/gangway-serving/gangway/gateway/internal/swapping"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// These are the model swapping metrics, which only the leader exports. The model label contains a whole
// modelinfo.ID.Key, because Prometheus would rename a separate label called namespace.
var (
	factory, byModel = promauto.With(ctrlmetrics.Registry), []string{"model"}

	pausedModels = factory.NewGaugeVec(prometheus.GaugeOpts{
		Name: "gangway_gateway_model_paused",
		Help: "Equals 1 while a running model's new requests are buffered so that it can be swapped out, and 0 otherwise.",
	}, byModel)
	waitingModels = factory.NewGaugeVec(prometheus.GaugeOpts{
		Name: "gangway_gateway_model_waiting_for_gpus",
		Help: "Equals 1 while a model is scaled to zero and waits to be swapped in, and 0 otherwise.",
	}, byModel)
	swapBackoff = factory.NewGaugeVec(prometheus.GaugeOpts{
		Name: "gangway_gateway_model_swap_backoff_seconds",
		Help: "Length of a model's latest backoff, which is 300 after one failed swap and doubles with each consecutive failure. " +
			"The value is 0 once the model has served, or has been edited or restarted.",
	}, byModel)
	swapFailures = factory.NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_gateway_model_swap_failures_total",
		Help: "Number of swaps in which a model failed to start or did not get the GPUs that were freed for it.",
	}, byModel)
	swaps = factory.NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_gateway_model_swaps_total",
		Help: "Number of times that a model with `yieldSeconds` yielded its GPUs (`direction=out`) or scaled up from zero (`direction=in`).",
	}, []string{"model", "direction"})

	swapVectors = []*prometheus.MetricVec{pausedModels.MetricVec, waitingModels.MetricVec, swapBackoff.MetricVec, swapFailures.MetricVec, swaps.MetricVec}
)

const directionIn, directionOut = "in", "out"

// swapMetrics tracks which models have metric series, so that the series of removed models can be deleted.
type swapMetrics struct{ reported sets.Set[string] }

// report sets the gauges from the stored swap states, so that a new leader reports the same values as the previous one. It
// deletes the series of all other models.
func (s *swapMetrics) report(stored []swapping.Model) {
	current := make(sets.Set[string], len(stored))
	for i := range stored {
		key, swap := stored[i].Key(), &stored[i].Swap
		current.Insert(key)
		pausedModels.WithLabelValues(key).Set(oneIf(swap.Phase == swapstate.Asked))
		waitingModels.WithLabelValues(key).Set(oneIf(swap.Phase == swapstate.Waiting && swap.Cause != swapping.KueueEvaluates || swap.Phase == swapstate.Next))
		swapBackoff.WithLabelValues(key).Set(swap.Failure.Pause.Seconds())
		if !s.reported.Has(key) { // The counters start at 0, so that increase() includes their first increment.
			swapFailures.WithLabelValues(key)
			swaps.WithLabelValues(key, directionIn)
			swaps.WithLabelValues(key, directionOut)
		}
	}
	for key := range s.reported.Difference(current) {
		for _, vec := range swapVectors {
			vec.DeletePartialMatch(prometheus.Labels{"model": key})
		}
	}
	s.reported = current
}

// countSwap updates the swap counters. Call it only after the decision has been stored, because a pass is repeated after a conflict.
func countSwap(before *swapping.Model, d *Decision) {
	switch after := d.Swap.Phase; {
	case after == swapstate.Yielded && before.Swap.Phase != swapstate.Yielded:
		swaps.WithLabelValues(d.Model, directionOut).Inc()
	case after == swapstate.Activated && before.IsAtZero, (after == swapstate.Activated || after == swapstate.None) && !before.Swap.Submitted.IsZero():
		swaps.WithLabelValues(d.Model, directionIn).Inc()
	}
	if d.Swap.Failure.Until.After(before.Swap.Failure.Until) {
		swapFailures.WithLabelValues(d.Model).Inc()
	}
}

func oneIf(condition bool) float64 {
	if condition {
		return 1
	}
	return 0
}
