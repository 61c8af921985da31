// Package issuers fetches the public keys of OpenID Connect issuers, and keeps them in the API server.
//
// The translator reads the keys from there, and never from the memory of one replica. So all replicas compute the same
// configuration whenever they have fetched, and one that starts while an issuer is down has its last keys.
//
// The leader fetches the keys of each issuer regularly (syncer.go), which is how a removed key ends. Any replica fetches them
// when a data plane meets a key that it does not know (refresh.go), which is how a new key begins.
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

// After a failure, the time doubles from firstRetry to the interval.
const firstRetry = 2 * time.Second

// DesiredIssuer is an issuer whose keys some Gateways need.
type DesiredIssuer struct {
	policies.Issuer
	Guard    egress.Guard
	Proxy    egress.Proxy
	Gateways sets.Set[types.NamespacedName]
}

// Syncer keeps the keys of issuers up to date. It is a Runnable of a manager, for the leader.
type Syncer struct {
	records
	fetcher *fetcher
	// changed tells Start of a new value of SetDesired.
	changed   chan struct{}
	refreshes singleflight.Group

	mu     sync.Mutex
	wanted map[string]*DesiredIssuer
	named  sets.Set[string]
	// latest has the result of the last Refresh of each issuer.
	latest map[string]refreshResult
}

// SetupWithManager adds a Syncer that stores the keys in a namespace.
func SetupWithManager(mgr ctrl.Manager, namespace string) (*Syncer, error) {
	apiServer, _, err := rest.DefaultServerUrlFor(mgr.GetConfig())
	if err != nil {
		return nil, fmt.Errorf("find the URL of the API server: %w", err)
	}
	k := &Syncer{
		records: records{namespace: namespace, reader: mgr.GetAPIReader(), writer: mgr.GetClient()},
		fetcher: &fetcher{apiServer: apiServer, apiClient: mgr.GetHTTPClient(), endpoints: mgr.GetCache()},
		changed: make(chan struct{}, 1), latest: map[string]refreshResult{},
	}
	return k, mgr.Add(k)
}

// SetDesired says which keys are fetched, by ID. The keys of the named issuers are kept even if no Gateway serves their policies, so
// that a Gateway can be recreated while an issuer is down.
func (k *Syncer) SetDesired(wanted map[string]*DesiredIssuer, named sets.Set[string]) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.wanted, k.named = wanted, named
	for id := range k.latest {
		if wanted[id] == nil {
			delete(k.latest, id)
		}
	}
	select {
	case k.changed <- struct{}{}:
	default:
	}
}

func (k *Syncer) current(id string) *DesiredIssuer {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.wanted[id]
}

// issuerPoller fetches the keys of one issuer. Each has a goroutine, so that a slow issuer delays no other.
type issuerPoller struct {
	*DesiredIssuer
	stop context.CancelFunc
}

// isOutdated reports whether the user has changed something that may mend a failure, and so deserves a fetch at once.
func (f issuerPoller) isOutdated(now *DesiredIssuer) bool {
	return now == nil || now.Issuer != f.Issuer || !slices.Equal(now.Guard.Private, f.Guard.Private) || !now.Proxy.Equal(f.Proxy)
}

// Start follows the wanted issuers, and deletes the keys of those that no policy names, until ctx ends.
func (k *Syncer) Start(ctx context.Context) error {
	var running sync.WaitGroup
	defer running.Wait()
	followers := map[string]issuerPoller{}
	var kept sets.Set[string]
	var retry <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-k.changed:
		case <-retry:
		}
		k.mu.Lock()
		wanted, named := k.wanted, k.named
		k.mu.Unlock()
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
				running.Go(func() { k.follow(following, id) })
			}
		}
		if kept != nil && kept.Equal(named) {
			continue
		}
		kept = named
		if err := k.deleteExcept(ctx, named); err != nil && ctx.Err() == nil {
			ctrl.LoggerFrom(ctx).Error(err, "Cannot delete the keys of issuers that no policy names")
			kept, retry = nil, time.After(interval)
		}
	}
}

func (k *Syncer) follow(ctx context.Context, id string) {
	retry := firstRetry
	for w := k.current(id); w != nil; w = k.current(id) {
		delay := interval
		if k.fetchRegularly(ctx, w) {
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

// fetchRegularly reads the record before it asks the issuer, so that it cannot overwrite newer keys from a Refresh.
func (k *Syncer) fetchRegularly(ctx context.Context, w *DesiredIssuer) (succeeded bool) {
	r, err := k.get(ctx, w.Issuer)
	if err == nil {
		keys, failure := k.fetcher.fetch(ctx, w)
		if ctx.Err() != nil {
			return false
		}
		if r.setResult(keys, failure) {
			err = k.save(ctx, r)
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
