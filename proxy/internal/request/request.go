// Package request has what the links of the data plane know of a request, and all that they share.
//
// A Request has the facts that hold wherever it is sent: its client, route, operation and body. An Attempt has what holds for
// one backend, so a fallback makes a new Attempt and has nothing to undo. A link that refuses a request returns an Error.
//
// These values belong to the goroutine that serves the request. Each part of a list of prompts has its own.
package request

import (
	"cmp"
	"context"
	"net/http"
	"time"

	"github.com/google/uuid"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/request/responseid"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/spans"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/internal/transport/keepalive"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Request is one request of a client, from its arrival to the end of its response.
type Request struct {
	// Context ends when the client leaves, the listener has drained, a pool evicts the request, or the timeout of the route expires.
	Context  context.Context
	Listener Listener
	Entrance Entrance
	// Config was in force when the request arrived.
	Config *Config
	Client Client
	// Route is nil if none matches. Model is set if the model of the request has to select the route.
	Route *routing.Route
	Model Model
	Body  Body
	// Unassigned is set if the headers did not show for whom the request counts in the pools.
	Unassigned PooledResources
	// Attempt is the one whose result the client gets.
	Attempt *Attempt
	// Usage is nil unless the tokens of the request are counted.
	Usage *Usage
	// EarlyHeader is nil unless a keep-alive can send the headers before there is a response. A link that knows a header of the
	// response by then adds it here too.
	EarlyHeader *keepalive.EarlyHeader
	// Timeout is the timer for the timeout of the route, or nil. It expires at the Deadline.
	Timeout  *time.Timer
	Deadline time.Time

	// Log becomes the line in the access log. Span is nil while tracing is off.
	Log  accesslog.Record
	Span *spans.Request
	// Audit is nil unless the audit log may record the request. The parts of a list share it.
	Audit *Audit
	// Replied says that the data plane has made the response itself.
	Replied bool
	// HasFallback says that an AIService or another model gets the request if its backend refuses it.
	HasFallback bool
	// HasAlternativeBackend says that another backend can take the request if its own is down: a fallback, another model of its alias, or
	// the model from which it has come.
	HasAlternativeBackend bool
	// MissedFallback is set on a part of a list if the list can no longer move to another backend because the response has begun.
	MissedFallback bool
	// IsProbe says that the request goes to a backend that is down, to see whether the backend works again.
	IsProbe bool
	// Err says why the response is incomplete, or not that of a server.
	Err error

	method, path string
	operation    lookup
	responseID   *responseid.ID
	// first is the memory of the first attempt, which for most requests is the only one. The others are in later.
	first Attempt
	later []*Attempt
	// earlier is empty unless the request was rerouted.
	earlier   []earlierRoute
	atReroute []func()

	responseHeaders http.Header
	cleanups        []func()
	// work is nil unless a link waits for its end. admitted is nil unless the request is a part of another.
	work     *work
	admitted func()
}

// Listener is where a request has arrived. Work that outlives the request belongs to it.
type Listener interface {
	// Context ends when the listener was removed and its drain timeout has expired.
	Context() context.Context
	// Go runs f in a goroutine that the drain waits for.
	Go(f func())
}

// PooledResources is what a request has of the pools of the data plane.
type PooledResources interface {
	// Assign makes them count for an owner. It returns an Error if a pool is full and that owner holds the most.
	Assign(fairshare.Owner) error
}

// Connection leads to the client.
type Connection interface {
	// KeepAlive starts the keep-alives of the request, which last until the end of its response. Only the first call counts.
	KeepAlive(keepalive.Plan)
}

// Client is the sender of a request.
type Client struct {
	Origin
	Connection Connection
	// KeepAlives is nil unless the client may get any.
	KeepAlives *keepalive.Gate
	Accounts   account.Accounts
	// UserHeaders name users under the policies that the request has passed. Plugins and consistent hashing can read these headers,
	// but no backend gets them.
	UserHeaders []string
	// GRPC, JSON and Anthropic say which errors it understands.
	GRPC, JSON, Anthropic bool
	// MayUpgrade says that its listener allows WebSockets.
	MayUpgrade bool
	// Inform sends it a response with a status of 1xx. It is nil for a client that must get none.
	Inform func(status int, h http.Header)

	credentials account.Credentials
}

// AccountsUnder returns the accounts that the client would have under the policies of a route. account.Find explains the errors.
func (req *Request) AccountsUnder(policies []*account.Policy, r *http.Request) (account.Accounts, error) {
	if len(policies) == 0 {
		return nil, nil
	}
	req.Client.ReadCredentials(r)
	return account.Find(req.Context, policies, &req.Client.credentials)
}

// ReadCredentials notes the keys and tokens that the client has sent. Only the first call counts.
func (c *Client) ReadCredentials(r *http.Request) { c.credentials.Read(r.Header) }

// IsVerifiedToken reports whether a credential is the token by which a policy has found the client.
func (c *Client) IsVerifiedToken(credential string) bool {
	return c.credentials.IsVerifiedToken(credential)
}

// Name tells the client from others: by what a policy has verified, or else by its address.
func (c *Client) Name() string {
	if a := c.Accounts.Verified(); a.Client != "" {
		return a.FoundBy + ":" + a.Client
	}
	return c.Address
}

// Model says how a request has found its route on a host with many models.
type Model struct {
	// SelectsRoute is false on other hosts, where the other fields are empty.
	SelectsRoute bool
	// AsksForUsage says that the client wants its own usage. Then Offered also has the models without a name, on any host.
	AsksForUsage bool
	// IsFallback says that the request has gone to a gatewayRef.fallback, and has got that name.
	IsFallback bool
	// ActivatingBackend is the backend that the request has woken, and has left for a stand-in after holdSeconds.
	ActivatingBackend string
	// ScaledToZeroPeers are the backends of the other models of the alias that sleep. It is set only if the chosen model sleeps too.
	ScaledToZeroPeers []string
	// HasPeer says that another model of the alias serves, sleeps or has a fallback.
	HasPeer bool
	// Name is the model that the client has asked for, and Offered are the models of the host.
	Name    string
	Offered []*routing.Model
	// BackendToActivate is the cluster of the model to which the request was due by the weights, if another answers because it sleeps.
	BackendToActivate string
}

// NameOfRoute returns the name that the route of a request matches, or "" if it takes several or any.
func (req *Request) NameOfRoute() string {
	for _, m := range req.Model.Offered {
		if m.Route == req.Route {
			return m.Name
		}
	}
	return ""
}

// Begin reads what the headers of a request say about it and its client.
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
		req.Log.RequestID = uuid.NewString()
	}
}

