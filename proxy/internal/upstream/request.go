package upstream

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/spans"
	"github.com/gangway-serving/gangway/proxy/internal/transport/keepalive"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// Request holds what a Delivery needs to know about a request besides the HTTP message. All fields are optional.
type Request struct {
	// Operation is the inference operation that the request calls. It determines whether the request may be retried on
	// another server.
	Operation *inference.Operation
	// Call lets the Delivery follow the engine's response, and tells the caller how the response ended.
	Call *responsewatch.Call
	// Pair describes how to send the request to a model that has prefill and decode servers.
	Pair *prefilldecode.Request
	// Weight is how much load the request adds to a server.
	Weight load.Weight

	// Ticket holds the request's slot on the server that the queue has chosen. The slot moves to each further server
	// that is tried, even after Send has returned a stream that has produced no output yet.
	Ticket *queue.Ticket
	// Affinity guides the choice of the server for each retry, and for the first attempt if no queue has chosen a
	// server.
	balancer.Affinity
	// SessionID identifies the persistent session, and User the authenticated user. A rollout uses them to tell conversations apart.
	SessionID uint64
	User      string
	// Preferred lists the addresses of servers to try before the load balancer is consulted. Addresses that are not in
	// the Cluster are ignored.
	Preferred []string

	// Decompress is true if the caller reads or edits the response, and therefore needs a compressed response to be
	// decompressed.
	Decompress bool
	// KeepID is true if the engine must receive the X-Request-Id header unchanged. Otherwise each attempt gets a unique
	// ID.
	KeepID bool
	// HasOwnID is true if the client has chosen the ID that the engine uses to abort the request.
	HasOwnID bool
	// KeepAlives is set if the client may receive keep-alives. It is used to pause them, so that they do not hide a
	// frozen engine.
	KeepAlives *keepalive.Gate
	// Span is the request's trace span. It gets a child span for each attempt.
	Span *spans.Request
	// Chosen is called with the address of each server before that server gets the request.
	Chosen func(address string)
	// Informational is called for each 1xx response that arrives while Send is running.
	Informational func(status int, header http.Header)
}
