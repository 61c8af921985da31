package upstream

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/http1"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// pairSender sends requests to a model that has prefill and decode servers. If a request does not suit a pair, or no
// pair is available, it goes to a decode server alone, provided that the engine can work without prefill.
type pairSender struct{ *Delivery }

func (s pairSender) alone() plainSender { return plainSender(s) }

func (s pairSender) pick(first uint64) (*assignment, error) {
	if !s.request.Pair.WantsPair() {
		return s.alone().pick(first)
	}
	a, err := s.cluster.pickPair(s.Delivery, first)
	if err == nil || errors.Is(err, ErrOverloaded) {
		return a, err
	}
	if !s.request.Pair.NeedsPair() {
		return s.alone().pick(first)
	}
	if len(s.cluster.servers) > 0 {
		s.request.Pair.NoPair()
	}
	return nil, err
}

func (s pairSender) send(r *http.Request, content *body.Body, a *assignment, harmless bool) result {
	if a.prefill == nil {
		s.request.Pair.NoPair()
		response, err := s.attemptInRole(r, content, a, harmless)
		return result{assignment: a, response: response, err: err}
	}
	outcome := s.attemptPair(r, a)
	if isSentToBothAtOnce := s.request.Pair.NeedsPair(); isSentToBothAtOnce {
		outcome.partner = a.prefill
		if outcome.assignment.cluster.role == balancing.Prefill {
			outcome.partner = a
		}
	}
	return outcome
}

// attemptPair sends the request to a prefill-decode pair, using the engine's protocol. Only the server whose result is
// returned counts as tried.
func (s pairSender) attemptPair(r *http.Request, a *assignment) result {
	s.request.Decompress = true // Decompress the response, because the prefill server's token usage has to be written into it.
	countBefore, triedBefore := s.count, len(s.tried)
	calls := newPairCalls(s.Delivery, r, a)
	sent := s.request.Pair.Send(r, prefilldecode.Pair{
		Servers: calls, PrefillAddress: a.prefill.Address, BootstrapPort: a.prefill.bootstrapPort,
		PrefillRank: a.prefill.Rank, PrefillRanks: len(a.prefill.port.records),
		FirstToken: s.cluster.settings.Balancing.Timeouts.FirstToken,
	})
	if !calls.calledDecode {
		s.count, s.last, s.lastID = countBefore+1, "", 0
		a.release()
	}

	if sent.Role == balancing.Decode {
		if errors.Is(sent.Err, http1.ErrStale) { // The server may have closed only that connection, so it can be tried again.
			s.tried = s.tried[:len(s.tried)-1]
		}
		return result{assignment: calls.decode, response: sent.Response, err: sent.Err}
	}
	s.tried = s.tried[:triedBefore]
	if sent.Err != nil || health.IsServerError(sent.Response) || a.prefill.reported == resend.Full {
		s.triedPrefill = append(s.triedPrefill, a.prefill.Record)
	}
	if sent.Err != nil { // The prefill call may still be running in its own goroutine, which owns the assignment.
		return result{assignment: calls.prefillObserver, err: sent.Err}
	}
	return result{assignment: a.prefill, response: sent.Response}
}

func (s pairSender) hasAlternative() bool {
	if !s.request.Pair.NeedsPair() {
		return s.alone().hasAlternative()
	}
	_, isHealthy := s.hasPair()
	return isHealthy
}

func (s pairSender) hasTriedAll() bool {
	hasTriedAny := len(s.tried)+len(s.triedPrefill) > 0
	if !s.request.Pair.NeedsPair() || !hasTriedAny {
		return s.alone().hasTriedAll()
	}
	found, _ := s.hasPair()
	return !found
}

func (s pairSender) hasPair() (found, isHealthy bool) {
	request := s.pickRequest(0)
	return s.cluster.picker.HasPair(&request, s.request.Pair.NeedsPair())
}

func (pairSender) isPaired() bool { return true }
