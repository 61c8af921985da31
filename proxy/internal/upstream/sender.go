package upstream

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/body"
)

// sender is a way to make the attempts of one request: each at one server, or each at a prefill and a decode server.
type sender interface {
	// pick leases the best server that the request has not tried.
	pick() (*lease, error)
	// attempt sends the request with a lease from pick, and marks the server as tried. content is the body, or nil. A harmless
	// request may be sent twice. The lease ends with the response or the error.
	attempt(r *http.Request, content *body.Body, l *lease, harmless bool) result
	// hasAlternative reports whether a further attempt would find a healthy server, and hasTriedAll whether it would find none
	// at all.
	hasAlternative() bool
	hasTriedAll() bool
	// canMoveStream reports whether a further attempt is possible after the client has got the headers of a stream.
	canMoveStream() bool
}

// plainSender makes each attempt at one server.
type plainSender struct{ *Attempts }

func (s plainSender) pick() (*lease, error) { return s.cluster.pick(s.Attempts) }

func (s plainSender) attempt(r *http.Request, content *body.Body, l *lease, harmless bool) result {
	response, err := s.try(r, content, l, harmless)
	return result{lease: l, response: response, err: err}
}

func (s plainSender) hasAlternative() bool { return s.cluster.hasAlternative(s.Attempts) }

func (s plainSender) hasTriedAll() bool { return s.cluster.hasTriedAll(s.Attempts) }

func (plainSender) canMoveStream() bool { return true }
