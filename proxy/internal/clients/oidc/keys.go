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
	// maxWait is how long a request waits for unknown keys.
	maxWait = 5 * time.Second
	// minFetchTime is what a fetch and the new configuration are expected to take. A request with less time left is refused at once.
	minFetchTime = 500 * time.Millisecond
	// minPause is the least time between two questions about an issuer, whatever the control plane answers.
	minPause = 250 * time.Millisecond
)

// Shared is what the Verifiers of a data plane have in common. The zero value has no keys.
type Shared struct {
	// Refresh asks the control plane to fetch the keys of an issuer. Without it, an unknown key is refused at once. It must be set
	// before the first request.
	Refresh func(ctx context.Context, keySetID string) (jwks.Answer, error)

	memory   memory
	versions atomic.Uint64

	mu sync.Mutex
	// keySets are those of the configuration in force, by ID.
	keySets map[string]*keySet
	// news is closed and replaced when a keySet changes.
	news chan struct{}
}

// keySet has the keys of an issuer, and the state of the one question about them that all requests share.
type keySet struct {
	keys     jwks.Set
	isAsking bool
	// coming are the key IDs of the last answer, and nextQuestion is when another is worth asking.
	coming       []string
	nextQuestion time.Time
	answers      int
}

// Configure passes the keys of the Verifiers in force to the requests that wait for them.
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
			// A key that has arrived is no longer coming, so nobody waits for it once it is removed.
			set.coming = slices.DeleteFunc(set.coming, func(id string) bool { return slices.Contains(i.keys.IDs(), id) })
			next[i.KeySetID] = set
		}
	}
	s.keySets = next
	s.announce()
}

func (s *Shared) announce() {
	if s.news != nil {
		close(s.news)
	}
	s.news = make(chan struct{})
}

// awaitKey returns the keys with an ID as soon as a configuration has them.
func (s *Shared) awaitKey(ctx context.Context, keySetID, keyID string, deadline time.Time) (jwks.Set, error) {
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	s.mu.Lock()
	defer s.mu.Unlock()
	set := s.keySets[keySetID]
	if set == nil {
		return nil, errNoKeys
	}
	for answersBefore := set.answers; ; {
		if keys := set.keys.For(keyID); len(keys) > 0 {
			return keys, nil
		}
		var timeToAsk <-chan time.Time
		isComing := slices.Contains(set.coming, keyID) || keyID == "" && len(set.coming) > 0
		switch pause := time.Until(set.nextQuestion); {
		case ctx.Err() != nil || s.Refresh == nil:
			return nil, set.refusal()
		case isComing || set.isAsking:
		case set.answers > answersBefore || pause > time.Until(deadline)-minFetchTime:
			return nil, set.refusal()
		case pause > 0:
			timeToAsk = time.After(pause)
		default:
			set.isAsking = true
			go s.ask(keySetID, set)
		}
		news := s.news
		s.mu.Unlock()
		select {
		case <-news:
		case <-timeToAsk:
		case <-ctx.Done():
		}
		s.mu.Lock()
	}
}

func (s *Shared) ask(keySetID string, set *keySet) {
	ctx, cancel := context.WithTimeout(context.Background(), maxWait)
	defer cancel()
	answer, _ := s.Refresh(ctx, keySetID) // No key comes from a control plane that is down, which the ADS client reports.
	s.mu.Lock()
	defer s.mu.Unlock()
	set.isAsking, set.nextQuestion = false, time.Now().Add(max(answer.NextFetch, minPause))
	set.coming = slices.DeleteFunc(answer.KeyIDs, func(id string) bool { return slices.Contains(set.keys.IDs(), id) })
	set.answers++
	s.announce()
}

func (set *keySet) refusal() error {
	if len(set.keys) == 0 {
		return errNoKeys
	}
	return errUnknownKey
}