// Path returns the canonical path, before the route rewrites it.
func (req *Request) Path() string { return req.path }

// SetTarget sets the method and the canonical path.
func (req *Request) SetTarget(method, path string) {
	req.method, req.path = method, path
	req.operation.isCurrent = false
}

// SetRoute gives the request a route, which can be nil, and selects the backend of its first attempt.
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

// BackendPath returns the escaped path that a backend gets.
func (req *Request) BackendPath() string {
	if req.first.Destination == nil {
		return req.path
	}
	return escapePath(req.Route.Forward.Path.Apply(req.path))
}

// lookup is the operation for a method and a backend's path.
type lookup struct {
	inference.Operation
	method, path string
	isCurrent    bool
}

// Operation returns what the request asks of its backend. It is looked up once, and again only if a route or a link has
// changed the method or the path since. The caller must not change it.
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

// DecryptResponseID returns the content of a sealed id. It decrypts once, and again only if a plugin has changed the id since.
func (req *Request) DecryptResponseID(sealed string) *responseid.ID {
	if req.responseID == nil || req.responseID.Sealed != sealed {
		req.responseID = req.Config.ResponseKey.Decrypt(sealed)
	}
	return req.responseID
}

// ModelName returns the model that the client has asked for, or "" if no link has looked for it.
func (req *Request) ModelName() string { return cmp.Or(req.Model.Name, req.Body.model) }

// AtEnd calls f after the response.
func (req *Request) AtEnd(f func()) { req.cleanups = append(req.cleanups, f) }

// End calls the functions of AtEnd, and completes the Log.
func (req *Request) End() {
	for _, f := range req.cleanups {
		f()
	}
	req.CompleteLog()
}

// CompleteLog adds the client and the attempts to the Log.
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
