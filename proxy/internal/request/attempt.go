package request

import (
	"cmp"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Attempt is one try of one backend. Within it, the request can go to several servers of that backend.
//
// Links note in it what they find out. Send, at the end of the chain, gives package upstream a copy of what that needs.
type Attempt struct {
	// Destination is nil if the data plane answers itself. Cluster is also nil if the backend does not exist.
	Destination *routing.Destination
	Cluster     *upstream.Cluster
	// GRPC says that both the client and the backend speak gRPC. The client's word is not enough: llama.cpp reads JSON
	// whatever its type is said to be.
	GRPC bool
	// RespondForHost makes the response to a request that the data plane answers for a whole host.
	RespondForHost func() (*http.Response, error)

	// Call is nil unless the request can run a model, and Pair unless that model has prefill and decode.
	Call *responsewatch.Call
	Pair *prefilldecode.Request
	// Weight is what the request counts for at a server.
	load.Weight

	// Affinity is what ties the request to a server, and Preferred are the addresses that an endpoint picker has named.
	balancer.Affinity
	Preferred []string
	// SessionID is 0 unless the request continues a persistent session.
	SessionID uint64
	// Ticket has the slot and the server that the queue has given the request. It is nil if the backend has no queue.
	Ticket *queue.Ticket

	// Decompress says that a link reads or edits the answer, and KeepID that the engine needs the X-Request-Id as it is.
	Decompress, KeepID bool
	// HasOwnID says that the client has chosen the ID by which the engine aborts the request.
	HasOwnID bool
	// HiddenUsage is what the backend was asked for beyond the client's request. The client must not get it.
	HiddenUsage usage.Hidden
	// Choices is the number of the choices in a stream with HiddenUsage.
	Choices int64
	// Parts is what the bill must know of a list that runs in parts.
	Parts usage.Parts
	// Chosen is called with the address of each server before that server gets the request. Optional.
	Chosen func(address string)

	// ProviderHost and ProviderCalls are set if the backend is an AIService.
	ProviderHost  string
	ProviderCalls int
	// ProviderPayload is nil unless the provider must get an earlier version of the body than the route's mirrors.
	ProviderPayload *payload.Request
	// ProviderMayHaveActed is like Call.MayHaveActed. A request to a provider can lack a Call.
	ProviderMayHaveActed bool

	delivery upstream.Delivery
	// parts is nil unless the request is sent in parts.
	parts *partsSent
}

func (a *Attempt) begin(req *Request, to *routing.Destination) {
	a.Destination, a.Sequences = to, 1
	a.Cluster = req.Config.Clusters[to.Cluster]
	a.GRPC = req.Client.GRPC && a.Cluster != nil && a.Cluster.HTTP2()
}

// Send sends a request that has passed all links to the servers of its backend. A further call goes to other servers.
func (req *Request) Send(a *Attempt, r *http.Request) (*http.Response, error) {
	sent := upstream.Request{
		Call: a.Call, Pair: a.Pair, Weight: a.Weight,
		Ticket: a.Ticket, Affinity: a.Affinity, Preferred: a.Preferred, SessionID: a.SessionID,
		Decompress: a.Decompress, KeepID: a.KeepID, HasOwnID: a.HasOwnID,
		Span: req.Span, Informational: req.Client.Inform, KeepAlives: req.Client.KeepAlives, Chosen: a.Chosen,
	}
	if a.ToModel() {
		sent.Operation, sent.User = req.Operation(), req.Client.Accounts.Verified().User
	}
	return a.delivery.Send(a.Cluster, sent, r)
}

// NewAttempt returns a further attempt. It takes from an earlier one what links have found out about the request, and nothing
// of what has happened to it. If the client gets its result, the caller makes it the Attempt of the Request.
func (req *Request) NewAttempt(earlier *Attempt, to *routing.Destination) *Attempt {
	a := &Attempt{}
	a.beginLike(req, earlier, to)
	req.later = append(req.later, a)
	return a
}

func (a *Attempt) beginLike(req *Request, earlier *Attempt, to *routing.Destination) {
	a.begin(req, to)
	a.Decompress, a.Sequences, a.Name = earlier.Decompress, earlier.Sequences, earlier.Name
	if c := earlier.Call; c != nil {
		a.Call = &responsewatch.Call{
			Operation: c.Operation, Streams: c.Streams, Background: c.Background, MaxTokens: c.MaxTokens, HasAddedOption: c.HasAddedOption,
			BuffersUntilOutput: c.BuffersUntilOutput, HasFallback: c.HasFallback, Client: c.Client, Quarantine: c.Quarantine,
		}
	}
}

// Backend returns the name of the cluster, or "".
func (a *Attempt) Backend() string {
	if a.Destination == nil {
		return ""
	}
	return a.Destination.Cluster
}

// ToModel reports whether the backend is a model.
func (a *Attempt) ToModel() bool { return a.Cluster != nil && a.Cluster.Model() }

// RunsModel reports whether the request is work for an engine. gRPC and WebSockets do not show when they are.
func (a *Attempt) RunsModel() bool { return a.Call != nil && a.Call.Work != inference.NoWork }

// Sent returns how many times the request was sent, and where it went last.
func (a *Attempt) Sent() (times int, last string) {
	if a.ProviderHost != "" {
		return a.ProviderCalls, a.ProviderHost
	}
	if a.parts != nil {
		return a.parts.times, a.parts.server
	}
	return a.delivery.Sent()
}

// Server returns the address of the last server of the backend that Send has given the request to, or "".
func (a *Attempt) Server() string {
	_, last := a.delivery.Sent()
	return last
}

// Avoids reports whether the name of a request that was sent keeps it from the server with an ID.
func (a *Attempt) Avoids(id uint64) bool { return a.delivery.Avoids(id) }

// NoteUsage passes on the tokens that the server has reported for a whole answer, to the picture of its cache.
func (a *Attempt) NoteUsage(t usage.Tokens) {
	if a.Call != nil {
		a.delivery.NoteUsage(prefix.Usage{Operation: a.Call.Name, Input: t.Input, Output: t.Output, Cached: t.Cached})
	}
}

// CachedFraction returns how much of the prompt the picture of its server's cache has had, from 0 to 1.
func (a *Attempt) CachedFraction() float64 { return a.delivery.CachedShare() }

// NoteStoredResponse passes on the id under which the server stores its answer.
func (a *Attempt) NoteStoredResponse(id string) { a.delivery.NoteStoredResponse(id) }

// StreamFailure returns the error event of the response, or nil.
func (a *Attempt) StreamFailure() *inference.Failure {
	if a.Call == nil {
		return nil
	}
	return a.Call.Failure
}

// NeedPlainResponse is for a link that reads or edits the response. It asks the server not to compress, and has the response
// decompressed if the server does so anyway.
func (a *Attempt) NeedPlainResponse(r *http.Request) {
	r.Header.Set("Accept-Encoding", "identity")
	a.Decompress = true
}

// UseLatestServers gives an attempt that has waited the servers that its backend has now.
func (a *Attempt) UseLatestServers(c *Config) {
	if latest := c.Latest(); latest != c && a.Cluster != nil {
		a.Cluster = cmp.Or(latest.successorOf(a.Cluster), a.Cluster)
	}
}
