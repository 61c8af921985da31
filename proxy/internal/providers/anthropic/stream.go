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

// Stream returns the events of a message as chunks of a chat completion, each as soon as it arrives. If the source ends
// before the message, the error is io.ErrUnexpectedEOF.
func Stream(source io.Reader, wanted Wanted, now time.Time) io.Reader {
	return &stream{source: source, wanted: wanted, now: now, calls: map[int64]*call{}}
}

type stream struct {
	source io.Reader
	wanted Wanted
	now    time.Time

	events sse.Splitter
	out    bytes.Buffer
	err    error

	// chunk is nil before the message starts.
	chunk      object
	usage      usage
	stopReason string
	fence      fence
	// calls have the index of their block.
	calls map[int64]*call
	ended bool
}

type call struct {
	// index counts only tool calls.
	index int
	// input is sent at the end: clients expect {} from a call without arguments.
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
		s.out.WriteString(s.wanted.Ping) // It keeps load balancers from closing the connection.
	case kind == "error", event.Name() == "error":
		_, failure := Error(http.StatusInternalServerError, data)
		s.send(failure)
		s.ended = true
	case kind == "message_start":
		s.chunk = envelope("chat.completion.chunk", in.Get("message"), s.now)
		// Each chunk repeats it.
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

// translateBlock ignores unknown events, which Anthropic adds without a new version.
func (s *stream) translateBlock(kind string, in gjson.Result) {
	index := in.Get("index").Int()
	switch c := s.calls[index]; kind {
	case "content_block_start":
		block := in.Get("content_block")
		if block.Get("type").Str != "tool_use" {
			s.sendText(block)
			return
		}
		c = &call{index: len(s.calls), input: "{}"}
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

func (s *stream) sendArguments(c *call, part string) {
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
