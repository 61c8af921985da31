// Package store keeps the current xDS resources of each Gateway, and passes updates to the Gateway's proxy Pods.
//
// Calls never wait for a proxy Pod. A slow Pod skips intermediate updates and gets only the newest resources.
package store

import (
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/xds"
)

// Update contains a Gateway's new resources and the time at which they were published.
type Update struct {
	*xds.Resources
	Published time.Time
}

// Store keeps each Gateway's current xDS resources and delivers them to subscribers. It is safe for concurrent use.
type Store struct {
	replaced prometheus.Counter

	mu       sync.Mutex
	gateways map[types.NamespacedName]*gateway
}

type gateway struct {
	current       *Update
	subscriptions map[*Subscription]struct{}
}

// Subscription receives the resources of one Gateway.
type Subscription struct {
	store   *Store
	gateway types.NamespacedName
	// updates buffers one Update. Only the Store sends to the channel, while it holds its lock.
	updates chan Update
}

// New returns an empty Store and registers its metrics.
func New(registry prometheus.Registerer) *Store {
	return &Store{
		replaced: promauto.With(registry).NewCounter(prometheus.CounterOpts{
			Name: "gangway_gateway_xds_snapshot_fanout_coalesced_total",
			Help: "Number of snapshots that a proxy Pod skipped because a newer snapshot replaced them.",
		}),
		gateways: map[types.NamespacedName]*gateway{},
	}
}

// Publish passes the resources to the Gateway's subscribers, unless the resources have the same version as the current
// ones.
func (s *Store) Publish(name types.NamespacedName, r *xds.Resources) {
	s.mu.Lock()
	defer s.mu.Unlock()
	g := s.get(name)
	if g.current != nil && g.current.Version == r.Version {
		return
	}
	g.current = &Update{Resources: r, Published: time.Now()}
	for subscription := range g.subscriptions {
		select {
		case <-subscription.updates:
			s.replaced.Inc()
		default:
		}
		subscription.updates <- *g.current
	}
}

// Delete removes the resources of a deleted Gateway. Its proxy Pods keep their configuration until they stop.
func (s *Store) Delete(name types.NamespacedName) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.get(name).current = nil
	s.clean(name)
}

// Subscribe returns a Subscription that immediately delivers the Gateway's current resources, if there are any. The
// caller must close it.
func (s *Store) Subscribe(name types.NamespacedName) *Subscription {
	s.mu.Lock()
	defer s.mu.Unlock()
	g := s.get(name)
	subscription := &Subscription{store: s, gateway: name, updates: make(chan Update, 1)}
	g.subscriptions[subscription] = struct{}{}
	if g.current != nil {
		subscription.updates <- *g.current
	}
	return subscription
}

// Updates returns a channel that delivers the newest resources that the subscriber has not received yet.
func (s *Subscription) Updates() <-chan Update { return s.updates }

// Close cancels the subscription. It does not close the Updates channel.
func (s *Subscription) Close() {
	s.store.mu.Lock()
	defer s.store.mu.Unlock()
	if g := s.store.gateways[s.gateway]; g != nil {
		delete(g.subscriptions, s)
		s.store.clean(s.gateway)
	}
}

func (s *Store) get(name types.NamespacedName) *gateway {
	g := s.gateways[name]
	if g == nil {
		g = &gateway{subscriptions: map[*Subscription]struct{}{}}
		s.gateways[name] = g
	}
	return g
}

func (s *Store) clean(name types.NamespacedName) {
	if g := s.gateways[name]; g.current == nil && len(g.subscriptions) == 0 {
		delete(s.gateways, name)
	}
}
