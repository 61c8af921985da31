package certs

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	certutil "k8s.io/client-go/util/cert"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func fixed(now time.Time) *clocktesting.FakePassiveClock {
	return clocktesting.NewFakePassiveClock(now)
}

func request() reconcile.Request {
	return reconcile.Request{Name: SecretName}
}

// requestInterval leaves CPU time for the rotation.
const requestInterval = 50 * time.Millisecond

// TestRequestsSucceedDuringRotation rotates CAs that are valid for 27 seconds. Meanwhile, requests go
// through the API server, and a client for each replica opens connections with a CA bundle that it updates
// late, like a slow API server.
func TestRequestsSucceedDuringRotation(t *testing.T) {
	namespace := server.Namespace(t, nil)
	// A certificate is not renewed during an overlap, so the last third of its life must be longer than that.
	policy := Policy{CALifetime: 27 * time.Second, LeafLifetime: 21 * time.Second, Overlap: 4 * time.Second, Retention: time.Minute, Backdate: time.Second}
	replicas := []*replica{startReplica(t, namespace, policy), startReplica(t, namespace, policy)}
	installConfigurations(t, namespace, replicas[0].address)
	for _, r := range replicas {
		gangwaytesting.Eventually(t, "ready", func(context.Context) error { return r.isReady() })
	}
	gangwaytesting.Eventually(t, "a request succeeds", replicas[0].admits(namespace))

	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	var (
		mu       sync.Mutex
		cas      = sets.New[string]()
		leaves   = sets.New[string]()
		overlaps int
		requests int
		failures []error
	)
	fail := func(err error) {
		mu.Lock()
		defer mu.Unlock()
		failures = append(failures, err)
	}
	enough := func() bool {
		mu.Lock()
		defer mu.Unlock()
		return len(failures) > 0 || (len(cas) >= 3 && len(leaves) >= 5 && requests >= 100)
	}
	var running sync.WaitGroup
	running.Go(func() { // through the API server
		for pace := time.Tick(requestInterval); ctx.Err() == nil && !enough(); <-pace {
			if err := admit(namespace)(ctx); err != nil && ctx.Err() == nil {
				fail(fmt.Errorf("a request through the API server: %w", err))
			}
			mu.Lock()
			requests++
			mu.Unlock()
		}
	})
	for _, r := range replicas {
		running.Go(func() { slowClient(ctx, r.address, time.Second, enough, fail) })
	}
	for pace := time.Tick(requestInterval); ctx.Err() == nil && !enough(); <-pace {
		secret, err := readSecret(ctx, namespace)
		if err != nil {
			fail(fmt.Errorf("read the Secret: %w", err))
			break
		}
		m := parse(secret.Data)
		mu.Lock()
		cas.Insert(m.cas[0].SerialNumber.String())
		leaves.Insert(m.leaf.Leaf.SerialNumber.String())
		if !m.leafSignedByNewest() {
			overlaps++
		}
		mu.Unlock()
	}
	running.Wait()
	if err := errors.Join(failures...); err != nil {
		t.Errorf("after %d requests, %d CAs and %d certificates: %v", requests, len(cas), len(leaves), err)
	}
	if len(cas) < 3 || overlaps == 0 || requests < 100 {
		t.Errorf("the test is not conclusive: %d CAs, %d reads during an overlap, %d requests", len(cas), overlaps, requests)
	}
	t.Logf("%d requests over %d CAs and %d certificates", requests, len(cas), len(leaves))
}

// slowClient opens connections with a CA bundle that it updates only once per lag.
func slowClient(ctx context.Context, address string, lag time.Duration, enough func() bool, fail func(error)) {
	for ctx.Err() == nil && !enough() {
		validating := &admissionregistrationv1.ValidatingWebhookConfiguration{}
		if err := server.Client.Get(ctx, client.ObjectKey{Name: ValidatingConfiguration}, validating); err != nil {
			if ctx.Err() == nil {
				fail(fmt.Errorf("read the CA bundle: %w", err))
			}
			return
		}
		roots, err := certutil.NewPoolFromBytes(validating.Webhooks[1].ClientConfig.CABundle)
		if err != nil {
			fail(fmt.Errorf("read the CA bundle: %w", err))
			return
		}
		dialer := tls.Dialer{Config: &tls.Config{RootCAs: roots, ServerName: "127.0.0.1", MinVersion: tls.VersionTLS12}}
		for updated, pace := time.Now(), time.Tick(requestInterval); time.Since(updated) < lag && ctx.Err() == nil; <-pace {
			conn, err := dialer.DialContext(ctx, "tcp", address)
			if err != nil {
				if ctx.Err() == nil {
					fail(fmt.Errorf("connect %s after the CA bundle was read: %w", time.Since(updated), err))
				}
				return
			}
			if err := conn.Close(); err != nil {
				fail(fmt.Errorf("close a connection: %w", err))
				return
			}
		}
	}
}
