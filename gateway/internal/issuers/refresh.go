package issuers

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"

	"github.com/gangway-serving/gangway/internal/wire/jwks"
)

const (
	// refreshPause is the minimum time between two fetches that are triggered by tokens. The limit is needed because
	// anyone can send a token with a made-up key ID.
	refreshPause = 10 * time.Second
	// pollInterval is how often a replica checks whether another replica's fetch has finished.
	pollInterval = 100 * time.Millisecond
)

// refreshResult is the result of a Refresh. It is reused until the next fetch is allowed.
type refreshResult struct {
	keyIDs []string
	until  time.Time
}

// Refresh fetches an issuer's keys on behalf of one of a Gateway's proxy Pods. All proxy Pods and control plane
// replicas share a single fetch, and the pause after it. The leader's regular fetches do not start a pause, so they
// never delay a new key.
func (s *Syncer) Refresh(ctx context.Context, gateway types.NamespacedName, id string) (jwks.Answer, error) {
	w := s.current(id)
	if w == nil || !w.Gateways.Has(gateway) {
		return jwks.Answer{}, fmt.Errorf("the keys %q are not fetched for Gateway %s; see the status of its TokenPolicies", id, gateway)
	}
	// The shared fetch continues even if the proxy Pod that asked first cancels its request.
	shared := s.refreshes.DoChan(id, func() (any, error) { return s.refresh(context.WithoutCancel(ctx), w) })
	select {
	case <-ctx.Done():
		return jwks.Answer{}, ctx.Err()
	case result := <-shared:
		r := result.Val.(refreshResult)
		return jwks.Answer{KeyIDs: r.keyIDs, NextFetch: time.Until(r.until)}, result.Err
	}
}

func (s *Syncer) refresh(ctx context.Context, w *DesiredIssuer) (refreshResult, error) {
	s.mu.Lock()
	latest := s.latest[w.KeySetID]
	s.mu.Unlock()
	if time.Now().Before(latest.until) {
		return latest, nil
	}
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout+refreshPause)
	defer cancel()
	r, err := s.fetchOrAwait(ctx, w)
	if err != nil {
		return refreshResult{}, fmt.Errorf("store the keys of %s: %w", w.URL, err)
	}
	latest = refreshResult{r.keyIDs(), r.askedAt().Add(refreshPause)}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.latest[w.KeySetID] = latest
	return latest, nil
}

// fetchOrAwait fetches an issuer's keys, or waits for another replica to fetch them. It returns the issuer's record as
// it is after a fetch that began within the last refreshPause. The replica that succeeds in writing its request time to
// the record does the fetch.
func (s *Syncer) fetchOrAwait(ctx context.Context, w *DesiredIssuer) (record, error) {
	for {
		r, err := s.get(ctx, w.Issuer)
		if err != nil {
			return r, err
		}
		// A time far in the future comes from a wrong clock, and must not block all fetches.
		isRecent := time.Since(r.askedAt()).Abs() < refreshPause
		if isRecent && !r.isBeingFetched() {
			return r, nil
		}
		if !isRecent {
			r.beginFetch(time.Now())
			switch err := s.save(ctx, r); {
			case err == nil:
				return s.fetchForToken(ctx, w)
			case !isLostRace(err):
				return r, err
			}
		}
		select {
		case <-ctx.Done():
			return r, ctx.Err()
		case <-time.After(pollInterval):
		}
	}
}

func (s *Syncer) fetchForToken(ctx context.Context, w *DesiredIssuer) (r record, err error) {
	keys, failure := s.fetcher.fetch(ctx, w)
	err = retry.OnError(retry.DefaultRetry, isLostRace, func() error {
		r, err = s.get(ctx, w.Issuer)
		if err != nil {
			return err
		}
		r.setResult(keys, failure)
		r.endFetch()
		return s.save(ctx, r)
	})
	return r, err
}
