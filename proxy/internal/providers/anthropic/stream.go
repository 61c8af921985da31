package anthropic

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/proxy/internal/providers/parameters"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// Stream translates a Messages API event stream into chat completion chunks, and passes on each event as soon as it
// arrives. If source ends before the message is complete, the reader returns io.ErrUnexpectedEOF.
func Stream(source io.Reader, wanted Wanted, now time.Time) io.Reader {
	return &stream{source: source, wanted: wanted, now: now, calls: map[int64]*streamedToolCall{}}
}

type stream struct {
	source io.Reader
	wanted Wanted
	now    time.Time

	events sse.Splitter
	out    bytes.Buffer
	err    error

	// chunk is the envelope that is reused for every chunk. It is nil until the message_start event arrives.
	chunk      object
	usage      usage
	stopReason string
	fence      fence
	// calls holds the tool calls by the index of their content block.
	calls map[int64]*streamedToolCall
	ended bool
}

type streamedToolCall struct {
	// index is the call's position among the tool calls, not among all content blocks.
	index int
	// The input field is sent as the call's arguments when the content block ends, because clients expect {} from a
	// call without arguments. It is cleared once real arguments have been sent.
	input string
}

func (s *stream) Read(p []byte) (int, error) {
	for s.out.Len() == 0 && s.err == nil && len(p) > 0 {
		n, err := s.source.Read(p)
		switch s.err = cmp.Or(s.events.Split(p[:n], s.translate), err); {
		case s.ended && s.err != nil:
			s.err = io.EOF
		case errors.Is(s.err, io.EOF):
			s.err = io.ErrUnexpectedEOF
		}
	}
	if s.out.Len() == 0 {
		return 0, s.err
	}
	return s.out.Read(p)
}

func (s *stream) translate(event sse.Event) error {
	data := event.Data()
	if len(data) == 0 || s.ended {
		return nil
	}
	if !json.Valid(data) {
		return ErrInvalid
	}
	in := gjson.ParseBytes(data)
	switch kind := in.Get("type").Str; {
	case kind == "ping":
		s.out.WriteString(s.wanted.Ping) // Pings keep load balancers from closing the connection.
	case kind == "error", event.Name() == "error":
		_, failure := Error(http.StatusInternalServerError, data)
		s.send(failure)
		s.ended = true
	case kind == "message_start":
		s.chunk = envelope("chat.completion.chunk", in.Get("message"), s.now)
		// Limit the envelope's size, because every chunk repeats it.
		if len(encode(s.chunk)) > 1<<10 {
			return ErrInvalid
		}
		s.usage.update(in.Get("message.usage"))
		if s.wanted.EarlyUsage {
			s.chunk["usage"] = s.usage.openAI()
		}
		s.sendDelta(object{"role": "assistant", "content": ""}, nil)
		delete(s.chunk, "usage")
	case s.chunk == nil, len(s.calls) > maxToolCalls:
		return ErrInvalid
	case kind == "message_delta":
		s.usage.update(in.Get("usage"))
		s.stopReason = cmp.Or(in.Get("delta.stop_reason").Str, s.stopReason)
	case kind == "message_stop":
		s.end()
	default:
		s.translateBlock(kind, in)
	}
	return nil
}

// translateBlock translates the events of a content block. It ignores unknown events, because Anthropic adds event
// types without changing the API version.
func (s *stream) translateBlock(kind string, in gjson.Result) {
	index := in.Get("index").Int()
	switch c := s.calls[index]; kind {
	case "content_block_start":
		block := in.Get("content_block")
		if block.Get("type").Str != "tool_use" {
			s.sendText(block)
			return
		}
		c = &streamedToolCall{index: len(s.calls), input: "{}"}
		start := toolCall(block, "")
		if input := block.Get("input"); input.IsObject() && !parameters.Equal(input, "{}") {
			start, c.input = toolCall(block, input.Raw), ""
		}
		s.calls[index], start["index"] = c, c.index
		s.sendDelta(object{"tool_calls": []object{start}}, nil)
	case "content_block_delta":
		if c == nil {
			s.sendText(in.Get("delta"))
		} else {
			s.sendArguments(c, in.Get("delta.partial_json").Str)
		}
	case "content_block_stop":
		if c != nil {
			s.sendArguments(c, c.input)
		}
	}
}

func (s *stream) sendText(part gjson.Result) {
	text := part.Get("text").Str
	if s.wanted.JSON {
		text = s.fence.strip(text)
	}
	if text != "" {
		s.sendDelta(object{"content": text}, nil)
	} else if text := part.Get("thinking").Str; text != "" {
		s.sendDelta(object{"reasoning_content": text}, nil)
	}
}

func (s *stream) sendArguments(c *streamedToolCall, part string) {
	if part != "" {
		c.input = ""
		s.sendDelta(object{"tool_calls": []object{{"index": c.index, "function": object{"arguments": part}}}}, nil)
	}
}

func (s *stream) end() {
	s.sendDelta(object{}, finishReason(s.stopReason))
	if s.wanted.Usage {
		s.chunk["choices"], s.chunk["usage"] = []object{}, s.usage.openAI()
		s.send(encode(s.chunk))
	}
	s.send([]byte("[DONE]"))
	s.ended = true
}

func (s *stream) sendDelta(delta object, finishReason any) {
	s.chunk["choices"] = []object{{"index": 0, "delta": delta, "finish_reason": finishReason}}
	s.send(encode(s.chunk))
}

func (s *stream) send(data []byte) { fmt.Fprintf(&s.out, "data: %s\n\n", data) }
