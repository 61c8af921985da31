package proxy

import (
	"context"
	"net/http"
	"sync/atomic"
	"time"

	"golang.org/x/net/http/httpguts"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/spans"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// exchange is one request and its response.
type exchange struct {
	server *server
	config *config
	conn   *clientConn
	out    responder
	// upload is nil if the request has no body.
	upload *upload
	scan   scan
	// ctx has the cause if the request was ended.
	ctx context.Context
	// timeout is nil unless the route has one.
	timeout *time.Timer
	origin  origin
	// grpc, json and anthropic say which errors the client understands.
	grpc, json, anthropic bool

	target
	// host is nil unless the model of the request selects its route.
	host *modelHost
	// path is the canonical one.
	path       string
	webSockets bool
	// cluster and attempts are nil without a backend.
	cluster  *upstream.Cluster
	attempts *upstream.Attempts

	// accounts has one for each TokenPolicy, and inference is nil unless tokens are counted.
	accounts  []account
	inference *modelRequest

	// charged is its account in the headerBudget.
	charged  atomic.Int64
	headers  http.Header
	cleanups []func()
	record   record
	// span is nil while tracing is off.
	span *spans.Request
	// readsAnswer says that a link reads or edits the answer.
	readsAnswer bool
	// replied says that the response is not that of a server.
	replied bool
	// err says why the response is incomplete, or not that of a server.
	err error
}

// responseHeaders returns headers that replace those of the response, wherever it comes from.
func (e *exchange) responseHeaders() http.Header {
	if e.headers == nil {
		e.headers = http.Header{}
	}
	return e.headers
}

// atEnd calls f after the response.
func (e *exchange) atEnd(f func()) { e.cleanups = append(e.cleanups, f) }

// ServeHTTP handles a request as its Route says.
func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	e := s.begin(w, r)
	defer e.end()
	response, err := e.handle(r)
	if err != nil {
		if response = e.fail(err); response == nil {
			panic(http.ErrAbortHandler)
		}
	}
	defer response.Body.Close()
	if err := e.respond(response); err != nil {
		e.err = e.cause(err)
		// The client must notice that the response is incomplete.
		panic(http.ErrAbortHandler)
	}
}

func (s *server) begin(w http.ResponseWriter, r *http.Request) *exchange {
	s.requests.Add(1)
	s.limits.requests.Add(1)
	e := &exchange{server: s, config: s.config.Load(), conn: connOf(r), grpc: isGRPC(r), json: usesJSON(r)}
	e.ctx, e.span = r.Context(), s.tracer.Start(r)
	e.anthropic = r.Header["Anthropic-Version"] != nil
	e.conn.received(r)
	e.out = responder{w: w, control: *http.NewResponseController(w), http2: r.ProtoMajor == 2, timeout: s.options.BodyTimeout}
	e.record.start(r)
	return e
}

func (e *exchange) end() {
	_ = e.upload.stop() // If its error ended the request, cause has reported it.
	for _, f := range e.cleanups {
		f()
	}
	e.observe()
	// It limits the time for what net/http writes after the handler.
	e.out.setDeadline()
	e.server.limits.conns.headers.charge(&e.charged, 0)
	e.server.limits.requests.Add(-1)
	e.server.requests.Add(-1)
}

// handle returns the response to a request.
func (e *exchange) handle(r *http.Request) (*http.Response, error) {
	// Limits are checked after the route is known, so that a refusal is counted for it and has the form for its clients.
	unmatched := e.match(r)
	if e.toGRPC() {
		// With gRPC, both sides can wait for each other for a long time.
		e.out.timeout = 0
	}
	if r.ContentLength != 0 {
		e.upload = newUpload(r, &e.out, e.server.limits)
	}
	// The answer costs no more than a refusal, which its page could not read.
	if routing.IsPreflight(r) && e.allowPage(r) {
		return e.reply(http.StatusOK, http.Header{}, ""), nil
	}
	if err := e.server.limits.admit(e, r); err != nil {
		e.allowPage(r)
		return nil, err
	}
	// net/http still needs the original.
	r = r.WithContext(e.ctx)
	// Trailers would bypass the rules for headers, and net/http fills their map while another attempt can be reading it.
	r.Body, r.Trailer = nil, nil
	defer e.scan.release()
	if e.upload != nil {
		content := body.New(e.upload, r.ContentLength, &e.server.limits.bodies)
		// A prompt occupies no memory while its response is streamed.
		defer content.Close()
		r.Body, e.scan.received = content, content
		// A small request goes to its server in one write. Without memory for it, it is streamed.
		if r.ContentLength > 0 && r.ContentLength <= body.Small && !e.grpc && content.Load() != nil && content.Err() != nil {
			e.allowPage(r)
			return nil, content.Err()
		}
	}
	if e.host != nil {
		return e.routeByModel(r)
	}
	if unmatched != nil {
		e.allowPage(r)
		return e.errorResponse(unmatched), nil
	}
	return e.config.handler(e.target)(e, r)
}

// match finds the origin and the target of a request.
func (e *exchange) match(r *http.Request) *failure {
	chain, trusted := e.config.chain(r), e.server.trust
	if chain != nil {
		trusted.hops, e.webSockets = max(trusted.hops, chain.TrustedHops), chain.WebSocket
	}
	e.origin = trusted.origin(r, e.conn)
	if chain == nil || chain.Routes == nil {
		return errMisdirected
	}
	// net/http checks this only for HTTP/1.1. A server would take what follows a space for the path.
	if !httpguts.ValidHeaderFieldName(r.Method) {
		return errBadMethod
	}
	var ok bool
	if e.path, ok = routing.CanonicalPath(e.record.Path); !ok || r.Method == http.MethodConnect {
		return errNoPath
	}
	e.setRoute(chain.Routes.Match(r, e.path), r)
	if e.findModels(chain.Routes, r); e.route == nil {
		return errNoRoute
	}
	return nil
}

// setRoute selects the target of a request in its route, which can be nil.
func (e *exchange) setRoute(route *routing.Route, r *http.Request) {
	e.target, e.cluster, e.attempts = target{route: route}, nil, nil
	e.record.Route, e.record.Cluster = "", ""
	if route == nil {
		return
	}
	e.record.Route = e.route.Name
	if e.route.Forward == nil {
		return
	}
	e.setDestination(e.config.destination(e.route.Forward, r), r)
}

func (e *exchange) setDestination(d *routing.Destination, r *http.Request) {
	e.destination, e.record.Cluster = d, d.Cluster
	if e.cluster = e.config.clusters[e.destination.Cluster]; e.cluster != nil {
		e.attempts = e.cluster.Attempts()
		if r.ProtoAtLeast(1, 1) && r.Header["Expect"] == nil {
			e.attempts.Informational = e.out.inform
		}
	}
}

// chain returns the Chain of a request, or nil if another connection is needed: clients reuse one for all hosts of a
// certificate.
func (c *config) chain(r *http.Request) *routing.Chain {
	if (r.TLS != nil) != c.listener.TLS {
		return nil
	}
	if r.TLS == nil {
		return c.listener.Chain("")
	}
	chain := c.listener.Chain(r.TLS.ServerName)
	if ofHost := c.listener.Chain(routing.Hostname(r.Host)); ofHost != nil && ofHost != chain {
		return nil
	}
	return chain
}
