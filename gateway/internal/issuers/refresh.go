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
	// refreshPause is the least time between two fetches that tokens cause. Anybody can send a token with an invented key ID.
	refreshPause = 10 * time.Second
	// pollInterval is how often a replica looks whether the fetch of another has ended.
	pollInterval = 100 * time.Millisecond
)

// refreshResult is the result of a Refresh, which holds until the next fetch is allowed.
type refreshResult struct {
	keyIDs []string
	until  time.Time
}

// Refresh fetches the keys of an issuer for a data plane of a Gateway. All data planes and replicas share one fetch, and the
// pause after it. The leader's regular fetches cause no pause, so they never keep a new key waiting.
func (k *Syncer) Refresh(ctx context.Context, gateway types.NamespacedName, id string) (jwks.Answer, error) {
	w := k.current(id)
	if w == nil || !w.Gateways.Has(gateway) {
		return jwks.Answer{}, fmt.Errorf("the keys %q are not fetched for Gateway %s; see the status of its TokenPolicies", id, gateway)
	}
	// The fetch outlasts the data plane that has asked first.
	shared := k.refreshes.DoChan(id, func() (any, error) { return k.refresh(context.WithoutCancel(ctx), w) })
	select {
	case <-ctx.Done():
		return jwks.Answer{}, ctx.Err()
	case result := <-shared:
		r := result.Val.(refreshResult)
		return jwks.Answer{KeyIDs: r.keyIDs, NextFetch: time.Until(r.until)}, result.Err
	}
}

func (k *Syncer) refresh(ctx context.Context, w *DesiredIssuer) (refreshResult, error) {
	k.mu.Lock()
	latest := k.latest[w.KeySetID]
	k.mu.Unlock()
	if time.Now().Before(latest.until) {
		return latest, nil
	}
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout+refreshPause)
	defer cancel()
	r, err := k.fetchOrAwait(ctx, w)
	if err != nil {
		return refreshResult{}, fmt.Errorf("store the keys of %s: %w", w.URL, err)
	}
	latest = refreshResult{r.keyIDs(), r.askedAt().Add(refreshPause)}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.latest[w.KeySetID] = latest
	return latest, nil
}

// fetchOrAwait returns the record after a fetch that began within the refreshPause. The replica that gets the time of its
// request into the record does the fetch.
func (k *Syncer) fetchOrAwait(ctx context.Context, w *DesiredIssuer) (record, error) {
	for {
		r, err := k.get(ctx, w.Issuer)
		if err != nil {
			return r, err
		}
		// A time far in the future is that of a wrong clock, and must not stop all fetches.
		isRecent := time.Since(r.askedAt()).Abs() < refreshPause
		if isRecent && !r.isBeingFetched() {
			return r, nil
		}
		if !isRecent {
			r.beginFetch(time.Now())
			switch err := k.save(ctx, r); {
			case err == nil:
				return k.fetchForToken(ctx, w)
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

func (k *Syncer) fetchForToken(ctx context.Context, w *DesiredIssuer) (r record, err error) {
	keys, failure := k.fetcher.fetch(ctx, w)
	err = retry.OnError(retry.DefaultRetry, isLostRace, func() error {
		r, err = k.get(ctx, w.Issuer)
		if err != nil {
			return err
		}
		r.setResult(keys, failure)
		r.endFetch()
		return k.save(ctx, r)
	})
	return r, err
}
