// Package request defines the state of a request that the proxy's middleware shares, and the helpers that operate on
// it.
//
// A Request holds the facts that do not depend on the backend: the client, route, operation and body. An Attempt holds
// the state for one backend, so a fallback creates a new Attempt and has nothing to undo. Middleware that rejects a
// request returns an Error.
//
// These values belong to the goroutine that serves the request. When a list of prompts is split into parts, each part
// has its own values.
package request

import (
	"cmp"
	"context"
	"net/http"
	"time"
	"uuid"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/request/responseid"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/spans"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/internal/transport/keepalive"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Request is the state of one client request, from its arrival until the end of its response.
type Request struct {
	// Context is canceled when the client disconnects, the listener has drained, a resource pool evicts the request, or
	// the route's timeout expires.
	Context  context.Context
	Listener Listener
	Entrance Entrance
	// Config is the configuration that was current when the request arrived.
	Config *Config
	Client Client
	// Route is nil if no route matches. Model is set if the route must be selected by the model that the request names.
	Route *routing.Route
	Model Model
	Body  Body
	// Unassigned is set if the headers did not reveal which owner the request's pooled resources count against.
	// Middleware assigns the owner later.
	Unassigned PooledResources
	// Attempt is the attempt whose result is returned to the client.
	Attempt *Attempt
	// Usage is nil unless the request's tokens are metered.
	Usage *Usage
	// Output is zero unless a policy or the model's parameters limit the output tokens.
	Output OutputLimit
	// EarlyHeader is nil unless a keep-alive may send the response headers before the backend has responded. Middleware
	// that knows a response header by then must also add it here.
	EarlyHeader *keepalive.EarlyHeader
	// Timeout is the timer that enforces the route's timeout, or nil. It fires at Deadline.
	Timeout  *time.Timer
	Deadline time.Time

	// Log becomes the request's line in the access log. Span is nil while tracing is off.
	Log  accesslog.Record
	Span *spans.Request
	// Audit is nil unless the audit log may record the request. The parts of a split list of prompts share it.
	Audit *Audit
	// Replied is true if the proxy generated the response itself, instead of forwarding a backend's response.
	Replied bool
	// HasFallback is true if the request goes to an AIService or another model when its backend rejects it.
	HasFallback bool
	// HasAlternativeBackend is true if another backend can take the request when its own backend is down. That can be a
	// fallback, another model behind the same alias, or the model from which the request was rerouted.
	HasAlternativeBackend bool
	// MissedFallback is set on a part of a split list of prompts if the list can no longer move to another backend,
	// because its response has begun.
	MissedFallback bool
	// IsProbe is true if the request is sent to a backend that is down, to test whether the backend has recovered.
	IsProbe bool
	// Err explains why the response is incomplete, or why it did not come from a server.
	Err error

	method, path string
	operation    lookup
	responseID   *responseid.ID
	// first stores the first attempt inline, because most requests have only one. Any further attempts are in later.
	first Attempt
	later []*Attempt
	// earlier lists the routes that the request has left. It is empty unless the request was rerouted.
	earlier   []earlierRoute
	atReroute []func()

	responseHeaders http.Header
	cleanups        []func()
	// work is nil unless middleware has registered a callback with AfterWork. admitted is nil unless the request is a
	// part of a split list of prompts.
	work     *work
	admitted func()
}

// Listener is the listener on which a request arrived. It owns any background work that outlives the request.
type Listener interface {
	// Context is canceled once the listener has been removed and its drain timeout has expired.
	Context() context.Context
	// Go runs f in a goroutine, which the listener waits for when it drains.
	Go(f func())
}

// PooledResources are the resources that a request holds in the proxy Pod's fair-share pools.
type PooledResources interface {
	// Assign charges the resources to an owner. It returns an Error if a pool is full and that owner is its largest
	// user.
	Assign(fairshare.Owner) error
}

// Connection is the connection to the client.
type Connection interface {
	// KeepAlive starts sending keep-alives for the request, until its response ends. Only the first call has an effect.
	KeepAlive(keepalive.Plan)
}

// Client is the sender of a request.
type Client struct {
	Origin
	Connection Connection
	// KeepAlives is nil unless the client may be sent keep-alives.
	KeepAlives *keepalive.Gate
	Accounts   account.Accounts
	// UserHeaders are the names of the headers that identify the end user under the policies that the request has
	// passed. Plugins and consistent hashing can read these headers, but they are not forwarded to backends.
	UserHeaders []string
	// GRPC, JSON and Anthropic tell which error formats the client understands.
	GRPC, JSON, Anthropic bool
	// MayUpgrade is true if the client's listener allows WebSockets.
	MayUpgrade bool
	// Inform sends an informational (1xx) response to the client. It is nil if the client must not receive such
	// responses.
	Inform func(status int, h http.Header)

	credentials account.Credentials
}

// AccountsUnder returns the accounts that the client would have under a route's policies. See account.Find for the
// possible errors.
func (req *Request) AccountsUnder(policies []*account.Policy, r *http.Request) (account.Accounts, error) {
	if len(policies) == 0 {
		return nil, nil
	}
	req.Client.ReadCredentials(r)
	return account.Find(req.Context, policies, &req.Client.credentials)
}

// ReadCredentials records the API keys and tokens in the request's headers. Only the first call has an effect.
func (c *Client) ReadCredentials(r *http.Request) { c.credentials.Read(r.Header) }

// IsVerifiedToken reports whether credential is the token with which a policy authenticated the client.
func (c *Client) IsVerifiedToken(credential string) bool {
	return c.credentials.IsVerifiedToken(credential)
}

// Name returns a string that distinguishes the client from others: the identity that a policy has verified, or else the
// client's IP address.
func (c *Client) Name() string {
	if a := c.Accounts.Verified(); a.Client != "" {
		return a.FoundBy + ":" + a.Client
	}
	return c.Address
}

// Model describes how a request's route was selected on a host that serves several models.
type Model struct {
	// SelectsRoute is true if this request's route depends on the model name, if the request asks for the host's model
	// list, or if AsksForUsage is set. If it is false, the other fields are empty.
	SelectsRoute bool
	// AsksForUsage is true if the client is requesting its own usage data, which is possible on any host. Offered then
	// also includes the models whose routes match no name.
	AsksForUsage bool
	// IsFallback is true if the request was rerouted to a gatewayRef.fallback, and renamed to that model.
	IsFallback bool
	// ActivatingBackend is the backend whose cold start the request triggered, before the request moved to a fallback
	// model after holdSeconds.
	ActivatingBackend string
	// ScaledToZeroPeers are the backends of the alias's other models that are scaled to zero. It is set only if the
	// chosen model is scaled to zero too.
	ScaledToZeroPeers []string
	// HasPeer is true if another model behind the same alias is serving, is scaled to zero, or has a fallback.
	HasPeer bool
	// Name is the model that the client requested, and Offered lists the host's models.
	Name    string
	Offered []*routing.Model
	// BackendToActivate is the backend cluster of the model that the traffic weights chose, if that model is scaled to
	// zero and another model serves the request instead.
	BackendToActivate string
}

// NameOfRoute returns the model name that the request's route matches, or "" if the route matches several names or any
// name.
func (req *Request) NameOfRoute() string {
	for _, m := range req.Model.Offered {
		if m.Route == req.Route {
			return m.Name
		}
	}
	return ""
}

// Begin initializes the request's context, client properties and access log record from r.
func (req *Request) Begin(r *http.Request) {
	req.Context = r.Context()
	req.method = r.Method
	req.Attempt = &req.first
	req.Client.GRPC = isGRPC(r)
	req.Client.JSON = usesJSON(r)
	req.Client.Anthropic = r.Header["Anthropic-Version"] != nil
	req.Log = accesslog.Record{
		Time: time.Now(), RequestID: r.Header.Get(IDHeader),
		Method: r.Method, Host: r.Host, Path: PathOf(r.URL), Protocol: r.Proto, UserAgent: r.UserAgent(),
	}
	if req.Log.RequestID == "" {
		req.Log.RequestID = uuid.NewV4().String()
	}
}

// Path returns the canonical path, before the route rewrites it.
func (req *Request) Path() string { return req.path }

// SetTarget sets the method and the canonical path.
func (req *Request) SetTarget(method, path string) {
	req.method, req.path = method, path
	req.operation.isCurrent = false
}

// SetRoute sets the request's route, which can be nil, and selects the backend for the request's first attempt.
func (req *Request) SetRoute(route *routing.Route, r *http.Request) {
	req.Route, req.Log.Route, req.first = route, "", Attempt{}
	req.operation.isCurrent = false
	if route == nil {
		return
	}
	req.Log.Route = route.Name
	if route.Forward != nil {
		req.first.begin(req, req.Config.destination(route.Forward, r))
	}
}

// BackendPath returns the escaped path that the backend receives, after the route's rewrite.
func (req *Request) BackendPath() string {
	if req.first.Destination == nil {
		return req.path
	}
	return escapePath(req.Route.Forward.Path.Apply(req.path))
}

// lookup caches the inference operation for an HTTP method and a backend path.
type lookup struct {
	inference.Operation
	method, path string
	isCurrent    bool
}

// Operation returns the inference operation that the request asks its backend to perform. The result is cached until a
// route or middleware changes the method or path. The caller must not modify it.
func (req *Request) Operation() *inference.Operation {
	found := &req.operation
	if !found.isCurrent {
		if path := req.BackendPath(); path != found.path || req.method != found.method {
			*found = lookup{Operation: inference.Of(req.method, path), method: req.method, path: path}
		}
		found.isCurrent = true
	}
	return &found.Operation
}

// DecryptResponseID decrypts the sealed ID of a stored response. The result is cached, and is recomputed only if a
// plugin has changed the ID.
func (req *Request) DecryptResponseID(sealed string) *responseid.ID {
	if req.responseID == nil || req.responseID.Sealed != sealed {
		req.responseID = req.Config.ResponseKey.Decrypt(sealed)
	}
	return req.responseID
}

// ModelName returns the model that the client requested, or "" if no middleware has read the name.
func (req *Request) ModelName() string { return cmp.Or(req.Model.Name, req.Body.model) }

// AtEnd registers f to be called when the response has ended.
func (req *Request) AtEnd(f func()) { req.cleanups = append(req.cleanups, f) }

// End calls the functions that were registered with AtEnd, and completes the access log record.
func (req *Request) End() {
	for _, f := range req.cleanups {
		f()
	}
	req.CompleteLog()
}

// CompleteLog fills in the client, model and attempt fields of the access log record.
func (req *Request) CompleteLog() {
	log := &req.Log
	who := req.Client.Accounts.Verified()
	log.Client, log.APIClient, log.User, log.Key = req.Client.Address, who.Client, who.User, who.KeyEnds
	log.Issuer, log.Subject = req.Client.Accounts.OIDCIdentity()
	log.Model = req.ModelName()
	log.Cluster = req.Attempt.Backend()
	_, log.Endpoint = req.Attempt.Sent()
	log.Attempts, _ = req.first.Sent()
	for _, attempt := range req.later {
		times, _ := attempt.Sent()
		log.Attempts += times
	}
}
