package engines

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/e2e/internal/dataplane"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/proxy"
)

// dataPlane runs in the process of the test.
type dataPlane struct {
	*server
	proxy   *proxy.Proxy
	metrics *prometheus.Registry
}

func (s *server) address() string { return strings.TrimPrefix(s.url, "http://") }

func serve(t *testing.T, handler http.HandlerFunc) *server {
	s := httptest.NewServer(handler)
	t.Cleanup(s.Close)
	return &server{url: s.URL}
}

// configurationFor returns one route for all requests to a model with these servers.
func configurationFor(t *testing.T, servers ...*server) *ir.Snapshot {
	t.Helper()
	var addresses []string
	for _, s := range servers {
		addresses = append(addresses, s.address())
	}
	return dataplane.Configuration(t, modelName, addresses...)
}

func startDataPlane(t *testing.T, config *ir.Snapshot) *dataPlane {
	t.Helper()
	return startLoggingDataPlane(t, config, nil)
}

func startLoggingDataPlane(t *testing.T, config *ir.Snapshot, log *proxy.AccessLog) *dataPlane {
	t.Helper()
	metrics := prometheus.NewRegistry()
	p, address := dataplane.Start(t, config, proxy.Options{Registry: metrics, AccessLog: log})
	return &dataPlane{server: &server{url: "http://" + address}, proxy: p, metrics: metrics}
}

func (d *dataPlane) apply(t *testing.T, config *ir.Snapshot) {
	t.Helper()
	dataplane.Apply(t, d.proxy, config)
}

// sum adds up all series of a gauge or counter.
func (d *dataPlane) sum(t *testing.T, metric string) (sum int) {
	t.Helper()
	families, err := d.metrics.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, family := range families {
		if family.GetName() == metric {
			for _, series := range family.GetMetric() {
				sum += int(series.GetGauge().GetValue() + series.GetCounter().GetValue())
			}
		}
	}
	return sum
}
