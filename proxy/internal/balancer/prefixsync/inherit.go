package prefixsync

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/go-logr/logr"

	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

const (
	// maxDelay is the longest that copying a peer's prefix cache index keeps a new Pod from becoming Ready.
	maxDelay = 5 * time.Second
	// responseTimeout is how long a Pod waits for offers or for one response.
	responseTimeout = time.Second
	// maxAttempts is how many times a request is sent to one peer, because the relay can lose messages.
	maxAttempts = 2
	// handoffPeriod is how long a handoff can continue or begin after Inherit is called, even if the Pod is already
	// Ready. In an upgrade, the control plane has just elected a new leader, and a new Pod can reach that leader before
	// the old Pods have reconnected.
	handoffPeriod = time.Minute
)

// result is the outcome of a handoff attempt, as it appears in the metric's result label.
type result string

const (
	complete result = "complete"
	// incomplete means that the peers stopped responding or sent invalid data. The Pod uses the part that it received.
	incomplete result = "incomplete"
	// notOffered means that no peer has offered its index.
	notOffered result = "not_offered"
	// notNeeded means that no model uses the index, or that no peer has an older index.
	notNeeded result = "not_needed"
	// noPeers means that no other proxy Pod is connected, as after a restart of a Gateway's only Pod.
	noPeers result = "no_peers"
	// noControlPlane means that the Pod could not reach the control plane's leader.
	noControlPlane result = "no_control_plane"
)

var (
	errNoResponse  = errors.New("the peer does not respond")
	errBadResponse = errors.New("the response of the peer does not match the request")
)

// transfer tracks the progress of one handoff attempt.
type transfer struct {
	// left lists the servers that are not fully copied yet, and next is the next segment to request for left[0].
	left []Server
	next int
	// prefixes is the number of imported prefixes.
	prefixes int
	// err is the error from the last peer that was tried.
	err error
}

// Inherit copies the index of a peer, and returns when the Pod can become Ready. If that is before the copy is complete, the
// handoff continues in the background. Call Inherit once, when the Index has its servers.
func (h *Handoff) Inherit(ctx context.Context, log logr.Logger) {
	delay, ready := context.WithTimeout(ctx, maxDelay)
	defer ready()
	go func() {
		ctx, cancel := context.WithTimeout(ctx, handoffPeriod)
		defer cancel()
		began := time.Now()
		if len(h.index.Servers()) > 0 {
			h.exchange.awaitRelay(delay)
		}
		r, t := h.attempt(ctx)
		h.report(r, t, began, log)
		ready()
		for h.exchange.awaitChange(ctx) {
			began = time.Now()
			if r, t := h.attempt(ctx); r == complete || r == incomplete {
				h.report(r, t, began, log)
			}
		}
	}()
	<-delay.Done()
}

func (h *Handoff) report(r result, t transfer, began time.Time, log logr.Logger) {
	h.results.WithLabelValues(string(r)).Inc()
	log = log.WithValues("result", string(r), "prefixes", t.prefixes, "duration", time.Since(began).Round(time.Millisecond).String())
	if r == incomplete {
		log = log.WithValues("missingServers", len(t.left), "reason", t.err.Error())
	}
	log.Info("Finished the prefix cache handoff")
}

func (h *Handoff) attempt(ctx context.Context) (result, transfer) {
	select {
	case <-h.exchange.changed: // This attempt covers the pending change, so clear the signal to avoid another attempt.
	default:
	}
	t := transfer{left: h.index.Servers()}
	switch {
	case len(t.left) == 0:
		return notNeeded, t
	case !h.exchange.Joined():
		return noControlPlane, t
	case h.exchange.Peers() == 0:
		return noPeers, t
	}
	offers := h.collectOffers(ctx)
	if len(offers) == 0 {
		return notOffered, t
	}
	// Pods that start together must copy from an old Pod, and not from each other.
	offers = slices.DeleteFunc(offers, func(o *handoffMessage) bool { return o.Since >= h.since.Load() })
	if len(offers) == 0 {
		return notNeeded, t
	}
	slices.SortStableFunc(offers, func(a, b *handoffMessage) int { return cmp.Compare(a.Since, b.Since) })
	for _, offer := range offers {
		if t.err = h.copyFrom(ctx, offer.From, &t); t.err == nil {
			h.since.Store(offer.Since)
			return complete, t
		}
		t.next = 0 // The next peer's table can have a different size, so its segments can differ.
	}
	return incomplete, t
}

func (h *Handoff) collectOffers(ctx context.Context) (offers []*handoffMessage) {
	h.ask(ctx, &handoffMessage{}, func(offer *handoffMessage) bool {
		offers = append(offers, offer)
		return len(offers) >= min(h.exchange.Peers(), maxOffers)
	})
	return offers
}

// ask sends a request, and passes each response to isEnough until isEnough returns true or responseTimeout expires.
func (h *Handoff) ask(ctx context.Context, request *handoffMessage, isEnough func(*handoffMessage) bool) {
	ctx, cancel := context.WithTimeout(ctx, responseTimeout)
	defer cancel()
	for len(h.responses) > 0 { // Late responses to earlier requests must not fill the channel.
		<-h.responses
	}
	h.requests++
	request.Number = h.requests
	h.send(request)
	for {
		select {
		case <-ctx.Done():
			return
		case response := <-h.responses:
			if response.Number == h.requests && isEnough(response) {
				return
			}
		}
	}
}

func (h *Handoff) copyFrom(ctx context.Context, peer uint64, t *transfer) (err error) {
	for failures := 0; len(t.left) > 0 && err == nil; {
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case failures == maxAttempts:
			return errNoResponse
		}
		servers := t.left[:min(len(t.left), maxServers)]
		failures++
		h.ask(ctx, &handoffMessage{To: peer, Servers: servers, First: t.next}, func(response *handoffMessage) bool {
			failures, err = 0, h.accept(response, servers, t)
			return true
		})
	}
	return err
}

// accept validates a response and imports its segments. It accepts only segments of the requested servers, and at most
// prefix.MaxSegments for each. Each response must make progress, so every transfer ends.
func (h *Handoff) accept(response *handoffMessage, servers []Server, t *transfer) error {
	covered := len(response.Segments)
	if covered == 0 || covered > len(servers) || response.Complete != covered && response.Complete != covered-1 ||
		response.Complete == 0 && len(response.Segments[0]) == 0 {
		return errBadResponse
	}
	for i, segments := range response.Segments {
		if t.next += len(segments); t.next > prefix.MaxSegments {
			return errBadResponse
		}
		for _, segment := range segments {
			prefixes, err := h.index.Import(servers[i], segment)
			if err != nil {
				return err
			}
			t.prefixes += prefixes
		}
		if i < response.Complete {
			t.left, t.next = t.left[1:], 0
		}
	}
	return nil
}
