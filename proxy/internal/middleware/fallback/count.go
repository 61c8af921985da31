package fallback

import (
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

// Count returns the middleware that counts the requests that each backend receives as a fallback. The registry can be
// nil.
func Count(registry prometheus.Registerer) middleware.Middleware {
	return &counter{metric: promauto.With(registry).NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_proxy_fallbacks_total",
		Help: "Number of requests sent to a fallback AIService or model (`NAMESPACE/NAME`) because another backend failed. Each " +
			"series sets either the `aiservice` label or the `model` label.",
	}, []string{"aiservice", "model"})}
}

type counter struct {
	metric *prometheus.CounterVec
	// series holds a counter for each model in the latest configuration. The counters are created with the value 0, so
	// that an alert can detect the first fallback.
	series map[labels]prometheus.Counter
}

type labels struct{ aiService, model string }

func labelsOf(cluster string) labels {
	if xdsname.IsProvider(cluster) {
		return labels{aiService: xdsname.Model(cluster)}
	}
	return labels{model: xdsname.Model(cluster)}
}

// Configure implements middleware.Middleware.
func (c *counter) Configure(config *request.Config) middleware.Func {
	series := map[labels]prometheus.Counter{}
	for name, cluster := range config.Table.Clusters {
		if cluster.Model {
			l := labelsOf(name)
			series[l] = c.metric.WithLabelValues(l.aiService, l.model)
		}
	}
	for l := range c.series {
		if series[l] == nil {
			c.metric.DeleteLabelValues(l.aiService, l.model)
		}
	}
	c.series = series
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		if !t.Cluster.Model {
			return next
		}
		fallbacks, isReserve := series[labelsOf(t.Destination.Cluster)], t.Kind == middleware.Fallback
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			if isReserve || req.Model.IsFallback {
				fallbacks.Inc()
			}
			return next(req, attempt, r)
		}
	}
}
