package upstream

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// sender picks servers and sends a request to them. Each attempt goes either to a single server (plainSender) or to a
// prefill and a decode server (pairSender).
type sender interface {
	// pick assigns the request to the best server that it has not tried yet. first is the ID of a server to prefer over
	// equally healthy servers, or 0.
	pick(first uint64) (*assignment, error)
	// send sends the request to the server that pick assigned, and marks that server as tried. content is the request
	// body, or nil. harmless is true if the request is safe to send twice. The assignment is released on an error, or
	// when the response is closed.
	send(r *http.Request, content *body.Body, a *assignment, harmless bool) result
	// hasAlternative reports whether another pick would find a healthy server. hasTriedAll reports whether it would
	// find no server at all.
	hasAlternative() bool
	hasTriedAll() bool
	isPaired() bool
}

// plainSender sends to one server at a time.
type plainSender struct{ *Delivery }

func (s plainSender) pick(first uint64) (*assignment, error) {
	return s.cluster.pick(s.Delivery, first)
}

func (s plainSender) send(r *http.Request, content *body.Body, a *assignment, harmless bool) result {
	response, err := s.attempt(r, content, a, harmless)
	return result{assignment: a, response: response, err: err}
}

func (s plainSender) hasAlternative() bool {
	request := s.pickRequest(0)
	return s.cluster.picker.HasAlternative(&request)
}

func (s plainSender) hasTriedAll() bool {
	request := s.pickRequest(0)
	return s.cluster.picker.HasTriedAll(&request)
}

func (plainSender) isPaired() bool { return false }
