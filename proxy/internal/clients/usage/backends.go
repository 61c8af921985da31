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

// memoryTime is how long it is believed what a backend did with the option. A rollout can bring another engine.
const memoryTime = 10 * time.Minute

// Backends keeps one option that the data plane adds from doing harm. Its zero value is ready for use.
type Backends struct {
	mu sync.RWMutex
	// known has the time of each fact.
	known map[optionSupport]time.Time
}

// optionSupport says that a backend, or one of its servers, has accepted or refused the option.
type optionSupport struct {
	backend, server string
	accepted        bool
}

// Sender sends a request with or without the option, and returns the server that has answered, if it knows.
type Sender func(withOption bool) (r *http.Response, server string, err error)

// Send sends a request with the option. A backend that refuses it gets the request again without the option, and later
// ones at once. The last call of send gave the result.
func (b *Backends) Send(backend string, call *responsewatch.Call, send Sender) (*http.Response, error) {
	refused, accepted := optionSupport{backend: backend}, optionSupport{backend: backend, accepted: true}
	known := b.knows(refused, memoryTime)
	r, server, err := send(!known)
	if known || err != nil {
		return r, err
	}
	byServer := optionSupport{backend, server, true}
	r, suspected := suspectsOption(r, call, b.knows(byServer, memoryTime))
	if !suspected {
		if streams(r, call) && !b.knows(byServer, memoryTime/10) {
			b.learn(accepted, byServer)
		}
		return r, nil
	}
	_ = r.Body.Close() // Nobody reads it.
	// A client must not turn counting off for all. An error event can quote its request, and it can send one that fails anyway
	// or is no stream.
	proves := call.Failure == nil && !b.knows(accepted, memoryTime)
	call.Corrected = true
	r, _, err = send(false)
	if proves && err == nil && streams(r, call) {
		b.learn(refused)
	}
	return r, err
}

func streams(r *http.Response, call *responsewatch.Call) bool {
	return r.StatusCode == http.StatusOK && sse.Is(r.Header) && call.Failure == nil
}

// suspectsOption reports whether the option can be to blame for a response. The one that it returns takes the place of r.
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

// learn also forgets what is too old, and so the backends and servers that are gone.
func (b *Backends) learn(facts ...optionSupport) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.known == nil {
		b.known = map[optionSupport]time.Time{}
	}
	now := time.Now()
	maps.DeleteFunc(b.known, func(_ optionSupport, at time.Time) bool { return now.Sub(at) >= memoryTime })
	for _, f := range facts {
		b.known[f] = now
	}
}
