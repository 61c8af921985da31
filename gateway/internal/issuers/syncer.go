// Package issuers fetches the public keys of OpenID Connect issuers, and stores them in ConfigMaps.
//
// The translator reads the keys from those ConfigMaps, and never from one replica's memory. All replicas therefore
// compute the same configuration regardless of when they last fetched, and a replica that starts while an issuer is
// down still has that issuer's last keys.
//
// The leader fetches each issuer's keys regularly (syncer.go), which is how a removed key stops being accepted. Any
// replica fetches them when a proxy Pod sees an unknown key (refresh.go), which is how a new key is picked up.
package issuers

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// interval is the time between the leader's fetches. Tests shorten it.
var interval = time.Minute

// firstRetry is the delay after a failed fetch. It doubles with each further failure, up to interval.
const firstRetry = 2 * time.Second

// DesiredIssuer is an issuer whose keys some Gateways need.
type DesiredIssuer struct {
	policies.Issuer
	Guard    egress.Guard
	Proxy    egress.Proxy
	Gateways sets.Set[types.NamespacedName]
}

// Syncer keeps the issuers' keys up to date. It is a Runnable that the manager starts only on the leader.
type Syncer struct {
	records
	fetcher *fetcher
	// changed notifies Start that SetDesired has been called.
	changed   chan struct{}
	refreshes singleflight.Group

	mu     sync.Mutex
	wanted map[string]*DesiredIssuer
	named  sets.Set[string]
	// latest contains the result of the last Refresh for each key set ID.
	latest map[string]refreshResult
}

// SetupWithManager adds a Syncer to the manager. The Syncer stores the keys in ConfigMaps in the given namespace.
func SetupWithManager(mgr ctrl.Manager, namespace string) (*Syncer, error) {
	apiServer, _, err := rest.DefaultServerUrlFor(mgr.GetConfig())
	if err != nil {
		return nil, fmt.Errorf("find the URL of the API server: %w", err)
	}
	k := &Syncer{
		namespace: namespace, reader: mgr.GetAPIReader(), writer: mgr.GetClient(),
		fetcher: &fetcher{apiServer: apiServer, apiClient: mgr.GetHTTPClient(), endpoints: mgr.GetCache()},
		changed: make(chan struct{}, 1), latest: map[string]refreshResult{},
	}
	return k, mgr.Add(k)
}

// SetDesired sets the issuers whose keys are fetched, indexed by key set ID. The named argument contains the IDs of all
// issuers that policies refer to. The stored keys of these issuers are kept even if no Gateway serves those policies,
// so that a Gateway can be recreated while an issuer is down.
func (s *Syncer) SetDesired(wanted map[string]*DesiredIssuer, named sets.Set[string]) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.wanted, s.named = wanted, named
	for id := range s.latest {
		if wanted[id] == nil {
			delete(s.latest, id)
		}
	}
	select {
	case s.changed <- struct{}{}:
	default:
	}
}

func (s *Syncer) current(id string) *DesiredIssuer {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.wanted[id]
}

// issuerPoller is the handle of the goroutine that regularly fetches one issuer's keys. Each issuer has its own
// goroutine, so that a slow issuer does not delay the others.
type issuerPoller struct {
	*DesiredIssuer
	stop context.CancelFunc
}

// isOutdated reports whether the issuer is no longer wanted, or its settings have changed. A change may fix a failure,
// so it justifies an immediate fetch.
func (p issuerPoller) isOutdated(now *DesiredIssuer) bool {
	return now == nil || now.Issuer != p.Issuer || !slices.Equal(now.Guard.Private, p.Guard.Private) || !now.Proxy.Equal(p.Proxy)
}

// Start polls the desired issuers, and deletes the keys of issuers that no policy names, until ctx ends.
func (s *Syncer) Start(ctx context.Context) error {
	var running sync.WaitGroup
	defer running.Wait()
	followers := map[string]issuerPoller{}
	var kept sets.Set[string]
	var retry <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-s.changed:
		case <-retry:
		}
		s.mu.Lock()
		wanted, named := s.wanted, s.named
		s.mu.Unlock()
		for id, f := range followers {
			if f.isOutdated(wanted[id]) {
				f.stop()
				delete(followers, id)
			}
		}
		for id, w := range wanted {
			if _, runs := followers[id]; !runs {
				following, stop := context.WithCancel(ctx)
				followers[id] = issuerPoller{w, stop}
				running.Go(func() { s.follow(following, id) })
			}
		}
		if kept != nil && kept.Equal(named) {
			continue
		}
		kept = named
		if err := s.deleteExcept(ctx, named); err != nil && ctx.Err() == nil {
			ctrl.LoggerFrom(ctx).Error(err, "Cannot delete the keys of issuers that no policy names")
			kept, retry = nil, time.After(interval)
		}
	}
}

func (s *Syncer) follow(ctx context.Context, id string) {
	retry := firstRetry
	for w := s.current(id); w != nil; w = s.current(id) {
		delay := interval
		if s.fetchRegularly(ctx, w) {
			retry = firstRetry
		} else {
			delay, retry = min(retry, interval), min(2*retry, interval)
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(delay):
		}
	}
}

// fetchRegularly does one of the leader's regular fetches. It reads the record before it contacts the issuer, so that
// it cannot overwrite newer keys from a Refresh.
func (s *Syncer) fetchRegularly(ctx context.Context, w *DesiredIssuer) (succeeded bool) {
	r, err := s.get(ctx, w.Issuer)
	if err == nil {
		keys, failure := s.fetcher.fetch(ctx, w)
		if ctx.Err() != nil {
			return false
		}
		if r.setResult(keys, failure) {
			err = s.save(ctx, r)
			if failure != nil {
				ctrl.LoggerFrom(ctx).Info("Cannot fetch the keys of an issuer", "issuer", w.URL, "reason", failure.Error())
			}
		}
		succeeded = err == nil && failure == nil
	}
	if err != nil && !isLostRace(err) && ctx.Err() == nil {
		ctrl.LoggerFrom(ctx).Error(err, "Cannot store the keys of an issuer", "issuer", w.URL)
	}
	return succeeded
}

func isLostRace(err error) bool { return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) }
