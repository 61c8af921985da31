// Package stored sends the requests for a stored response of OpenAI's Responses API to the server that has it.
//
// An engine keeps responses in the memory of one process, and a provider in one account. Data planes store nothing: the
// client gets an id that also says where the response is. It is sealed, so that it shows neither the server nor the
// server's own id, and is valid only for the API client that got it.
package stored

import (
	"encoding/json"
	"fmt"
	"iter"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// Server is a place where responses are stored.
type Server struct {
	// Backend is the name of a cluster, and Address that of one of its servers, or the URL of its provider.
	Backend, Address string
}

// Request is one that has a route, and that its policies have admitted.
type Request interface {
	// Client identifies the API client, or is empty without API keys.
	Client() string
	// Model returns the name by which the route was selected, or "". pattern says that the route matches other names too.
	Model() (name string, pattern bool)
	// Backends returns all those of the route with the addresses of their servers, whatever their weights and health.
	Backends() iter.Seq2[string, []string]

	// Payload returns nil for a body that cannot be read.
	Payload() (*payload.Request, error)
	SetPayload(p *payload.Request) error
	// ReplaceInPath replaces a segment of the path.
	ReplaceInPath(old, replacement string)

	// Send passes it on as any other request, and returns which server has answered.
	Send() (*http.Response, Server, error)
	// SendTo passes it on to one server, and to no other if that fails.
	SendTo(s Server) (*http.Response, error)
}

// NotFoundError says why no server gets the request for a response.
type NotFoundError struct {
	// Previous says that the id is the previous_response_id.
	Previous   bool
	id, reason string
}

const (
	reasonForeign      = "this Gateway has not given this id to this API client; send it unchanged, with a key of the client that created the response"
	reasonNoModel      = "no model of this host has stored it; send the id unchanged, to the host that created the response"
	reasonGone         = "the server that stored it is gone or not ready; create a new response, with the whole conversation as its input"
	reasonOtherBackend = "it was stored for another model or backend; use that model, or create a new response with the whole conversation as its input"
)

func (e *NotFoundError) Error() string {
	field := "the response"
	if e.Previous {
		field = "the previous_response_id"
	}
	return fmt.Sprintf("%s %.128q was not found: %s", field, e.id, e.reason)
}

// Concerns reports whether an operation needs Handle. An id without a seal does not, nor does the preflight of a browser,
// which has no API key.
func Concerns(method string, o inference.Operation) bool {
	return o.Stores && method == http.MethodPost || isSealed(o.ResponseID) && method != http.MethodOptions
}

// Handle sends a request to the server of the response that it names, if any, and seals the ids of the answer.
func (k *Key) Handle(o inference.Operation, r Request) (*http.Response, error) {
	t := &ids{key: k, client: r.Client(), known: map[string]string{}}
	send := t.create
	if o.ResponseID != "" {
		send = func(r Request) (*http.Response, error) { return t.address(o.ResponseID, r) }
	}
	response, err := send(r)
	if err == nil {
		t.translate(response)
	}
	return response, err
}

// address sends a request whose path names a response.
func (t *ids) address(sealed string, r Request) (*http.Response, error) {
	id, server, reason := t.find(sealed, r)
	if reason != "" {
		return nil, &NotFoundError{id: sealed, reason: reason}
	}
	r.ReplaceInPath(sealed, id)
	return r.SendTo(server)
}

// create sends a request whose body can name a previous response.
func (t *ids) create(r Request) (*http.Response, error) {
	p, err := r.Payload()
	if err != nil {
		return nil, err
	}
	previous := previousID(p)
	if !isSealed(previous) {
		if previous != "" {
			t.known[previous] = previous // The client finds it in the answer as it has sent it.
		}
		response, server, err := r.Send()
		t.at = locate(server, r)
		return response, err
	}
	id, server, reason := t.find(previous, r)
	if reason != "" {
		return nil, &NotFoundError{Previous: true, id: previous, reason: reason}
	}
	value, _ := json.Marshal(id) // It is a string.
	if err := r.SetPayload(p.With(payload.Edit{Member: payload.PreviousResponseID, Value: value})); err != nil {
		return nil, err
	}
	t.at = locate(server, r)
	return r.SendTo(server)
}

// previousID returns the previous_response_id of a body, which can be nil.
func previousID(p *payload.Request) string {
	if p == nil || p.Form {
		return ""
	}
	return p.Text(payload.PreviousResponseID)
}

// find opens an id, and returns the server of the route that has its response, or the reason why there is none.
//
// Another backend will do if it leads to the same server, as for an adapter of the model or another model of the provider.
func (t *ids) find(sealed string, r Request) (id string, server Server, reason string) {
	id, at, ok := t.key.open(sealed, t.client)
	if !ok {
		return "", server, reasonForeign
	}
	t.at, t.known[id] = at, sealed
	model, _ := r.Model()
	reason = reasonOtherBackend
	for backend, addresses := range r.Backends() {
		original := backendHash(model, backend) == at.backend
		i := slices.IndexFunc(addresses, func(address string) bool { return shortHash(address) == at.server })
		switch {
		case i >= 0 && (original || server == Server{}):
			server = Server{backend, addresses[i]}
		case original:
			reason = reasonGone
		}
	}
	if server == (Server{}) {
		return "", server, reason
	}
	return id, server, ""
}

func locate(s Server, r Request) location {
	model, pattern := r.Model()
	at := location{backend: backendHash(model, s.Backend), server: shortHash(s.Address)}
	if pattern {
		at.model = model
	}
	return at
}
