package proxy

import (
	"net/http"
	"sync/atomic"

	"golang.org/x/net/http/httpguts"

	"github.com/gangway-serving/gangway/proxy/internal/modelrouter"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/clientstream"
	"github.com/gangway-serving/gangway/proxy/internal/transport/keepalive"
	"github.com/gangway-serving/gangway/proxy/internal/transport/readahead"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var (
	errMisdirected = &request.Error{Status: http.StatusMisdirectedRequest, Code: "misdirected_request", Message: "this connection does not serve the requested host"}
	errBadMethod   = &request.Error{Status: http.StatusBadRequest, Code: "invalid_method", Message: "the request method is not a valid token, such as GET or POST"}
)

// exchange ties a request to its client's connection and response writer. Middleware sees only the request.
type exchange struct {
	req    request.Request
	server *server
	conn   *clientConn
	out    responder
	// upload is nil if the request has no body.
	upload *upload
	pooled pooledResources
	// body is the response body. readAhead is nil at first. Once the proxy may read the response faster than a slow
	// client accepts it, readAhead wraps body.
	body      responseBody
	readAhead *readahead.Reader
	// stream tracks the events that are sent to the client. It is nil unless the response may be a model's stream.
	stream *clientstream.Writer
	// keepAlives is nil unless keep-alives are enabled for the request. While it runs, it has exclusive access to out
	// and stream.
	keepAlives *keepalive.Sender
	// charged is the number of bytes that the request's headers have taken from the headerBudget.
	charged atomic.Int64
	// keptAlive is true if this response is counted in server.keptAlive.
	keptAlive bool
}

// ServeHTTP matches a request to a route, runs the route's middleware, and sends the response to the client.
func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c := s.config.Load()
	e := s.begin(c, w, r)
	defer e.end()
	response, err := e.handle(c, r)
	if err != nil {
		response = e.req.Fail(err)
	}
	if response == nil {
		panic(http.ErrAbortHandler)
	}
	e.body.source = response.Body
	defer e.body.close()
	if err := e.respond(response); err != nil {
		e.req.Err = e.req.Cause(err)
		// The client must notice that the response is incomplete.
		e.conn.resetIfIncomplete()
		panic(http.ErrAbortHandler)
	}
	e.conn.resetOnClose(false)
}

func (s *server) begin(c *config, w http.ResponseWriter, r *http.Request) *exchange {
	s.requests.Add(1)
	s.limits.requests.Add(1)
	e := &exchange{server: s, conn: connOf(r)}
	e.pooled = pooledResources{limits: s.limits, conn: e.conn}
	e.conn.received(r)
	e.out = newResponder(&e.req, w, r, e.conn.outer, s.options.BodyTimeout)

	req := &e.req
	req.Listener, req.Config = s, c.Config
	req.Span = s.tracer.Start(r)
	req.Begin(r)
	req.Client.Connection = e
	// If the request has an Expect header, net/http sends the informational response itself.
	if r.ProtoAtLeast(1, 1) && r.Header["Expect"] == nil {
		req.Client.Inform = e.inform
	}
	return e
}

func (e *exchange) end() {
	e.stopKeepAlives()
	_ = e.upload.Stop() // If the upload's error ended the request, Cause has already reported it.
	e.req.End()
	e.server.observe(&e.req, e.out.w)
	// The deadline limits the writes that net/http makes after the handler returns.
	e.out.setDeadline()
	e.server.limits.conns.headers.charge(&e.charged, 0)
	e.pooled.close()
	if e.keptAlive {
		e.server.keptAlive.Add(-1)
	}
	e.server.limits.requests.Add(-1)
	e.server.requests.Add(-1)
}

