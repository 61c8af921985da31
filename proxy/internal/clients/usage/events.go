package usage

import (
	"bytes"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// textKeys are the ends of the names under which events have generated text.
var textKeys = [...][]byte{
	[]byte(`content":`), []byte(`text":`), []byte(`delta":`), []byte(`reasoning":`), []byte(`arguments":`),
	[]byte(`thinking":`), []byte(`partial_json":`), []byte(`refusal":`),
}

// maxTextKey is at least the size of each of the textKeys.
const maxTextKey = 16

// events follows a stream. Most events have one token and no counts, and are only searched, not parsed.
type events struct {
	// count is the number of events with text, and size that of its bytes, since the server last reported its output.
	count, size int64
	// key is the index of the last of the textKeys that was found, and offset where it ended in an event without counts.
	key, offset int
	// total is the number of all events with text.
	total int64
	// outputs has the running count of each answer, and is nil unless the data plane has asked for those of several.
	outputs []int64
	// done says that the server has announced the end, and summed that its last usage was that of the whole request.
	done, summed bool
}

// lastEvents end the streams that have no [DONE].
var lastEvents = map[string]bool{"message_stop": true, "response.completed": true, "response.incomplete": true}

// read reports whether an event is the one that stream_options adds: it has the usage, and no choices.
func (s *events) read(e sse.Event, r *report) (final bool) {
	if size, unseen := s.text(e); size > 0 {
		s.add(1, size)
		if !hasCounts(unseen) {
			return false
		}
	} else if bytes.Contains(e, []byte(`"token_ids":[`)) {
		s.add(gjson.GetBytes(e.Data(), "choices.0.token_ids.#").Int(), 0) // vLLM can stream tokens without their text.
	}
	s.offset = 0
	data := e.Data()
	if string(data) == "[DONE]" {
		s.done = true
		return false
	}
	event := gjson.ParseBytes(data)
	s.done = s.done || lastEvents[event.Get("type").Str]
	if index := event.Get("index"); index.Type == gjson.Number && !event.Get("type").Exists() {
		r.turnTo(index.Int()) // The answers of a batch. Events with a type number the blocks of one answer.
	} else if event.Get("object").Str == "text_completion" && event.Get("timings").Exists() {
		r.turnTo(event.Get("choices.0.index").Int()) // llama.cpp reports each answer alone.
	}
	if r.stored != nil {
		for name, value := range event.Get("response").ForEach {
			r.stored.member(name.Str, value)
		}
	}
	usage, choices, before := false, false, r.Output
	event.ForEach(func(name, value gjson.Result) bool {
		usage = usage || name.Str == "usage" && value.IsObject()
		choices = choices || name.Str == "choices" && value.Get("0").Exists() || name.Str == "error"
		r.member(name.Str, value)
		return true
	})
	if usage && choices && s.outputs != nil {
		r.Output = s.withOtherAnswers(e, min(max(0, event.Get("usage.completion_tokens").Int()), maxCount))
	}
	if r.Output != before || usage && !choices && r.hasOutput {
		s.count, s.size = 0, 0
		s.summed = usage && !choices || event.Get("response.usage").IsObject()
	}
	return usage && !choices
}

// readRunning is read for the usual event of a stream with the running usage, in which only the text and the count of the output are
// new. It returns where the event has its usage. For any other event, it counts nothing, and end is 0.
func (s *events) readRunning(e sse.Event, r *report) (start, end int) {
	if size, _ := s.text(e); size == 0 || !r.hasInput || s.finishesChoice(e) {
		return 0, 0
	}
	start, end, output := findUsage(e[s.offset:])
	if end == 0 {
		return 0, 0
	}
	r.Output = s.withOtherAnswers(e, output)
	s.count, s.size, s.total = 0, 0, s.total+1
	return s.offset + start, s.offset + end
}

// withOtherAnswers returns the output of the whole stream, given the running count in an event, which covers only its own choice.
func (s *events) withOtherAnswers(e sse.Event, output int64) (sum int64) {
	if s.outputs == nil {
		return output
	}
	s.outputs[gjson.GetBytes(e.Data(), "choices.0.index").Uint()%uint64(len(s.outputs))] = output
	for _, n := range s.outputs {
		sum += n
	}
	return sum
}

// findUsage returns the place of the member usage with the comma before it, and its count of the output. It knows only the spelling of
// vLLM and SGLang, which generated text cannot have, since its quotes are escaped. end is 0 if there is no such member.
func findUsage(p []byte) (start, end int, output int64) {
	const member, rareEnd = `,"usage":{`, `ge":{` // A search is faster if its first letter is rare.
	before, usage, found := bytes.Cut(p, []byte(rareEnd))
	end = len(before) + len(rareEnd)
	if !found || !bytes.HasSuffix(p[:end], []byte(member)) {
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
	return end - len(member), end + size, output
}

// sizeOfOpenObject returns how much of p is the rest of an object without braces in its strings, or 0 if the object does not end.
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

// finishesChoice reports whether the event that was read last has a finish reason. Most servers put the reason after the text.
func (s *events) finishesChoice(e sse.Event) bool {
	name := []byte(`h_reason":`) // A search is faster if its first letter is rare.
	_, reason, found := bytes.Cut(e[s.offset:], name)
	if !found {
		_, reason, _ = bytes.Cut(e[:s.offset], name)
	}
	return stringSize(reason) > 0 // Some servers send an empty reason with each token, in the place of null.
}

// readLine reads the member with the text of a line of Ollama's stream. SGLang reports no counts in these streams.
func (s *events) readLine(value gjson.Result) {
	size := len(value.Str)
	if value.IsObject() {
		size = len(value.Get("content").Str) + len(value.Get("thinking").Str) + len(value.Get("tool_calls.0").Raw)
	}
	if size > 0 {
		s.add(1, size)
	}
}

// add counts output that has at least some tokens, and a size in bytes.
func (s *events) add(tokens int64, size int) {
	s.count, s.size, s.total = s.count+tokens, s.size+int64(size), s.total+tokens
}

// unreported estimates the output that the server has not reported. An event can have several tokens.
func (s *events) unreported() int64 { return max(s.count, s.size/(bytesPerToken+1)) }

// hasCounts looks for names such as prompt_tokens and prompt_per_token_ms.
func hasCounts(p []byte) bool { return bytes.Contains(p, []byte("_token")) }

// text returns the size of the generated text in an event, and the part of it that can have counts.
func (s *events) text(e sse.Event) (size int, unseen []byte) {
	// The events of a stream mostly differ only from their text on.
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

// repeatsText reports whether an event is one of the Responses API that sums up earlier ones.
func repeatsText(e sse.Event) bool {
	if !bytes.Contains(e, []byte(`"response.`)) {
		return false
	}
	kind := gjson.GetBytes(e.Data(), "type").Str
	return strings.HasPrefix(kind, "response.") && !strings.HasSuffix(kind, ".delta")
}

// stringSize returns the size in UTF-8 of the JSON string with which p begins, or 0.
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
