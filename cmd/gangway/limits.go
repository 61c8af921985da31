package main

import (
	"fmt"
	"math"
	"net/http"
	"os"
	"regexp"
	"runtime/debug"
	"strings"
	"sync"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/flowcontrol"
)

// programMemory is the approximate size of the program's code in memory. It counts towards the container's memory
// limit, but not towards Go's.
const programMemory = 48 << 20

// gcPercent is the GOGC value, which lets the heap grow half as much as Go's default. Most of the heap is the informer
// cache, and reconciles produce little garbage.
const gcPercent = 50

// ballast is never accessed, so it uses no physical memory. It lets the heap grow by an extra half of the ballast's
// size between collections. With a small cache, the garbage collector would otherwise run after every few dozen Pod
// creations.
var ballast []byte //nolint:unused // The collector counts it.

// limitMemory tunes the garbage collector, and derives Go's memory limit from the container's limit unless GOMEMLIMIT
// is set. It returns the number of bytes that the process may use, or 0 if there is no limit.
func limitMemory() int64 {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
		ballast = make([]byte, 4<<20)
	}
	// An error means that the container has no memory limit, or that the limit cannot be determined.
	container, err := memlimit.FromCgroup()
	if err != nil || container > math.MaxInt64 {
		container = math.MaxInt64
	}
	limit := int64(container)
	if os.Getenv("GOMEMLIMIT") != "" {
		limit = min(limit, debug.SetMemoryLimit(-1))
	} else if limit < math.MaxInt64 {
		debug.SetMemoryLimit(max(limit/10*9-programMemory, limit/2))
	}
	if limit == math.MaxInt64 {
		return 0
	}
	return limit
}

// limitRequests returns a configuration whose clients all share one rate limit, whereas client-go's own limit applies
// to each kind separately. If qps is not positive, it returns cfg unchanged.
func limitRequests(cfg *rest.Config, qps float32, burst int) *rest.Config {
	if qps <= 0 {
		return cfg
	}
	limit := &requestLimit{tokens: flowcontrol.NewTokenBucketRateLimiter(qps, burst)}
	cfg = rest.CopyConfig(cfg)
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper { return limitedTransport{next, limit} })
	return cfg
}

type requestLimit struct {
	tokens flowcontrol.RateLimiter
	// The events mutex lets only one Event at a time wait for the rate limiter, so that thousands of Events do not
	// delay Pod writes.
	events sync.Mutex
}

// urgentPath matches the API requests that bypass the rate limit: those for the Lease, for the webhook certificate, for
// discovery (which the webhooks wait for), and the probes of package cachefreshness.
var urgentPath = regexp.MustCompile(`/apis/(coordination|admissionregistration)\.k8s\.io/|/api/v1/namespaces/[^/]+/secrets|/api/v1/namespaces$|^/api(/v1)?$|^/apis(/[^/]+){0,2}$`)

func (l *requestLimit) wait(r *http.Request) error {
	// Requests made while handling a webhook call or a metrics scrape are exempt too. They are recognized by the HTTP
	// server in their context.
	if r.Context().Value(http.ServerContextKey) != nil || urgentPath.MatchString(r.URL.Path) || r.URL.Query().Has("watch") {
		return nil
	}
	if strings.Contains(r.URL.Path, "/apis/events.k8s.io/") {
		l.events.Lock()
		defer l.events.Unlock()
	}
	return l.tokens.Wait(r.Context())
}

type limitedTransport struct {
	next  http.RoundTripper
	limit *requestLimit
}

func (t limitedTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := t.limit.wait(r); err != nil {
		if r.Body != nil {
			_ = r.Body.Close()
		}
		return nil, fmt.Errorf("wait for --kube-api-qps: %w", err)
	}
	return t.next.RoundTrip(r)
}

// WrappedRoundTripper returns the underlying transport, so that client-go can cancel requests.
func (t limitedTransport) WrappedRoundTripper() http.RoundTripper { return t.next }
