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

// programMemory is about what the code of the program takes. It counts for the container, but not for Go's limit.
const programMemory = 48 << 20

// gcPercent lets the heap grow by half of Go's default. Most of it is the cache, and passes leave little garbage.
const gcPercent = 50

// ballast is never touched, so it takes no memory. It lets the heap grow by half of its size more: with a small cache, the
// collector would otherwise run after each few dozen Pods that are created.
var ballast []byte //nolint:unused // The collector counts it.

// limitMemory sets Go's memory limit from that of the container, unless GOMEMLIMIT does. It returns the bytes that the
// process may use; 0 for no limit.
func limitMemory() int64 {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
		ballast = make([]byte, 4<<20)
	}
	// An error means that there is no limit, or that it cannot be known.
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

// limitRequests returns a configuration whose clients share one limit. That of client-go applies to each kind.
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
	// events lets one Event at a time wait, so that thousands of them do not delay the Pods.
	events sync.Mutex
}

// urgentPath matches the Lease, the certificate of the webhooks, discovery, which the webhooks wait for, and the probes
// of package cachefreshness.
var urgentPath = regexp.MustCompile(`/apis/(coordination|admissionregistration)\.k8s\.io/|/api/v1/namespaces/[^/]+/secrets|/api/v1/namespaces$|^/api(/v1)?$|^/apis(/[^/]+){0,2}$`)

func (l *requestLimit) wait(r *http.Request) error {
	// Requests on behalf of a webhook call or a scrape have the context of that server.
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

// WrappedRoundTripper lets client-go cancel requests.
func (t limitedTransport) WrappedRoundTripper() http.RoundTripper { return t.next }
