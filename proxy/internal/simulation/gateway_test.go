package simulation

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
	"github.com/gangway-serving/gangway/proxy"
	"github.com/gangway-serving/gangway/proxy/internal/random"
	"github.com/gangway-serving/gangway/proxy/internal/testhooks"
)

const (
	controlPlaneAddress = "192.0.2.100:18000"
	// leaseDelay is how long a load report takes to reach all control plane replicas through a Lease on a busy API
	// server.
	leaseDelay = 200 * time.Millisecond
)

func planeName(plane int) string { return fmt.Sprint("gateway/plane-", plane) }

func planeAddress(plane int) string { return fmt.Sprintf("192.0.2.%d:80", 101+plane) }

// controlPlane responds to the proxy Pods' load reports with the real control plane's logic. Only its Leases are
// simulated.
type controlPlane struct {
	models []*model

	mu     sync.Mutex
	leases []demand.Plane
}

func startControlPlane(t *testing.T, n *network, models []*model) *controlPlane {
	c := &controlPlane{models: models}
	for plane := range planes {
		c.addLease(planeName(plane))
	}
	server, l := grpc.NewServer(), n.listen(controlPlaneAddress)
	exchange.Register(server, c.serve)
	peerrelay.Register(server, new(relayHub).serve)
	go func() { _ = server.Serve(l) }()
	t.Cleanup(server.Stop)
	return c
}

func (c *controlPlane) serve(_ context.Context, stream exchange.Stream) error {
	for {
		var message exchange.Message
		if err := stream.Receive(&message); err != nil {
			return err
		}
		if err := message.Validate(); err != nil {
			return err
		}
		time.AfterFunc(leaseDelay, func() { c.store(&message) })
		if err := stream.Send(c.advise(&message)); err != nil {
			return err
		}
	}
}

func (c *controlPlane) store(message *exchange.Message) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if i := c.indexOf(message.Node); i >= 0 {
		c.leases[i].Report = message.Report
	}
}

func (c *controlPlane) indexOf(node string) int {
	return slices.IndexFunc(c.leases, func(p demand.Plane) bool { return p.Name == node })
}

func (c *controlPlane) addLease(node string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.leases = append(c.leases, demand.Plane{Name: node, Report: demand.Report{}, CanReport: true})
}

func (c *controlPlane) removeLease(node string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	i := c.indexOf(node)
	c.leases = slices.Delete(c.leases, i, i+1)
}

func (c *controlPlane) advise(message *exchange.Message) demand.Advice {
	c.mu.Lock()
	defer c.mu.Unlock()
	advice := demand.Advice{}
	for _, m := range c.models {
		var a demand.BackendAdvice
		if !m.NoQueue {
			a = demand.Advise(c.leases, message.Node, m.backendName())
		}
		a.SetMeasured(c.leases, m.backendName())
		advice[m.backendName()] = a
	}
	return advice
}

func (c *controlPlane) total(m *model) demand.Total {
	c.mu.Lock()
	defer c.mu.Unlock()
	return demand.Sum(c.leases, m.backendName())
}

type dataPlane struct {
	*proxy.Proxy
	slotMetrics
	proxyPod
}

// startDataPlane starts a real proxy that reports its load to the simulated control plane. pod is the number of the
// proxy Pod.
func (w *world) startDataPlane(t *testing.T, pod int) dataPlane {
	n, s := &w.network, w.scenario
	metrics := slotMetrics{prometheus.NewRegistry()}
	options := proxy.Options{
		Listen:           func(string) (net.Listener, error) { return n.listen(planeAddress(pod)), nil },
		Registry:         metrics,
		BodyBufferBudget: s.BodyBudget,
		MaxConnections:   s.MaxConnections,
	}
	if s.KeepsUsage {
		options.Registry = metrics.Registry // Scenarios with KeepsUsage need all metrics. That is affordable, because they do not gather the metrics in each step.
		options.AccessLog = proxy.NewAccessLog(&w.log)
		t.Cleanup(options.AccessLog.Close)
	}
	if s.FollowsEjections {
		options.Log = w.followEjections(pod % planes)
	}
	options.TestHooks = testhooks.Settings{
		LacksRules: s.WithoutRules,
		Seed:       random.Seed(w.order.positionOf(planeName(pod))),
		BeforePick: func(r *http.Request, slotsAt uint64) {
			w.order.pass(w.order.positionOf(r.Header.Get(numberHeader), r.ContentLength, slotsAt))
		},
	}
	if s.HasAuditLog {
		w.enableAuditLog(t, &options, pod)
	}
	p := proxy.New(options)
	closeProxy := sync.OnceFunc(p.Close)
	t.Cleanup(closeProxy)
	if err := p.Apply(resources(w.configuration())); err != nil {
		t.Fatal(err)
	}
	connect := func() (*grpc.ClientConn, error) {
		return grpc.NewClient("passthrough:///"+controlPlaneAddress, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithContextDialer(n.dial))
	}
	connection := must(connect())
	t.Cleanup(func() { _ = connection.Close() })
	connected, disconnect := context.WithCancel(t.Context())
	go p.ReportLoad(connected, connection, planeName(pod))
	if s.SharesPrompts {
		go p.SharePrompts(connected, connect, planeName(pod))
	}
	hasStopped := new(atomic.Bool)
	stop := func() {
		closeProxy()
		w.audit.noteStop(pod)
		hasStopped.Store(true)
		disconnect()
		w.controlPlane.removeLease(planeName(pod))
	}
	return dataPlane{p, metrics, proxyPod{pod, stop, hasStopped}}
}

const usedSlotsMetric = "gangway_proxy_queue_used_slots"

// slotMetrics is a registry that ignores all collectors except the one for used slots. Gathering all metrics after each
// step would take up most of a run's time.
type slotMetrics struct{ *prometheus.Registry }

func (m slotMetrics) MustRegister(collectors ...prometheus.Collector) {
	for _, c := range collectors {
		descriptions := make(chan *prometheus.Desc)
		go func() {
			c.Describe(descriptions)
			close(descriptions)
		}()
		for d := range descriptions {
			if strings.Contains(d.String(), `"`+usedSlotsMetric+`"`) {
				m.Registry.MustRegister(c)
			}
		}
	}
}

// usedSlots returns how many slots the proxy Pod counts as used, by team.
func (m slotMetrics) usedSlots() map[string]int {
	used := map[string]int{}
	for _, family := range must(m.Gather()) {
		if family.GetName() != usedSlotsMetric {
			continue
		}
		for _, series := range family.GetMetric() {
			team, _, _ := strings.Cut(series.GetLabel()[0].GetValue(), "/")
			used[team] = int(series.GetGauge().GetValue())
		}
	}
	return used
}
