package usage

import (
	"maps"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/sse"
)

// stance is what a backend does with the option that AskForUsage adds.
type stance int

const (
	unknown stance = iota
	accepts
	refuses
)

// stanceTime is how long a stance is believed. A rollout can bring another engine.
const stanceTime = 10 * time.Minute

// Backends keeps the option that AskForUsage adds from doing harm. Its zero value is ready for use.
type Backends struct {
	mu    sync.RWMutex
	known map[string]learned
}

type learned struct {
	stance
	at time.Time
}

// Send sends a request with the option. A backend that refuses it gets the request again as the client sent it, and later
// ones at once. The last call of send gave the result.
func (b *Backends) Send(backend string, call *engine.Call, send func(withOption bool) (*http.Response, error)) (*http.Response, error) {
	known := b.stanceOf(backend)
	if known == refuses {
		return send(false)
	}
	r, err := send(true)
	if err != nil {
		return nil, err
	}
	r, suspected := suspectsOption(r, call, known)
	if !suspected {
		if known == unknown && streams(r, call) {
			b.learn(backend, accepts)
		}
		return r, nil
	}
	_ = r.Body.Close() // Nobody reads it.
	// Only a stream proves it. With a request that fails anyway, or is no stream, a client could turn counting off.
	if r, err = send(false); err == nil && streams(r, call) {
		b.learn(backend, refuses)
	}
	return r, err
}

func streams(r *http.Response, call *engine.Call) bool {
	return r.StatusCode == http.StatusOK && sse.Is(r.Header) && call.Failure == nil
}

// suspectsOption reports whether the option can be to blame for a response. The one that it returns takes the place of r.
func suspectsOption(r *http.Response, call *engine.Call, known stance) (_ *http.Response, suspected bool) {
	var text string
	if r.StatusCode >= http.StatusBadRequest {
		text, r = engine.Refusal(r)
	} else if call.Failure != nil {
		text = call.Failure.Message
	}
	named := strings.Contains(text, "stream_options") || strings.Contains(text, "include_usage")
	// Not every server says which member it refuses.
	invalid := r.StatusCode == http.StatusBadRequest || r.StatusCode == http.StatusUnprocessableEntity
	return r, named || invalid && known != accepts
}

func (b *Backends) stanceOf(backend string) stance {
	b.mu.RLock()
	defer b.mu.RUnlock()
	if l := b.known[backend]; time.Since(l.at) < stanceTime {
		return l.stance
	}
	return unknown
}

// learn also forgets what is too old, and so the backends that are gone.
func (b *Backends) learn(backend string, s stance) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.known == nil {
		b.known = map[string]learned{}
	}
	maps.DeleteFunc(b.known, func(_ string, l learned) bool { return time.Since(l.at) >= stanceTime })
	b.known[backend] = learned{s, time.Now()}
}
