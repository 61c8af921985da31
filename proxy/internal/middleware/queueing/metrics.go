package queueing

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

var (
	slots = prometheus.NewDesc("gangway_proxy_queue_slots",
		"Number of concurrent requests that the proxy Pod can send to a backend that has a queue.", []string{"model"}, nil)
	usedSlots = prometheus.NewDesc("gangway_proxy_queue_used_slots", "Number of queue slots in use.", []string{"model"}, nil)
)

// collector is the Prometheus collector for each model's total and used queue slots.
type collector struct{ queues *queue.Queues }

func (collector) Describe(out chan<- *prometheus.Desc) {
	out <- slots
	out <- usedSlots
}

func (c collector) Collect(out chan<- prometheus.Metric) {
	byModel := map[string]queue.Usage{}
	for cluster, u := range c.queues.Usage() {
		model := xdsname.Model(cluster)
		sum := byModel[model]
		byModel[model] = queue.Usage{Slots: sum.Slots + u.Slots, Used: sum.Used + u.Used}
	}
	for model, u := range byModel {
		out <- prometheus.MustNewConstMetric(slots, prometheus.GaugeValue, float64(u.Slots), model)
		out <- prometheus.MustNewConstMetric(usedSlots, prometheus.GaugeValue, float64(u.Used), model)
	}
}

// observeWait records a request's time in the queue in the access log and the metrics, regardless of how the wait
// ended.
func observeWait(req *request.Request, priority int, waited time.Duration) {
	req.Log.QueueDuration += float64(waited.Microseconds()) / 1e6
	if req.Usage != nil {
		req.Usage.Series.ObserveQueueWait(priority, waited)
	}
}
