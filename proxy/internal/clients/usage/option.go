package usage

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// maxOptions is the size in bytes of the largest stream_options value that is preserved when the proxy adds an option.
// A larger value is replaced.
const maxOptions = 4 << 10

// finalOption and runningOption are the fields of stream_options that request the usage at the end of a stream and in
// each event, respectively.
const finalOption, runningOption = "include_usage", "continuous_usage_stats"

// AskForUsage returns a copy of a streaming request that asks for the usage at the end of the stream, and the usage
// that must then be hidden from the client. The returned request is nil if no change is needed.
func AskForUsage(o *inference.Operation, p *payload.Request) (*payload.Request, Hidden) {
	// The other APIs always report their usage, and reject the option.
	if p.Form || !o.UsageOnRequest || !p.Bool(payload.Stream) {
		return nil, HideNothing
	}
	if hasOption(p, runningOption) {
		return withOption(p, finalOption), HideFinal | hideUnlocked
	}
	return withOption(p, finalOption), HideFinal
}

// AskForRunningUsage is like AskForUsage, but asks for the usage in every event. That reveals the cached tokens even if
// the client cancels the stream. vLLM reports cached tokens early only in a chat completion, and only if the request
// also asks for the final usage.
func AskForRunningUsage(o *inference.Operation, p *payload.Request) (*payload.Request, Hidden) {
	if p.Form || o.Name != inference.Chat || !p.Bool(payload.Stream) || !hasOption(p, finalOption) || hasOption(p, runningOption) {
		return nil, HideNothing
	}
	return withOption(p, runningOption), HideRunning
}

func hasOption(p *payload.Request, name string) bool {
	return payload.Inner(gjson.ParseBytes(p.Raw(payload.StreamOptions)), name).Bool()
}

// withOption returns a copy of the request with the named field of stream_options set to true, or nil if the field is
// already true.
func withOption(p *payload.Request, name string) *payload.Request {
	value := []byte(`{"` + name + `":true}`)
	var options map[string]json.RawMessage
	if raw := p.Raw(payload.StreamOptions); len(raw) > 0 && len(raw) <= maxOptions && json.Unmarshal(raw, &options) == nil && options != nil {
		if string(options[name]) == "true" {
			return nil
		}
		options[name] = json.RawMessage("true")
		value, _ = json.Marshal(options) // This cannot fail, because the values were just parsed as JSON.
	}
	return p.With(payload.Edit{Field: payload.StreamOptions, Value: value})
}

// Hidden is a set of flags for the usage that must be removed from a stream, because the server sends it only as a
// result of an option that the proxy added.
type Hidden uint8

const (
	// HideFinal hides the usage event at the end of the stream.
	HideFinal Hidden = 1 << iota
	// HideRunning hides the token usage so far that each event reports.
	HideRunning
	// hideUnlocked hides the running usage that the proxy's option enables as a side effect. It applies if the client
	// asked only for the running usage, which vLLM sends only if the final usage is requested too.
	hideUnlocked

	// HideNothing forwards the stream unchanged. It applies if the proxy did not modify the request.
	HideNothing Hidden = 0
)

// fromChoice returns an event as the client should see it. It removes the running token usage if h hides that usage.
// The event must not be the final usage event.
func (h Hidden) fromChoice(e sse.Event) sse.Event {
	if h&(HideRunning|hideUnlocked) == 0 || !hasCounts(e) {
		return e
	}
	event := pythonjson.Parse(e.Data())
	// Keep a usage that the server would have sent anyway. SGLang, recognized by matched_stop, honors the client's
	// option on its own. llama.cpp, recognized by timings, does not need an option.
	sentAnyway := h&hideUnlocked != 0 && event.Get("choices.0.matched_stop").Exists() || event.Get("timings").Exists()
	if sentAnyway || !event.Get("usage").IsObject() {
		return e
	}
	return without(event, "usage")
}

// withoutUsage returns the event that the client gets instead of two events at the end of a stream. The added argument
// is the final usage event that AskForUsage caused. The finish argument is the finish event before it, and can be nil.
//
// Without the usage option, there would be no added event: llama.cpp would put its timings in the finish event, and
// vLLM its fingerprint. So the fields that the finish event lacks are moved back there. vLLM's metrics are dropped,
// because vLLM sends them only as a result of the option.
//
// The moved fields are not sent with a made-up choice, because OpenAI's Go SDK takes the finish reason from the last
// choice, and other clients act on every choice that has a reason.
func withoutUsage(finish, added sse.Event) sse.Event {
	event := pythonjson.Parse(added.Data())
	if finish == nil && event.Get("timings").Exists() {
		return without(event, "usage")
	}
	if finish == nil {
		return nil
	}
	for name, value := range event.ForEach {
		path := gjson.Escape(name.Str)
		isOfOption := name.Str == "usage" || name.Str == "choices" || name.Str == "metrics"
		isNew := pythonjson.Get(finish.Data(), path).Type == gjson.Null || name.Str == "timings"
		if isOfOption || !isNew || value.Type == gjson.Null {
			continue
		}
		if data, err := sjson.SetRawBytes(pythonjson.Mask(finish.Data()), path, []byte(value.Raw)); err == nil {
			finish = eventWith(data)
		}
	}
	return finish
}

// without returns an SSE event with the JSON object in event, minus the named top-level field.
func without(event gjson.Result, field string) sse.Event {
	data := []byte("{")
	for name, value := range event.ForEach {
		if name.Str != field {
			data = fmt.Appendf(data, "%s:%s,", name.Raw, value.Raw)
		}
	}
	return eventWith(append(bytes.TrimSuffix(data, []byte(",")), '}'))
}

// eventWith returns an SSE event that carries the JSON in data on a single line, with its non-finite numbers restored.
func eventWith(data []byte) sse.Event {
	return fmt.Appendf(nil, "data: %s\n\n", bytes.ReplaceAll(pythonjson.Unmask(data), []byte("\n"), nil))
}
