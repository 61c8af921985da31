// Package middlewaretest runs a single middleware in a test, without a server. It does not open sockets, so tests can
// use the fake clock of testing/synctest.
package middlewaretest

import (
	"errors"
	"io"
	"net/http"
	"net/netip"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Cluster is the name of a Bed's backend cluster, and ClientAddress is the address that its requests come from.
const (
	Cluster       = "Service/team/model/8000"
	ClientAddress = "192.0.2.1"
)

// Bed is a test bed with one route to one model in the namespace "team". A test can change its fields before it sends a
// request.
type Bed struct {
	Table   *routing.Table
	Route   *routing.Route
	Cluster *routing.Cluster
	Budget  *body.Budget
	// Client holds the client information that the listener and earlier middleware would have set.
	Client request.Client
	// Next replaces the later middleware and the server. By default, it responds with status 200.
	Next middleware.Handler

	t testing.TB
}

// New returns a Bed. The settings are fields of an xDS RouteAction in YAML, such as "timeout: 5s". The test fails if a
// request body still occupies memory when the test ends.
func New(t testing.TB, settings ...string) *Bed {
	t.Helper()
	b := &Bed{
		Route:   compileRoute(t, settings),
		Cluster: &routing.Cluster{Name: Cluster, Model: true},
		Budget:  &body.Budget{Each: 1 << 20, Total: 16 << 20},
		Next:    Respond(http.StatusOK, nil, ""),
		t:       t,
	}
	b.Table = &routing.Table{Clusters: map[string]*routing.Cluster{Cluster: b.Cluster}, Filters: map[string]*routing.Filter{}}
	t.Cleanup(func() {
		if used := b.Budget.Used(); used != 0 {
			t.Errorf("bodies still occupy %d bytes", used)
		}
	})
	return b
}

// AddFilter attaches a policy's filter to the Bed's route.
func (b *Bed) AddFilter(f *routing.Filter) {
	id := f.Name + "/" + f.Policy
	b.Table.Filters[id] = f
	b.Route.Filters = append(b.Route.Filters, routing.FilterRef{ID: id})
}

// AddRules attaches route rules, which define the paths and model names that the route serves.
func (b *Bed) AddRules(rules routerules.Rules) {
	b.Route.Filters = append(b.Route.Filters, routing.FilterRef{ID: routerules.Filter + "/" + rules.Encode(), Optional: true})
}

// Begin returns the request as the first middleware would receive it, and replaces r.Body with a body that middleware
// can share. The request has no Listener, and ends when the test ends.
func (b *Bed) Begin(r *http.Request) *request.Request {
	config := &request.Config{Table: b.Table, Clusters: upstream.Clusters(b.Table, nil, nil)}
	config.Latest = func() *request.Config { return config }

	req := &request.Request{Config: config, Client: b.Client}
	req.Begin(r)
	req.Client.Origin = request.Trust{}.Origin(r, netip.MustParseAddr(ClientAddress), ClientAddress)
	path, isPath := routing.CanonicalPath(req.Log.Path)
	if !isPath {
		b.t.Fatalf("no link gets a request for %q", req.Log.Path)
	}
	req.SetTarget(r.Method, path)
	req.SetRoute(b.Route, r)

	req.Body.Budget = b.Budget
	if r.ContentLength == 0 {
		r.Body = nil
	} else {
		req.Body.Received = body.New(r.Body, r.ContentLength, b.Budget)
		r.Body = req.Body.Received
	}
	b.t.Cleanup(func() {
		req.Body.Release()
		req.End()
	})
	return req
}

// Result records what a middleware did with a request.
type Result struct {
	Request *request.Request
	// Sent has an entry for each time that the middleware forwarded the request.
	Sent []Message
	// Response is the response that the client gets, including the response for an error. It is nil if the client has
	// disconnected.
	Response *http.Response
	// Body is the complete body of Response.
	Body string
	// Err is the error that the middleware returned.
	Err error
}

// Message is a snapshot of a request that a middleware forwarded.
type Message struct {
	Host, URI, Body string
	Header          http.Header
}

// Send passes a request through a middleware, and reads the whole response.
func (b *Bed) Send(l middleware.Func, r *http.Request) Result {
	b.t.Helper()
	req := b.Begin(r)
	result := Result{Request: req}
	record := func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		sent := Message{Host: r.Host, URI: r.URL.RequestURI(), Header: r.Header.Clone()}
		if content := body.Of(r); content != nil {
			sent.Body = b.readAndClose(content.Clone())
		}
		result.Sent = append(result.Sent, sent)
		return b.Next(req, attempt, r)
	}
	chain := middleware.Chain{{Middleware: l, For: middleware.All}}
	result.Response, result.Err = chain.Configure(req.Config, record).Handle(req, r)
	req.Body.Release() // As in the real proxy, the request body is released before the response body is read.
	if result.Err != nil {
		result.Response = req.Fail(result.Err)
	}
	if result.Response != nil {
		req.Respond(result.Response)
		result.Body = b.readAndClose(result.Response.Body)
	}
	return result
}

func (b *Bed) readAndClose(content io.ReadCloser) string {
	b.t.Helper()
	defer content.Close()
	data, err := io.ReadAll(content)
	if err != nil {
		b.t.Fatalf("read a body: %v", err)
	}
	return string(data)
}

// Forwarded returns the request that the middleware forwarded. It fails the test unless the middleware forwarded
// exactly one request and returned no error.
func (r Result) Forwarded(t testing.TB) Message {
	t.Helper()
	if r.Err != nil || len(r.Sent) != 1 {
		t.Fatalf("the request was passed on %d times with the error %v, want once without an error", len(r.Sent), r.Err)
	}
	return r.Sent[0]
}

// WantRefusal fails the test unless the middleware rejected the request with the given status and code, without
// forwarding it.
func (r Result) WantRefusal(t testing.TB, status int, code string) {
	t.Helper()
	refusal, isRefused := errors.AsType[*request.Error](r.Err)
	if !isRefused || len(r.Sent) > 0 {
		t.Fatalf("the request was passed on %d times with the error %v, want the refusal %s", len(r.Sent), r.Err, code)
	}
	if refusal.Status != status || refusal.Code != code {
		t.Errorf("the refusal is %d %s, want %d %s", refusal.Status, refusal.Code, status, code)
	}
}
