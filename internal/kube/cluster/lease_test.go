package cluster

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	utilnet "k8s.io/apimachinery/pkg/util/net"
	clocktesting "k8s.io/utils/clock/testing"
)

// client-go requires it to cancel requests.
var _ utilnet.RoundTripperWrapper = &leaseGuard{}

func TestWritesAreRejectedAfterTheLeaseHasExpired(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("conflict") {
			w.WriteHeader(http.StatusConflict)
		}
	}))
	defer server.Close()
	now := clocktesting.NewFakePassiveClock(time.Now())
	guard := &leaseGuard{next: http.DefaultTransport, clock: now, lease: "gangway", duration: 15 * time.Second, renewed: &atomic.Int64{}}
	const (
		lease = "/apis/coordination.k8s.io/v1/namespaces/gangway-system/leases/gangway"
		pod   = "/api/v1/namespaces/default/pods/a"
	)
	check := func(when, method, path string, want error) {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), method, server.URL+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		resp, err := guard.RoundTrip(req)
		if !errors.Is(err, want) {
			t.Errorf("%s: %s %s: %v, want %v", when, method, path, err, want)
		}
		if err == nil {
			resp.Body.Close() //nolint:errcheck // It is empty.
		}
	}
	check("never the leader", http.MethodDelete, pod, nil)
	check("renewal", http.MethodPut, lease, nil)
	now.SetTime(now.Now().Add(14 * time.Second))
	check("before the expiry", http.MethodDelete, pod, nil)

	now.SetTime(now.Now().Add(time.Second))
	check("expired", http.MethodDelete, pod, ErrLeaseExpired)
	check("expired", http.MethodGet, pod, nil)
	check("expired", http.MethodPut, "/api/v1/namespaces/default/pods/leases-0-prefill-0-0", ErrLeaseExpired)
	check("expired", http.MethodPut, "/api/v1/namespaces/default/services/tokenreviews", ErrLeaseExpired)
	check("expired", http.MethodDelete, pod, ErrLeaseExpired)
	check("expired", http.MethodPost, pod+"?dryRun=All", nil)
	check("expired", http.MethodPost, "/apis/authentication.k8s.io/v1/tokenreviews", nil)
	check("expired", http.MethodPatch, "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/gangway-validating", nil)
	check("another replica holds the Lease", http.MethodGet, lease, nil)
	check("another replica holds the Lease", http.MethodPut, lease+"?conflict", nil)
	check("the renewal failed", http.MethodPut, pod, ErrLeaseExpired)
	check("renewal", http.MethodPut, lease, nil)
	check("renewed", http.MethodPut, pod, nil)

	now.SetTime(now.Now().Add(15 * time.Second))
	check("another Lease", http.MethodPut, lease+"-other", nil)
	check("another Lease", http.MethodPut, pod, ErrLeaseExpired)
}
