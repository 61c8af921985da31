package upstream

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/http1"
	"github.com/gangway-serving/gangway/proxy/internal/pair"
)

// pairSender makes the attempts at a model with prefill and decode. An attempt goes to decode alone if the request does not suit
// a pair or finds none, provided that the engine can do without prefill.
type pairSender struct{ *Attempts }

func (s pairSender) alone() plainSender { return plainSender(s) }

func (s pairSender) pick() (*lease, error) {
	if !s.Pair.WantsPair() {
		return s.alone().pick()
	}
	l, err := s.cluster.pickPair(s.Attempts)
	if err == nil || errors.Is(err, ErrOverloaded) {
		return l, err
	}
	if !s.Pair.NeedsPair() {
		return s.alone().pick()
	}
	if len(s.cluster.servers) > 0 {
		s.Pair.NoPair()
	}
	return nil, err
}

func (s pairSender) attempt(r *http.Request, content *body.Body, l *lease, harmless bool) result {
	if l.prefill == nil {
		s.Pair.NoPair()
		response, err := s.tryInRole(r, content, l, harmless)
		return result{lease: l, response: response, err: err}
	}
	outcome := s.tryPair(r, l)
	if getItAtOnce := s.Pair.NeedsPair(); getItAtOnce {
		outcome.partner = l.prefill
		if outcome.lease.cluster.role == balancing.Prefill {
			outcome.partner = l
		}
	}
	return outcome
}

// tryPair lets the engine's protocol make its calls. Only the server whose result the client gets counts as tried.
func (s pairSender) tryPair(r *http.Request, l *lease) result {
	s.Decompress = true // The usage of prefill is written into the answer.
	countBefore, triedBefore := s.count, len(s.tried)
	calls := newPairCalls(s.Attempts, r, l)
	sent := s.Pair.Send(r, pair.Pair{
		Servers: calls, PrefillAddress: l.prefill.Address, BootstrapPort: l.prefill.bootstrapPort,
		FirstToken: s.cluster.settings.Balancing.Timeouts.FirstToken,
	})
	if !calls.calledDecode {
		s.count, s.last = countBefore+1, ""
		l.release()
	}

	if sent.Role == balancing.Decode {
		if errors.Is(sent.Err, http1.ErrStale) { // The server may only have closed that connection.
			s.tried = s.tried[:len(s.tried)-1]
		}
		return result{lease: calls.decode, response: sent.Response, err: sent.Err}
	}
	s.tried = s.tried[:triedBefore]
	if sent.Err != nil || serverError(sent.Response) || l.prefill.reported == full {
		s.triedPrefill = append(s.triedPrefill, l.prefill.state)
	}
	if sent.Err != nil { // The call may go on in its goroutine, which owns the lease.
		return result{lease: calls.prefillWitness, err: sent.Err}
	}
	return result{lease: l.prefill, response: sent.Response}
}

func (s pairSender) hasAlternative() bool {
	if !s.Pair.NeedsPair() {
		return s.alone().hasAlternative()
	}
	_, isHealthy := s.cluster.hasPair(s.Attempts)
	return isHealthy
}

func (s pairSender) hasTriedAll() bool {
	hasTriedAny := len(s.tried)+len(s.triedPrefill) > 0
	if !s.Pair.NeedsPair() || !hasTriedAny {
		return s.alone().hasTriedAll()
	}
	found, _ := s.cluster.hasPair(s.Attempts)
	return !found
}

// canMoveStream is false because a pair.Request ends with the headers of its response.
func (pairSender) canMoveStream() bool { return false }