// handle matches a request to its route, applies the proxy's limits, and returns the response from the route's
// middleware.
func (e *exchange) handle(c *config, r *http.Request) (*http.Response, error) {
	req := &e.req
	// Match the route before checking the limits, so that a rejection is counted for that route and uses the error
	// format that its clients expect.
	routes, unmatched := e.match(c, r)
	if req.Attempt.GRPC {
		e.out.timeout = 0 // With gRPC, either side may legitimately wait for the other for a long time.
	}
	if r.ContentLength != 0 {
		e.upload = newUpload(r, &e.out, e.server.limits)
		req.Body.Upload, e.pooled.upload = e.upload, e.upload
	}
	// Respond to CORS preflights before the limits apply. A browser hides a rejected preflight from the page, and the
	// response is as cheap as a rejection.
	var preflightHeaders http.Header
	if routing.IsPreflight(r) {
		preflightHeaders = modelrouter.AllowedByFilters(req, routes, r)
	}
	if modelrouter.IsFinal(req, preflightHeaders) {
		return req.Reply(http.StatusOK, preflightHeaders, ""), nil
	}

	defer req.ReleaseBody()
	err := e.server.limits.admit(e, r)
	if err == nil {
		err = e.pooled.open(req)
		defer e.pooled.responseBegins()
	}
	r = r.WithContext(req.Context) // Use a copy, because net/http still needs the original request.
	if err == nil {
		err = e.receiveBody(r)
	}
	switch {
	case err != nil && preflightHeaders != nil:
		return req.Reply(http.StatusOK, preflightHeaders, ""), nil
	case err != nil:
		modelrouter.AllowPage(req, routes, r)
		return nil, err
	case unmatched != nil && !req.Model.SelectsRoute:
		modelrouter.AllowPage(req, routes, r)
		return req.ReplyError(unmatched), nil
	}
	return e.runMiddleware(c, routes, r)
}

// handle passes a request through its route's middleware. On a host that serves several models, it first selects the
// route by the requested model.
func (c *config) handle(req *request.Request, routes *routing.Routes, r *http.Request) (*http.Response, error) {
	if req.Model.SelectsRoute {
		return c.models.Handle(req, routes, r)
	}
	return c.handlers.Handle(req, r)
}

// receiveBody replaces the request's body with a body.Body, which the middleware can share.
func (e *exchange) receiveBody(r *http.Request) error {
	// Drop trailers. They would bypass the header rules, and net/http fills their map while another attempt may be
	// reading it.
	r.Body, r.Trailer = nil, nil
	if e.upload == nil {
		return nil
	}
	content := body.New(e.upload, r.ContentLength, e.req.Body.Budget)
	r.Body, e.req.Body.Received = content, content
	// Buffer a small request, so that it goes to its server in one write. If no memory is available, it is streamed
	// instead.
	if isSmall := r.ContentLength > 0 && r.ContentLength <= body.Small; isSmall && !e.req.Client.GRPC {
		if isLoaded := content.TryLoad(); !isLoaded {
			return content.Err()
		}
	}
	return nil
}

// match determines a request's origin and route, and stores them in e.req. It returns the listener's routes, if there
// are any, and an error if the request is invalid or matches no route.
func (e *exchange) match(c *config, r *http.Request) (*routing.Routes, *request.Error) {
	req, chain, trusted := &e.req, c.chain(r), e.server.trust
	if chain != nil {
		trusted.Hops = max(trusted.Hops, chain.TrustedHops)
		req.Client.MayUpgrade = chain.WebSocket
	}
	req.Entrance.Listener = c.listener.Address
	if r.TLS != nil {
		req.Entrance.ServerName = r.TLS.ServerName
	}
	req.Client.Origin = trusted.Origin(r, e.conn.peer, e.conn.peerText)
	if chain == nil || chain.Routes == nil {
		return nil, errMisdirected
	}
	// net/http validates the method only for HTTP/1.1. If the method contained a space, a server would read what
	// follows as the path.
	if !httpguts.ValidHeaderFieldName(r.Method) {
		return chain.Routes, errBadMethod
	}
	path, isPath := routing.CanonicalPath(req.Log.Path)
	req.SetTarget(r.Method, path)
	if !isPath || r.Method == http.MethodConnect {
		return chain.Routes, request.ErrNoPath
	}
	req.SetRoute(chain.Routes.Match(r, path), r)
	req.Model = modelrouter.Find(req, chain.Routes, r)
	if req.Route == nil {
		return chain.Routes, request.ErrNoRoute
	}
	return chain.Routes, nil
}

// chain returns the listener's filter chain for a request, or nil if the client must open another connection. That can
// happen because clients reuse one connection for all hosts in a certificate.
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
