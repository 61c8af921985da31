package proxy

import (
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/proxy/internal/queue"
)

var (
	queueSlots = prometheus.NewDesc("gangway_proxy_queue_slots",
		"Number of requests that the data plane may send to the servers of a backend with a queue at once.", []string{"model"}, nil)
	queueUsedSlots = prometheus.NewDesc("gangway_proxy_queue_used_slots", "Number of those slots that requests hold.", []string{"model"}, nil)
)

// queueCollector implements prometheus.Collector.
type queueCollector struct{ queues *queue.Queues }

func (queueCollector) Describe(out chan<- *prometheus.Desc) {
	out <- queueSlots
	out <- queueUsedSlots
}

func (c queueCollector) Collect(out chan<- prometheus.Metric) {
	byModel := map[string]queue.Usage{}
	for cluster, u := range c.queues.Usage() {
		sum := byModel[modelOf(cluster)]
		byModel[modelOf(cluster)] = queue.Usage{Slots: sum.Slots + u.Slots, Used: sum.Used + u.Used}
	}
	for model, u := range byModel {
		out <- prometheus.MustNewConstMetric(queueSlots, prometheus.GaugeValue, float64(u.Slots), model)
		out <- prometheus.MustNewConstMetric(queueUsedSlots, prometheus.GaugeValue, float64(u.Used), model)
	}
}

// observeWait records the time in the queue, however it has ended.
func (e *exchange) observeWait(priority int, waited time.Duration) {
	e.record.QueueDuration += float64(waited.Microseconds()) / 1e6
	if i := e.inference; i != nil {
		e.server.metrics.models.queueWait.WithLabelValues(i.series.model, i.series.route, strconv.Itoa(priority)).Observe(waited.Seconds())
	}
}
