package upstream

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// sender is a way to send a request: each time to one server, or each time to a prefill and a decode server.
type sender interface {
	// pick leases the best server that the request has not tried. first is the ID of a server that goes before its equals, or 0.
	pick(first uint64) (*assignment, error)
	// send sends the request with a lease from pick, and marks the server as tried. content is the body, or nil. A harmless
	// request may be sent twice. The lease ends with the response or the error.
	send(r *http.Request, content *body.Body, l *assignment, harmless bool) result
	// hasAlternative reports whether a further pick would find a healthy server, and hasTriedAll whether it would find none
	// at all.
	hasAlternative() bool
	hasTriedAll() bool
	isPaired() bool
}

// plainSender sends to one server at a time.
type plainSender struct{ *Delivery }

func (s plainSender) pick(first uint64) (*assignment, error) {
	return s.cluster.pick(s.Delivery, first)
}

func (s plainSender) send(r *http.Request, content *body.Body, l *assignment, harmless bool) result {
	response, err := s.try(r, content, l, harmless)
	return result{lease: l, response: response, err: err}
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
