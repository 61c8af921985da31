package usage

import (
	"bytes"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// textKeys are the suffixes of the JSON keys under which responses and stream events carry generated text.
var textKeys = [...][]byte{
	[]byte(`content":`), []byte(`text":`), []byte(`delta":`), []byte(`reasoning":`), []byte(`arguments":`),
	[]byte(`thinking":`), []byte(`partial_json":`), []byte(`refusal":`),
}

// maxTextKey is an upper bound for the length of the textKeys.
const maxTextKey = 16

// events counts the output in a stream of events. Most events carry one token and no usage, so they are only searched,
// not parsed.
type events struct {
	// count is the number of events with text since the server last reported its output tokens, and size is the size of
	// that text in bytes.
	count, size int64
	// key is the index in textKeys of the key that matched last, and offset is where that key ended in the event. The
	// next event is checked there first. offset is reset after an event that had to be parsed.
	key, offset int
	// total is the number of events with text in the whole stream, plus the number of token IDs that were streamed
	// without text.
	total int64
	// outputs holds the running count of output tokens for each choice. It is nil unless the proxy has asked for the
	// running usage of a request with several choices.
	outputs []int64
	// done is true once the server has announced the end of the stream. summed is true if the last usage that the
	// server sent covers the whole request.
	done, summed bool
}

// lastEvents are the event types that end a stream in the APIs that do not send [DONE].
var lastEvents = map[string]bool{"message_stop": true, "response.completed": true, "response.incomplete": true}

// read counts the text and the usage in an event. It reports whether this is the final event that stream_options adds,
// which has a usage and no choices.
func (s *events) read(e sse.Event, r *report) (final bool) {
	if size, unseen := s.text(e); size > 0 {
		s.add(1, size)
		if !hasCounts(unseen) {
			return false
		}
	} else if bytes.Contains(e, []byte(`"token_ids":[`)) {
		s.add(pythonjson.Get(e.Data(), "choices.0.token_ids.#").Int(), 0) // vLLM can stream token IDs without their text.
	}
	s.offset = 0
	data := e.Data()
	if string(data) == "[DONE]" {
		s.done = true
		return false
	}
	event := pythonjson.Parse(data)
	s.done = s.done || lastEvents[event.Get("type").Str]
	if index := event.Get("index"); index.Type == gjson.Number && !event.Get("type").Exists() {
		r.switchTo(index.Int()) // Here, index identifies a completion in a batch. In events with a type, it numbers the content blocks of one completion instead.
	} else if event.Get("object").Str == "text_completion" && event.Get("timings").Exists() {
		r.switchTo(event.Get("choices.0.index").Int()) // llama.cpp reports the tokens of each choice separately.
	}
	if r.stored != nil {
		for name, value := range event.Get("response").ForEach {
			r.stored.readField(name.Str, value)
		}
	}
	usage, choices, before := false, false, r.Output
	event.ForEach(func(name, value gjson.Result) bool {
		usage = usage || name.Str == "usage" && value.IsObject()
		choices = choices || name.Str == "choices" && value.Get("0").Exists() || name.Str == "error"
		r.readField(name.Str, value)
		return true
	})
	if usage && choices && s.outputs != nil && !r.nonFiniteOutput {
		r.Output = s.sumOverChoices(e, min(max(0, event.Get("usage.completion_tokens").Int()), maxCount))
	}
	if r.Output != before || usage && !choices && r.hasOutput && !r.nonFiniteOutput {
		s.count, s.size = 0, 0
		s.summed = usage && !choices || event.Get("response.usage").IsObject()
	}
	return usage && !choices
}

// readRunning is a fast path of the read method, for streams that report a running usage. It handles the typical event,
// in which only the text and the output count are new, and returns the byte range of the event's usage field. For any
// other event, it counts nothing and end is 0.
func (s *events) readRunning(e sse.Event, r *report) (start, end int) {
	if size, _ := s.text(e); size == 0 || !r.hasInput || s.finishesChoice(e) {
		return 0, 0
	}
	start, end, output := findUsage(e[s.offset:])
	if end == 0 {
		return 0, 0
	}
	r.Output = s.sumOverChoices(e, output)
	s.count, s.size, s.total = 0, 0, s.total+1
	return s.offset + start, s.offset + end
}

// sumOverChoices returns the number of output tokens in the whole stream. The output argument is the running count in
// the event, which covers only that event's choice.
func (s *events) sumOverChoices(e sse.Event, output int64) (sum int64) {
	if s.outputs == nil {
		return output
	}
	s.outputs[pythonjson.Get(e.Data(), "choices.0.index").Uint()%uint64(len(s.outputs))] = output
	for _, n := range s.outputs {
		sum += n
	}
	return sum
}

// findUsage returns the byte range of the usage field in p, including the comma before it, and the field's count of
// output tokens. It recognizes only the exact formatting of vLLM and SGLang, which cannot occur in generated text
// because quotes are escaped there. end is 0 if the field is missing or reports no output.
func findUsage(p []byte) (start, end int, output int64) {
	const field, rareEnd = `,"usage":{`, `ge":{` // A byte search is faster if the pattern's first letter is rare.
	before, usage, found := bytes.Cut(p, []byte(rareEnd))
	end = len(before) + len(rareEnd)
	if !found || !bytes.HasSuffix(p[:end], []byte(field)) {
		return 0, 0, 0
	}
	size := sizeOfOpenObject(usage)
	_, digits, _ := bytes.Cut(usage[:size], []byte(`completion_tokens":`))
	for i := 0; i < len(digits) && '0' <= digits[i] && digits[i] <= '9'; i++ {
		output = min(10*output+int64(digits[i]-'0'), maxCount)
	}
	if output == 0 {
		return 0, 0, 0
	}
	return end - len(field), end + size, output
}

// sizeOfOpenObject returns how many bytes of p belong to a JSON object whose opening brace precedes p, or 0 if the
// object does not end in p. The object's strings must not contain braces.
func sizeOfOpenObject(p []byte) (size int) {
	for depth := 1; depth > 0; {
		n := bytes.IndexByte(p[size:], '}') + 1
		if n == 0 {
			return 0
		}
		depth += bytes.Count(p[size:size+n], []byte("{")) - 1
		size += n
	}
	return size
}

// finishesChoice reports whether e, which must be the last event that was read, has a finish reason. Most servers put
// the reason after the text, so the search starts there.
func (s *events) finishesChoice(e sse.Event) bool {
	name := []byte(`h_reason":`) // A byte search is faster if the pattern's first letter is rare.
	_, reason, found := bytes.Cut(e[s.offset:], name)
	if !found {
		_, reason, _ = bytes.Cut(e[:s.offset], name)
	}
	return stringSize(reason) > 0 // Some servers send an empty finish reason with each token, instead of null.
}

// readLine counts the generated text in one line of an Ollama stream, given the value of the field that contains the
// text. This is needed because SGLang does not report token counts in these streams.
func (s *events) readLine(value gjson.Result) {
	size := len(value.Str)
	if value.IsObject() {
		size = len(value.Get("content").Str) + len(value.Get("thinking").Str) + len(value.Get("tool_calls.0").Raw)
	}
	if size > 0 {
		s.add(1, size)
	}
}

// add records generated output that consists of at least the given number of tokens and is size bytes long.
func (s *events) add(tokens int64, size int) {
	s.count, s.size, s.total = s.count+tokens, s.size+int64(size), s.total+tokens
}

// unreported estimates the output tokens that the server has streamed but not reported. It also considers the text's
// size, because an event can contain several tokens.
func (s *events) unreported() int64 { return max(s.count, s.size/(bytesPerToken+1)) }

// hasCounts reports whether p may contain token counts. It looks for names such as prompt_tokens and
// prompt_per_token_ms.
func hasCounts(p []byte) bool { return bytes.Contains(p, []byte("_token")) }

// text returns the size of the generated text in an event, and the part of the event that must still be searched for
// token counts.
func (s *events) text(e sse.Event) (size int, unseen []byte) {
	// The events of a stream are usually identical up to their text, so try the previous event's offset first.
	if s.offset < len(e) && bytes.HasSuffix(e[:s.offset], textKeys[s.key]) {
		size = stringSize(e[s.offset:])
		if size > 0 {
			return size, e[s.offset:]
		}
	}
	if repeatsText(e) {
		return 0, e
	}
	for range textKeys {
		for rest, found := []byte(e), true; found; {
			_, rest, found = bytes.Cut(rest, textKeys[s.key])
			size = stringSize(rest)
			if size > 0 {
				s.offset = len(e) - len(rest)
				return size, e
			}
		}
		s.key = (s.key + 1) % len(textKeys)
	}
	return 0, e
}

// repeatsText reports whether e is a Responses API event other than a delta. These events repeat the text of earlier
// events, which must not be counted twice.
func repeatsText(e sse.Event) bool {
	if !bytes.Contains(e, []byte(`"response.`)) {
		return false
	}
	kind := pythonjson.Get(e.Data(), "type").Str
	return strings.HasPrefix(kind, "response.") && !strings.HasSuffix(kind, ".delta")
}

// stringSize returns the decoded UTF-8 size of the JSON string at the start of p, or 0 if p does not start with a
// string.
func stringSize(p []byte) (size int) {
	p = bytes.TrimPrefix(p, []byte(" "))
	if len(p) == 0 || p[0] != '"' {
		return 0
	}
	for i := 1; i < len(p) && p[i] != '"'; {
		length, meant := 1, 1
		if p[i] == '\\' {
			length, meant = payload.EscapeSize(p[i:])
		}
		i, size = i+length, size+meant
	}
	return size
}
