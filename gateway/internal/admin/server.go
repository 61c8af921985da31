// Package admin implements the control plane's read-only admin API. It reports what Gateways are configured to do, and
// whether their proxy Pods have that configuration.
//
// All replicas give the same responses, because each translates the same objects, and the proxy Pods' state is stored
// in Leases.
package admin

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"golang.org/x/time/rate"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

const (
	// Timeout limits how long the server works on one request.
	Timeout = 50 * time.Second
	// maxClients is the number of client addresses for which the rate limiter keeps state.
	maxClients = 1024
)

// Options configure a Server.
type Options struct {
	Access Access
	// RequestsPerSecond is the rate limit for each client address. It applies per address so that an unauthenticated
	// client cannot lock out other clients. 0 means no limit.
	RequestsPerSecond int
	// Live reads the proxy Pods, their Leases and ModelAutoscalers from the API server. Cached reads the status of
	// Gateways and HTTPRoutes from a cache.
	Live, Cached client.Reader
	// Ready serves /readyz.
	Ready http.Handler
	// Certificate returns the certificate with which the control plane authenticates to proxy Pods. It is nil if they
	// do not use TLS.
	Certificate func(*tls.ClientHelloInfo) (*tls.Certificate, error)
}

// Server is the admin API's HTTP handler.
type Server struct {
	http.Handler
	options Options
	// dataPlanePort is the proxy Pods' admin port.
	dataPlanePort int
	// gateways lazily builds the Gateway views from the latest translation. It is nil before the first translation.
	gateways atomic.Pointer[func() []*gateway]

	mu       sync.Mutex
	limiters *lru.Cache
}

// endpoint describes one path of the admin API.
type endpoint struct {
	// rows returns the items of the endpoint's list. It is nil for the usage endpoints, which return a single object
	// for one Gateway.
	rows func(*Server, *query) ([]row, error)
	// parameters are the query parameters that the endpoint accepts in addition to commonParameters.
	parameters []string
}

var (
	commonParameters = []string{"gateway", "namespace", "limit", "continue"}
	filters          = []string{"name", "problems"}
	endpoints        = map[string]endpoint{
		"/v1/summary":       {(*Server).summary, []string{"problems"}},
		"/v1/snapshot-sync": {(*Server).sync, []string{"problems"}},
		"/v1/listeners":     {(*Server).listeners, filters},
		"/v1/routes":        {(*Server).routes, append([]string{"host"}, filters...)},
		"/v1/policies":      {(*Server).policies, filters},
		"/v1/backends":      {(*Server).backends, append([]string{"load"}, filters...)},
		"/v1/nodes":         {(*Server).nodes, filters},
		"/v1/top":           {(*Server).top, []string{"window", "model"}},
		explainPath:         {(*Server).explain, []string{"url", "explain", "method", "header", "model"}},
		adminapi.UsagePath:  {nil, []string{"from", "to", "by"}},
		adminapi.KeyUsePath: {},
		snapshotPath:        {(*Server).snapshot, []string{"name"}},
	}
)

const (
	explainPath  = "/v1/explain"
	snapshotPath = "/v1/snapshot"
)

// New returns a Server and registers its metrics.
func New(o Options, registry prometheus.Registerer) *Server {
	s := &Server{options: o, dataPlanePort: ir.AdminPort, limiters: lru.New(maxClients)}
	mux := http.NewServeMux()
	mux.HandleFunc("/livez", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	mux.Handle("/readyz", o.Ready)
	mux.Handle("/", promhttp.InstrumentHandlerCounter(promauto.With(registry).NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_gateway_admin_requests_total", Help: "Number of requests to the admin API, by status code.",
	}, []string{"code"}), http.HandlerFunc(s.serve)))
	s.Handler = mux
	return s
}

// Publish sets the translation that the API reports on. It is cheap, because the Gateway views are not built until a
// request arrives.
func (s *Server) Publish(objects *input.Resources, result *translate.Result, published map[types.NamespacedName]*xds.Resources) {
	gateways := sync.OnceValue(func() []*gateway { return newGateways(objects, result, published) })
	s.gateways.Store(&gateways)
}

// failure is an error with the HTTP status to respond with.
type failure struct {
	status  int
	message string
}

func (f *failure) Error() string { return f.message }

func fail(status int, format string, args ...any) error {
	return &failure{status, fmt.Sprintf(format, args...)}
}

func (s *Server) serve(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), Timeout)
	defer cancel()
	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Cache-Control", "no-store")
	body, err := s.handle(r.WithContext(ctx))
	if err != nil {
		f := &failure{status: http.StatusServiceUnavailable}
		errors.As(err, &f)
		switch f.status {
		case http.StatusUnauthorized:
			h.Set("WWW-Authenticate", "Bearer")
		case http.StatusTooManyRequests:
			h.Set("Retry-After", "1")
		case http.StatusMethodNotAllowed:
			h.Set("Allow", "GET, HEAD")
		}
		w.WriteHeader(f.status)
		body = adminapi.Error{Error: err.Error()}
	}
	if encoded, ok := body.(io.ReadCloser); ok {
		defer encoded.Close()
		if _, err := io.Copy(w, encoded); err != nil {
			panic(http.ErrAbortHandler) // Abort the response, so that the client does not mistake a partial body for a complete one.
		}
		return
	}
	_ = json.NewEncoder(w).Encode(body) // Encoding fails only if the client has disconnected.
}

func (s *Server) handle(r *http.Request) (any, error) {
	if !s.allow(r.RemoteAddr) {
		return nil, fail(http.StatusTooManyRequests, "the limit is %d requests per second; wait, or raise admin.requestsPerSecond", s.options.RequestsPerSecond)
	}
	values, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return nil, fail(http.StatusBadRequest, "the query is not valid: %s; percent-encode its values", err)
	}
	path := r.URL.Path
	if path == "/v1/routes" && values.Has("explain") {
		path = explainPath
	}
	e, exists := endpoints[path]
	if !exists {
		return nil, fail(http.StatusNotFound, "there is no path %q; use one of %s", path, strings.Join(slices.Sorted(maps.Keys(endpoints)), ", "))
	}
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		return nil, fail(http.StatusMethodNotAllowed, "the method is %s; use GET", r.Method)
	}
	permission, owner := path, ""
	if path == adminapi.UsagePath || path == adminapi.KeyUsePath {
		permission, owner = adminapi.UsagePath, s.accountOf(values.Get("gateway"))
	}
	if err := s.options.Access.check(r, permission, owner); err != nil {
		return nil, err
	}
	gateways := s.gateways.Load()
	if gateways == nil {
		return nil, errors.New("this replica has not read all objects yet; /readyz lists what is missing")
	}
	q, err := newQuery(r, values, slices.Concat(commonParameters, e.parameters), (*gateways)())
	if err != nil {
		return nil, err
	}
	switch path {
	case adminapi.UsagePath:
		return s.usage(q)
	case adminapi.KeyUsePath:
		return s.keyUse(q)
	}
	rows, err := e.rows(s, q)
	if err != nil {
		return nil, err
	}
	return q.page(rows)
}

func (s *Server) allow(address string) bool {
	limit := s.options.RequestsPerSecond
	if limit == 0 {
		return true
	}
	host, _, _ := net.SplitHostPort(address)
	s.mu.Lock()
	defer s.mu.Unlock()
	limiter, known := s.limiters.Get(host)
	if !known {
		limiter = rate.NewLimiter(rate.Limit(limit), 2*limit)
		s.limiters.Add(host, limiter)
	}
	return limiter.(*rate.Limiter).Allow()
}
