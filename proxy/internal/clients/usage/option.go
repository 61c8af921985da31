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

// The members of stream_options that ask for the usage at the end of a stream, and in each of its events.
const finalOption, runningOption = "include_usage", "continuous_usage_stats"

// AskForUsage returns a request whose stream will end with the usage, and what its client must not see of the answer. The request is
// nil if it needs no change.
func AskForUsage(o *inference.Operation, p *payload.Request) (*payload.Request, Hidden) {
	// The other APIs always report it, and refuse the option.
	if p.Form || !o.UsageOnRequest || !p.Bool(payload.Stream) {
		return nil, HideNothing
	}
	if hasOption(p, runningOption) {
		return withOption(p, finalOption), HideFinal | hideUnlocked
	}
	return withOption(p, finalOption), HideFinal
}

// AskForRunningUsage is AskForUsage for the usage in each event, which tells the cached tokens of a stream that its client stops.
// vLLM reports those early only in a chat, and only if the request asks for the final usage too.
func AskForRunningUsage(o *inference.Operation, p *payload.Request) (*payload.Request, Hidden) {
	if p.Form || o.Name != inference.Chat || !p.Bool(payload.Stream) || !hasOption(p, finalOption) || hasOption(p, runningOption) {
		return nil, HideNothing
	}
	return withOption(p, runningOption), HideRunning
}

func hasOption(p *payload.Request, name string) bool {
	return payload.Inner(gjson.ParseBytes(p.Raw(payload.StreamOptions)), name).Bool()
}

// withOption returns nil if the request has the option already.
func withOption(p *payload.Request, name string) *payload.Request {
	value := []byte(`{"` + name + `":true}`)
	var options map[string]json.RawMessage
	if raw := p.Raw(payload.StreamOptions); len(raw) > 0 && len(raw) <= maxOptions && json.Unmarshal(raw, &options) == nil && options != nil {
		if string(options[name]) == "true" {
			return nil
		}
		options[name] = json.RawMessage("true")
		value, _ = json.Marshal(options) // They were just parsed.
	}
	return p.With(payload.Edit{Field: payload.StreamOptions, Value: value})
}

// Hidden is the set of usages that a stream has only because the data plane has asked for them.
type Hidden uint8

const (
	// HideFinal is for the event that ends the stream.
	HideFinal Hidden = 1 << iota
	// HideRunning is for the usage in each event.
	HideRunning
	// hideUnlocked is for a client that has asked only for the running usage, which vLLM sends only together with the final one.
	hideUnlocked

	// HideNothing is for a request that was sent as it came.
	HideNothing Hidden = 0
)

// fromChoice returns what a client gets of an event other than the final usage.
func (h Hidden) fromChoice(e sse.Event) sse.Event {
	if h&(HideRunning|hideUnlocked) == 0 || !hasCounts(e) {
		return e
	}
	event := gjson.ParseBytes(e.Data())
	// SGLang, whose choices have matched_stop, obeys the client's option alone. llama.cpp, which has timings, needs no option.
	sentAnyway := h&hideUnlocked != 0 && event.Get("choices.0.matched_stop").Exists() || event.Get("timings").Exists()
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
