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

// Request is what a Delivery needs to know of a request, besides its message. All fields are optional.
type Request struct {
	// Operation is what the request asks of a model. It decides whether a second server may get the request.
	Operation *inference.Operation
	// Call lets the Delivery follow the answer of an engine, and tells the caller how that has ended.
	Call *responsewatch.Call
	// Pair is the plan for a model with prefill and decode.
	Pair *prefilldecode.Request
	// Weight is what the request counts for at a server.
	Weight load.Weight

	// Ticket has the server that the queue has chosen. Its slot moves along to each further server that is tried, also after
	// Send has returned a stream that has not begun.
	Ticket *queue.Ticket
	// Affinity chooses the server if no queue has, and each further server.
	balancer.Affinity
	// SessionID identifies the persistent session, and User the authenticated user. A rollout uses them to tell conversations apart.
	SessionID uint64
	User      string
	// Preferred are the addresses of the servers that get the request before a balancer is asked. Those that the Cluster does not
	// have are ignored.
	Preferred []string

	// Decompress says that the caller reads or edits the answer, and so needs it plain even if it arrives compressed.
	Decompress bool
	// KeepID says that an engine needs the X-Request-Id as it is. Otherwise each engine gets a unique one.
	KeepID bool
	// HasOwnID says that the client has chosen the ID by which the engine aborts the request.
	HasOwnID bool
	// KeepAlives is set if the client may get keep-alives, which must not hide a frozen engine.
	KeepAlives *keepalive.Gate
	// Span gets a child each time that the request is sent.
	Span *spans.Request
	// Chosen is called with the address of each server before that server gets the request.
	Chosen func(address string)
	// Informational gets the responses with a status of 1xx while Send runs.
	Informational func(status int, header http.Header)
}
