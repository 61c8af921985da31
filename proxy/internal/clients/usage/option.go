package usage

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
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
	return without(event, "usage")
}

// withoutUsage returns what a client gets of the event that AskForUsage has added, and of the finish before it, which can be nil.
// Without the option there is no such event. llama.cpp then has its timings in the finish, and vLLM its fingerprint, so the
// members that the finish lacks go back there. vLLM sends its metrics only because of the option.
//
// No choice is made up for them: OpenAI's SDK for Go takes the finish reason from the last choice, and other clients act on
// each one that has a reason.
func withoutUsage(finish, added sse.Event) sse.Event {
	event := gjson.ParseBytes(added.Data())
	if finish == nil && event.Get("timings").Exists() {
		return without(event, "usage")
	}
	if finish == nil {
		return nil
	}
	for name, value := range event.ForEach {
		path := gjson.Escape(name.Str)
		isOfOption := name.Str == "usage" || name.Str == "choices" || name.Str == "metrics"
		isNew := gjson.GetBytes(finish.Data(), path).Type == gjson.Null || name.Str == "timings"
		if isOfOption || !isNew || value.Type == gjson.Null {
			continue
		}
		if data, err := sjson.SetRawBytes(finish.Data(), path, []byte(value.Raw)); err == nil {
			finish = eventWith(data)
		}
	}
	return finish
}

// without returns an event without one of its members.
func without(event gjson.Result, member string) sse.Event {
	data := []byte("{")
	for name, value := range event.ForEach {
		if name.Str != member {
			data = fmt.Appendf(data, "%s:%s,", name.Raw, value.Raw)
		}
	}
	return eventWith(append(bytes.TrimSuffix(data, []byte(",")), '}'))
}

// eventWith returns an event with JSON in one line.
func eventWith(data []byte) sse.Event {
	return fmt.Appendf(nil, "data: %s\n\n", bytes.ReplaceAll(data, []byte("\n"), nil))
}
