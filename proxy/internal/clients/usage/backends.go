package usage

import (
	"maps"
	"net/http"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// optionSupportTTL is how long the proxy remembers whether a backend accepts stream_options. The knowledge expires
// because a rollout can change the engine.
const optionSupportTTL = 10 * time.Minute

// Backends remembers which backends reject a usage option that the proxy adds to stream_options, so that adding the
// option does not break their requests. The zero value is ready for use.
type Backends struct {
	mu sync.RWMutex
	// known records when a backend or a server was observed to accept or reject the usage option.
	known map[optionSupport]time.Time
}

// optionSupport records that a backend, or one of its servers, has accepted or rejected the usage option in
// stream_options.
type optionSupport struct {
	backend, server string
	accepted        bool
}

// Sender sends a request with or without the usage option. It returns the response and, if known, the server that
// responded.
type Sender func(withOption bool) (r *http.Response, server string, err error)

// Send sends a request with the usage option in stream_options. If the backend appears to reject the option, Send
// repeats the request without it. Once a rejection is confirmed, later requests omit the option for optionSupportTTL.
// The result comes from the last call to send.
func (b *Backends) Send(backend string, call *responsewatch.Call, send Sender) (*http.Response, error) {
	rejected, accepted := optionSupport{backend: backend}, optionSupport{backend: backend, accepted: true}
	known := b.knows(rejected, optionSupportTTL)
	r, server, err := send(!known)
	if known || err != nil {
		return r, err
	}
	byServer := optionSupport{backend, server, true}
	r, suspected := suspectsOption(r, call, b.knows(byServer, optionSupportTTL))
	if !suspected {
		if streams(r, call) && !b.knows(byServer, optionSupportTTL/10) {
			b.learn(accepted, byServer)
		}
		return r, nil
	}
	_ = r.Body.Close() // The response is discarded.
	// One client must not be able to turn token counting off for all clients. An error event can quote the client's
	// request, and a client can send a request that fails anyway or is not streamed. None of these cases proves that
	// the backend rejects the option.
	proves := call.Failure == nil && !b.knows(accepted, optionSupportTTL)
	call.Corrected = true
	r, _, err = send(false)
	if proves && err == nil && streams(r, call) {
		b.learn(rejected)
	}
	return r, err
}

func streams(r *http.Response, call *responsewatch.Call) bool {
	return r.StatusCode == http.StatusOK && sse.Is(r.Header) && call.Failure == nil
}

// suspectsOption reports whether the usage option may have caused an error response. It can read from r's body, so the
// caller must use the returned response instead of r.
func suspectsOption(r *http.Response, call *responsewatch.Call, acceptedBefore bool) (_ *http.Response, suspected bool) {
	var text string
	if r.StatusCode >= http.StatusBadRequest {
		text, r = responsewatch.Refusal(r)
	} else if call.Failure != nil {
		text = call.Failure.Message
	}
	return r, resend.WithoutUsageOption(r.StatusCode, text, acceptedBefore)
}

func (b *Backends) knows(f optionSupport, within time.Duration) bool {
	b.mu.RLock()
	defer b.mu.RUnlock()
	at, ok := b.known[f]
	return ok && time.Since(at) < within
}

// learn records that the facts were observed now. It also drops expired facts, which cleans up after backends and
// servers that no longer exist.
func (b *Backends) learn(facts ...optionSupport) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.known == nil {
		b.known = map[optionSupport]time.Time{}
	}
	now := time.Now()
	maps.DeleteFunc(b.known, func(_ optionSupport, at time.Time) bool { return now.Sub(at) >= optionSupportTTL })
	for _, f := range facts {
		b.known[f] = now
	}
}
