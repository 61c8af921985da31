package oidc

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/jwks"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// controlPlane takes 100 ms for an answer, and its configuration arrives 100 ms later.
type controlPlane struct {
	*Shared
	hasRotated atomic.Bool
	questions  atomic.Int32
}

func startControlPlane() (*controlPlane, *Verifier) {
	c := &controlPlane{}
	c.Shared = &Shared{Refresh: func(context.Context, string) (jwks.Answer, error) {
		c.questions.Add(1)
		time.Sleep(100 * time.Millisecond)
		answer := jwks.Answer{KeyIDs: []string{key.ID}, NextFetch: 10 * time.Second}
		if c.hasRotated.Load() {
			answer.KeyIDs = append(answer.KeyIDs, otherKey.ID)
			time.AfterFunc(100*time.Millisecond, func() { configure(c.Shared, staffWith(key.Public(), otherKey.Public())) })
		}
		return answer, nil
	}}
	return c, configure(c.Shared, staffWith(key.Public()))
}

// expectAfter verifies a token, and checks the result and how long it took.
func expectAfter(t *testing.T, v *Verifier, token string, want error, wait time.Duration) {
	t.Helper()
	start := time.Now()
	if _, err := verify(v, token); !errors.Is(err, want) || time.Since(start) != wait {
		t.Errorf("got %v after %s, want %v after %s", err, time.Since(start), want, wait)
	}
}

func TestTokensWithANewKeyWaitForOneFetch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, v := startControlPlane()
		c.hasRotated.Store(true)
		token := otherKey.Sign(nil, claims(nil))
		var requests sync.WaitGroup
		for range 50 {
			requests.Go(func() { expectAfter(t, v, token, nil, 200*time.Millisecond) })
		}
		time.Sleep(150 * time.Millisecond)
		expectAfter(t, v, key.Sign(nil, claims(nil)), nil, 0)
		// The answer is there, and the key is not.
		expectAfter(t, v, token, nil, 50*time.Millisecond)
		requests.Wait()

		expectAfter(t, configure(c.Shared, staffWith(key.Public())), token, errUnknownKey, 0)
		if n := c.questions.Load(); n != 1 {
			t.Errorf("the control plane was asked %d times", n)
		}
	})
}

func TestANewKeyWaitsForTheEndOfThePause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, v := startControlPlane()
		token := otherKey.Sign(nil, claims(nil))
		expectAfter(t, v, token, errUnknownKey, 100*time.Millisecond)
		c.hasRotated.Store(true)
		expectAfter(t, v, token, errUnknownKey, 0)
		time.Sleep(7 * time.Second)
		expectAfter(t, v, token, nil, 3200*time.Millisecond)
	})
}

func TestAFloodOfInventedKeys(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, v := startControlPlane()
		var requests sync.WaitGroup
		for i := range 300 {
			requests.Go(func() {
				start := time.Now()
				if _, err := verify(v, otherKey.Sign(object{"kid": fmt.Sprint(i)}, claims(nil))); !errors.Is(err, errUnknownKey) || time.Since(start) > maxWait {
					t.Errorf("got %v after %s", err, time.Since(start))
				}
			})
			time.Sleep(100 * time.Millisecond)
		}
		expectAfter(t, v, key.Sign(nil, claims(nil)), nil, 0)
		requests.Wait()
		if n := c.questions.Load(); n != 4 {
			t.Errorf("the control plane was asked %d times for 30 s of tokens, want 4", n)
		}
	})
}

func TestWithoutAControlPlane(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		v := configure(&Shared{Refresh: func(ctx context.Context, _ string) (jwks.Answer, error) {
			<-ctx.Done()
			return jwks.Answer{}, ctx.Err()
		}}, staffWith(key.Public()))
		expectAfter(t, v, key.Sign(nil, claims(nil)), nil, 0)
		expectAfter(t, v, otherKey.Sign(nil, claims(object{"exp": 1})), errExpired, 0)

		// A request waits once, however many policies look at its token.
		token, request, start := otherKey.Sign(nil, claims(nil)), &Request{}, time.Now()
		for range 3 {
			if _, err := v.Verify(t.Context(), token, tokenpolicy.Hash(token), request); !errors.Is(err, errUnknownKey) || time.Since(start) != maxWait {
				t.Errorf("got %v after %s", err, time.Since(start))
			}
		}
	})
}

func TestARefusedTokenIsCheckedOnceForAllRoutesOfAHost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var questions atomic.Int32
		v := configure(&Shared{Refresh: func(context.Context, string) (jwks.Answer, error) {
			questions.Add(1)
			return jwks.Answer{}, errors.New("connection refused")
		}}, staffWith(key.Public()))
		unknown, forged := otherKey.Sign(nil, claims(nil)), otherKey.Sign(object{"kid": key.ID}, claims(nil))
		unknownHash, forgedHash, request, start := tokenpolicy.Hash(unknown), tokenpolicy.Hash(forged), &Request{}, time.Now()
		// The first run, which does the work, is not counted.
		allocations := testing.AllocsPerRun(100, func() {
			_, ofUnknown := v.Verify(t.Context(), unknown, unknownHash, request)
			_, ofForged := v.Verify(t.Context(), forged, forgedHash, request)
			if !errors.Is(ofUnknown, errUnknownKey) || !errors.Is(ofForged, errSignature) {
				t.Fatalf("got %v and %v", ofUnknown, ofForged)
			}
		})
		if allocations > 10 || questions.Load() != 1 || time.Since(start) != 0 {
			t.Errorf("each further route took %.0f allocations, and all of them %d questions and %s", allocations, questions.Load(), time.Since(start))
		}
	})
}
