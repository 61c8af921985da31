package oidc

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/jwks"
)

const (
	// maxWait is how long a request waits for an unknown signing key to arrive.
	maxWait = 5 * time.Second
	// minFetchTime is the expected time for the control plane to fetch keys and deliver the new configuration. A
	// request is rejected immediately if less than this time would remain of its wait when the next key refresh begins.
	minFetchTime = 500 * time.Millisecond
	// minRefreshInterval is the minimum time between two key refresh requests for an issuer, even if the control plane
	// suggests a shorter one.
	minRefreshInterval = 250 * time.Millisecond
)

// Shared is the state that all Verifiers in a proxy Pod share: the issuers' current keys, and the cache of verified
// tokens. The zero value has no keys.
type Shared struct {
	// Refresh asks the control plane to fetch an issuer's keys. If it is nil, a token with an unknown key is rejected
	// immediately. It must be set before the first request.
	Refresh func(ctx context.Context, keySetID string) (jwks.Answer, error)

	cache    tokenCache
	versions atomic.Uint64

	mu sync.Mutex
	// keySets holds the key sets of the active configuration, by ID.
	keySets map[string]*keySet
	// changed is closed and replaced when a keySet changes, to wake the requests that wait for a key.
	changed chan struct{}
}

// keySet holds an issuer's signing keys, and the state of the single key refresh that all waiting requests share.
type keySet struct {
	keys         jwks.Set
	isRefreshing bool
	// pending lists the key IDs that the last refresh announced, but that have not yet arrived in a configuration.
	// nextRefresh is the earliest time at which another refresh is worthwhile.
	pending     []string
	nextRefresh time.Time
	refreshes   int
}

// Configure records the keys of the active Verifiers, and wakes the requests that are waiting for a key.
func (s *Shared) Configure(verifiers []*Verifier) {
	s.mu.Lock()
	defer s.mu.Unlock()
	next := map[string]*keySet{}
	for _, v := range verifiers {
		for _, i := range v.issuers {
			if i.KeySetID == "" {
				continue
			}
			set := cmp.Or(s.keySets[i.KeySetID], &keySet{})
			set.keys = i.keys
			// A key that has arrived is no longer pending. Otherwise requests would wait for it again after it is
			// removed.
			set.pending = slices.DeleteFunc(set.pending, func(id string) bool { return slices.Contains(i.keys.IDs(), id) })
			next[i.KeySetID] = set
		}
	}
	s.keySets = next
	s.notifyWaiters()
}

func (s *Shared) notifyWaiters() {
	if s.changed != nil {
		close(s.changed)
	}
	s.changed = make(chan struct{})
}

// awaitKey returns the keys with ID keyID as soon as a configuration contains them, and asks the control plane for a
// refresh if needed. It returns an error at the deadline, or earlier if the key is not expected to arrive.
func (s *Shared) awaitKey(ctx context.Context, keySetID, keyID string, deadline time.Time) (jwks.Set, error) {
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	s.mu.Lock()
	defer s.mu.Unlock()
	set := s.keySets[keySetID]
	if set == nil {
		return nil, errNoKeys
	}
	for refreshesBefore := set.refreshes; ; {
		if keys := set.keys.For(keyID); len(keys) > 0 {
			return keys, nil
		}
		var refreshTimer <-chan time.Time
		isPending := slices.Contains(set.pending, keyID) || keyID == "" && len(set.pending) > 0
		switch pause := time.Until(set.nextRefresh); {
		case ctx.Err() != nil || s.Refresh == nil:
			return nil, set.missingKeyError()
		case isPending || set.isRefreshing:
		case set.refreshes > refreshesBefore || pause > time.Until(deadline)-minFetchTime:
			return nil, set.missingKeyError()
		case pause > 0:
			refreshTimer = time.After(pause)
		default:
			set.isRefreshing = true
			go s.refreshKeys(keySetID, set)
		}
		changed := s.changed
		s.mu.Unlock()
		select {
		case <-changed:
		case <-refreshTimer:
		case <-ctx.Done():
		}
		s.mu.Lock()
	}
}

func (s *Shared) refreshKeys(keySetID string, set *keySet) {
	ctx, cancel := context.WithTimeout(context.Background(), maxWait)
	defer cancel()
	response, _ := s.Refresh(ctx, keySetID) // Ignore the error. A control plane that is down delivers no keys, and the ADS client reports the outage.
	s.mu.Lock()
	defer s.mu.Unlock()
	set.isRefreshing, set.nextRefresh = false, time.Now().Add(max(response.NextFetch, minRefreshInterval))
	set.pending = slices.DeleteFunc(response.KeyIDs, func(id string) bool { return slices.Contains(set.keys.IDs(), id) })
	set.refreshes++
	s.notifyWaiters()
}

func (set *keySet) missingKeyError() error {
	if len(set.keys) == 0 {
		return errNoKeys
	}
	return errUnknownKey
}
