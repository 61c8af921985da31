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

// Attempt is one attempt to have a backend serve a request. Within an attempt, the request can be sent to several of
// that backend's servers.
//
// Middleware records its findings in the Attempt. At the end of the chain, Send copies the fields that package upstream
// needs.
type Attempt struct {
	// Destination is nil if the proxy responds by itself. Cluster is nil in that case too, and also if the backend does
	// not exist.
	Destination *routing.Destination
	Cluster     *upstream.Cluster
	// GRPC is true if both the client and the backend speak gRPC. The client's Content-Type alone is not enough,
	// because llama.cpp parses the body as JSON regardless of that header.
	GRPC bool
	// RespondForHost builds the response to a request that the proxy serves itself on behalf of a whole host.
	RespondForHost func() (*http.Response, error)

	// Call is nil unless the request can run a model. Pair is nil unless that model uses disaggregated prefill and
	// decode.
	Call *responsewatch.Call
	Pair *prefilldecode.Request
	// Weight is the load that the request puts on a server.
	load.Weight
	// CanShrink is true if the queue may reject this part of a prompt list with queue.ErrShrink.
	CanShrink bool

	// Affinity holds what ties the request to a particular server. Preferred lists the addresses that an endpoint
	// picker chose.
	balancer.Affinity
	Preferred []string
	// SessionID is 0 unless the request continues a persistent session.
	SessionID uint64
	// Ticket holds the slot and the server that the queue assigned to the request. It is nil if the backend has no
	// queue.
	Ticket *queue.Ticket

	// Decompress is true if middleware reads or edits the response. KeepID is true if the engine needs the X-Request-Id
	// header unchanged.
	Decompress, KeepID bool
	// HasOwnID is true if the client chose the request ID by which the engine aborts the request.
	HasOwnID bool
	// HiddenUsage describes the usage reports that the proxy requested from the backend although the client did not.
	// They must be removed from the response.
	HiddenUsage usage.Hidden
	// Choices is the number of completion choices in the stream. It is set together with HiddenUsage.
	Choices int64
	// Parts tracks the progress of a list of prompts that was split into parts, for usage metering.
	Parts usage.Parts
	// Chosen is an optional callback that receives each server's address before the request is sent to that server.
	Chosen func(address string)

	// ProviderHost and ProviderCalls are the provider's host and the number of calls to it. They are set only if the
	// backend is an AIService.
	ProviderHost  string
	ProviderCalls int
	// ProviderPayload is the body to send to the provider, if that must be an earlier version than the one that the
	// route's mirrors receive. Otherwise it is nil.
	ProviderPayload *payload.Request
	// ProviderMayHaveActed is true if the provider failed after it may have caused side effects. It is separate from
	// Call.MayHaveActed, because a request to a provider may have no Call.
	ProviderMayHaveActed bool

	delivery upstream.Delivery
	// parts is nil unless the request is a list of prompts that was split into parts.
	parts *partsSent
}

func (a *Attempt) begin(req *Request, to *routing.Destination) {
	a.Destination, a.Sequences = to, 1
	a.Cluster = req.Config.Clusters[to.Cluster]
	a.GRPC = req.Client.GRPC && a.Cluster != nil && a.Cluster.HTTP2()
}

// Send sends a request that has passed all middleware to its backend's servers. Calling it again for the same attempt
// tries other servers.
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

// NewAttempt adds an attempt for the destination to. It copies what middleware has learned about the request from the
// earlier attempt, but not that attempt's outcome. If the new attempt's result goes to the client, the caller must
// store the attempt in req.Attempt.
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

// Backend returns the name of the backend cluster, or "" if the attempt has no destination.
func (a *Attempt) Backend() string {
	if a.Destination == nil {
		return ""
	}
	return a.Destination.Cluster
}

// ToModel reports whether the backend is a model.
func (a *Attempt) ToModel() bool { return a.Cluster != nil && a.Cluster.Model() }

// RunsModel reports whether the request makes an engine run the model. This cannot be detected for gRPC and WebSocket
// requests.
func (a *Attempt) RunsModel() bool { return a.Call != nil && a.Call.Work != inference.NoWork }

// Sent returns how many times the request was sent, and the last server or provider host that it was sent to.
func (a *Attempt) Sent() (times int, last string) {
	if a.ProviderHost != "" {
		return a.ProviderCalls, a.ProviderHost
	}
	if a.parts != nil {
		return a.parts.times, a.parts.server
	}
	return a.delivery.Sent()
}

// Server returns the address of the last server that Send sent the request to, or "" if there is none.
func (a *Attempt) Server() string {
	_, last := a.delivery.Sent()
	return last
}

// Avoids reports whether the request's model name keeps it away from the server with the given ID (the hash of its
// address). It is false until the request has been sent.
func (a *Attempt) Avoids(id uint64) bool { return a.delivery.Avoids(id) }

// NoteUsage passes the token counts that the server reported for a complete response to the proxy's model of that
// server's prefix cache.
func (a *Attempt) NoteUsage(t usage.Tokens) {
	if a.Call != nil {
		a.delivery.NoteUsage(prefix.Usage{Operation: a.Call.Name, Input: t.Input, Output: t.Output, Cached: t.Cached})
	}
}

// CachedFraction returns the fraction of the prompt, from 0 to 1, that the proxy expected the server to report as
// cached.
func (a *Attempt) CachedFraction() float64 { return a.delivery.CachedShare() }

// NoteStoredResponse tells the load balancer the ID under which the attempt's last server stores its response.
func (a *Attempt) NoteStoredResponse(id string) { a.delivery.NoteStoredResponse(id) }

// StreamFailure returns the error event that the response stream contained, or nil.
func (a *Attempt) StreamFailure() *inference.Failure {
	if a.Call == nil {
		return nil
	}
	return a.Call.Failure
}

// NeedPlainResponse must be called by middleware that reads or edits the response. It asks the server not to compress
// the response, and has the response decompressed if the server does so anyway.
func (a *Attempt) NeedPlainResponse(r *http.Request) {
	r.Header.Set("Accept-Encoding", "identity")
	a.Decompress = true
}

// UseLatestServers switches the attempt to the latest version of its backend cluster, because the servers may have
// changed while the request was waiting.
func (a *Attempt) UseLatestServers(c *Config) {
	if latest := c.Latest(); latest != c && a.Cluster != nil {
		a.Cluster = cmp.Or(latest.successorOf(a.Cluster), a.Cluster)
	}
}
