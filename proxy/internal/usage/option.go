package usage

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"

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

// Hidden is the usage that a stream has only because of AskForUsage.
type Hidden int

const (
	// HideNothing is for a request that was sent as it came.
	HideNothing Hidden = iota
	// HideFinal is for the event that ends the stream.
	HideFinal
	// HideAll is also for the usage in each event. vLLM obeys continuous_usage_stats only together with include_usage.
	HideAll
)

// HiddenFrom returns what a client has not asked for, given its request before AskForUsage.
func HiddenFrom(unasked *payload.Request) Hidden {
	if payload.Inner(gjson.ParseBytes(unasked.Raw(payload.StreamOptions)), "continuous_usage_stats").Bool() {
		return HideAll
	}
	return HideFinal
}

// withoutContinuousUsage returns an event as it would be without include_usage. SGLang, whose choices have matched_stop,
// and llama.cpp, which has timings, send their usage anyway.
func withoutContinuousUsage(e sse.Event) sse.Event {
	event := gjson.ParseBytes(e.Data())
	sentAnyway := event.Get("choices.0.matched_stop").Exists() || event.Get("timings").Exists()
	if sentAnyway || !event.Get("usage").IsObject() {
		return e
	}
	rest := []byte("data: {")
	for name, value := range event.ForEach {
		if name.Str != "usage" {
			rest = fmt.Appendf(rest, "%s:%s,", name.Raw, strings.ReplaceAll(value.Raw, "\n", ""))
		}
	}
	return append(bytes.TrimSuffix(rest, []byte(",")), "}\n\n"...)
}

// envelope has the members that say nothing which earlier chunks did not.
var envelope = map[string]bool{
	"id": true, "object": true, "created": true, "model": true, "system_fingerprint": true, "service_tier": true, "obfuscation": true,
	"request_id": true, "output_mode": true,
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
