package usage

import (
	"encoding/json"
	"fmt"
	"maps"
	"strings"
	"sync"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/sse"
)

// maxOptions is the size of the largest stream_options that are kept.
const maxOptions = 4 << 10

// AskForUsage returns a request whose stream will end with the usage, or nil if the request needs no change.
func AskForUsage(o *inference.Operation, p *payload.Request) *payload.Request {
	// The other APIs always report it, and refuse the option.
	if p.Form || !o.UsageOnRequest || !p.Bool(payload.Stream) {
		return nil
	}
	value := []byte(`{"include_usage":true}`)
	var options map[string]json.RawMessage
	if raw := p.Raw(payload.StreamOptions); len(raw) > 0 && len(raw) <= maxOptions && json.Unmarshal(raw, &options) == nil && options != nil {
		if string(options["include_usage"]) == "true" {
			return nil
		}
		options["include_usage"] = json.RawMessage("true")
		value, _ = json.Marshal(options) // They were just parsed.
	}
	return p.With(payload.Edit{Member: payload.StreamOptions, Value: value})
}

// NamesOption reports whether the text of an error is about what AskForUsage adds.
func NamesOption(text string) bool {
	return strings.Contains(text, "stream_options") || strings.Contains(text, "include_usage")
}

// envelope has the members that say nothing which earlier chunks did not.
var envelope = map[string]bool{
	"id": true, "object": true, "created": true, "model": true, "system_fingerprint": true, "service_tier": true, "obfuscation": true,
}

// withoutUsage returns the rest of the event that AskForUsage has added, or nil if that has no news. llama.cpp moves its
// timings there. The rest gets an empty choice: a client that has not asked for this event expects one in each.
func withoutUsage(e sse.Event) sse.Event {
	event := gjson.ParseBytes(e.Data())
	rest, news := []byte(`data: {"choices":[{"index":0,"delta":{},"finish_reason":null}]`), false
	if event.Get("object").Str == "text_completion" {
		rest = []byte(`data: {"choices":[{"index":0,"text":"","finish_reason":null}]`)
	}
	for name, value := range event.ForEach {
		if name.Str != "usage" && name.Str != "choices" {
			rest = fmt.Appendf(rest, ",%s:%s", name.Raw, strings.ReplaceAll(value.Raw, "\n", ""))
			news = news || !envelope[name.Str] && value.Type != gjson.Null
		}
	}
	if !news {
		return nil
	}
	return append(rest, "}\n\n"...)
}

// Stance is what a backend does with the option that AskForUsage adds.
type Stance int

// Unknown is that of a backend which has not been asked lately.
const (
	Unknown Stance = iota
	Accepts
	Refuses
)

// stanceTime is how long a Stance is believed. A rollout can bring another engine.
const stanceTime = 10 * time.Minute

// Stances remembers those of backends by name. Its zero value is ready for use.
type Stances struct {
	mu    sync.RWMutex
	known map[string]learned
}

type learned struct {
	Stance
	at time.Time
}

// Of returns the Stance of a backend.
func (s *Stances) Of(backend string) Stance {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if l := s.known[backend]; time.Since(l.at) < stanceTime {
		return l.Stance
	}
	return Unknown
}

// Set notes the Stance of a backend, and forgets those that are too old.
func (s *Stances) Set(backend string, stance Stance) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.known == nil {
		s.known = map[string]learned{}
	}
	maps.DeleteFunc(s.known, func(_ string, l learned) bool { return time.Since(l.at) >= stanceTime })
	s.known[backend] = learned{stance, time.Now()}
}
