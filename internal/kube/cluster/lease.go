package cluster

import (
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
)

// LeaseName is the name of the Lease that the leader of Gangway's controllers holds.
const LeaseName = "gangway"

// ErrLeaseExpired is returned for writes that are attempted after the leader's Lease has expired.
var ErrLeaseExpired = errors.New("this replica's Lease has expired, so another replica may be the leader")

// leaseGuard is a RoundTripper that rejects writes after the leader election Lease has expired. A leader whose process
// or machine was suspended resumes with stale caches, and client-go notices the lost Lease only after the renew
// deadline. By then, a new leader is already active.
type leaseGuard struct {
	next     http.RoundTripper
	clock    clock.PassiveClock
	lease    string
	duration time.Duration
	renewed  *atomic.Int64 // when the last successful renewal was sent, in Unix nanoseconds, or 0 if this replica has never been the leader
}

// GuardLease returns a copy of the configuration whose clients do not write after the Lease for leader election has
// expired.
func GuardLease(cfg *rest.Config, lease string, duration time.Duration) *rest.Config {
	cfg = rest.CopyConfig(cfg)
	renewed := &atomic.Int64{} // All clients of this configuration share the value.
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return &leaseGuard{next: next, clock: clock.RealClock{}, lease: lease, duration: duration, renewed: renewed}
	})
	return cfg
}

// RoundTrip sends the request, or returns ErrLeaseExpired.
func (g *leaseGuard) RoundTrip(req *http.Request) (*http.Response, error) {
	now := g.clock.Now().UnixNano()
	if hasGroup(req, coordinationv1.GroupName) {
		resp, err := g.next.RoundTrip(req)
		if err == nil && req.Method == http.MethodPut && strings.HasSuffix(req.URL.Path, "/leases/"+g.lease) && resp.StatusCode < http.StatusBadRequest {
			g.renewed.Store(now)
		}
		return resp, err
	}
	if renewed := g.renewed.Load(); onlyLeaderSends(req) && renewed != 0 && now-renewed >= int64(g.duration) {
		return nil, ErrLeaseExpired
	}
	return g.next.RoundTrip(req)
}

// WrappedRoundTripper returns the transport that sends the requests. client-go uses it to cancel them.
func (g *leaseGuard) WrappedRoundTripper() http.RoundTripper { return g.next }

// onlyLeaderSends reports whether a request is a write that only the leader makes. It excludes access and token
// reviews, dry runs and caBundle updates, which all replicas send.
func onlyLeaderSends(req *http.Request) bool {
	return req.Method != http.MethodGet && !req.URL.Query().Has("dryRun") &&
		!hasGroup(req, authenticationv1.GroupName) && !hasGroup(req, authorizationv1.GroupName) &&
		!hasGroup(req, admissionregistrationv1.GroupName)
}

// hasGroup reports whether a request is for a resource of an API group.
func hasGroup(req *http.Request, group string) bool {
	return strings.Contains(req.URL.Path, "/apis/"+group+"/")
}
