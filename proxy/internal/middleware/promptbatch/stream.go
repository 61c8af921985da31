package promptbatch

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

const doneData = "[DONE]"

// streamJoiner merges the server-sent event streams for the parts of a prompt list into one stream.
//
// vLLM and SGLang end a stream with an event that has the usage and no choices. These events are summed. llama.cpp
// sends the usage together with a choice. That usage covers only that completion, and is left unchanged.
type streamJoiner struct {
	// The indexes field assigns numbers to the completions of the parts that are merged in list order.
	indexes *indexes
	// identity holds the "id" and "created" fields of the first event, which are copied to later events.
	identity map[string]string
	usage    usageSum
	// usageEvent is the data of the last event that contained only the usage.
	usageEvent []byte
	// endsWithDone is true if any part has sent [DONE], and lacksDone is true if any part has ended without it.
	endsWithDone, lacksDone bool

	// current is the part that copySome reads.
	current *part
	buffer  [4 << 10]byte
}

// stream is a streamJoiner's state for the event stream of one part.
type stream struct {
	indexes  *indexes
	splitter sse.Splitter
	usage    []byte
	isDone   bool
}

func (j *streamJoiner) begin(p *part) { j.current, p.stream.indexes = p, j.indexes }

func (j *streamJoiner) copySome(out *bytes.Buffer) (ended bool, err error) {
	s := &j.current.stream
	n, readErr := j.current.response.Body.Read(j.buffer[:])
	if err := j.copyBytes(out, s, j.buffer[:n]); err != nil || readErr == nil {
		return false, err
	}
	return true, j.endPart(out, s, unlessEOF(readErr))
}

func (j *streamJoiner) copyBytes(out *bytes.Buffer, s *stream, data []byte) error {
	err := s.splitter.Split(data, func(e sse.Event) error {
		j.copyEvent(out, s, e)
		return nil
	})
	if err != nil {
		return errNotJoined.Because(err)
	}
	// Forward keep-alive comments immediately, because they can lack the blank line that ends an event.
	if sse.OnlyComments(s.splitter.Rest()) {
		out.Write(s.splitter.Rest())
		s.splitter = sse.Splitter{}
	}
	return nil
}

// endPart finishes a part's stream after its last bytes, and adds its usage to the sum. readErr is nil if the stream
// was read completely.
func (j *streamJoiner) endPart(out *bytes.Buffer, s *stream, readErr error) error {
	if readErr != nil {
		return errNotJoined.Because(readErr)
	}
	// The last event can also lack its terminating blank line.
	if rest := bytes.TrimSpace(s.splitter.Rest()); len(rest) > 0 {
		j.copyEvent(out, s, append(rest, "\n\n"...))
	}
	j.lacksDone = j.lacksDone || !s.isDone
	if j.endsWithDone && j.lacksDone {
		return errNotJoined.Because(errors.New("it ended without " + doneData))
	}
	j.usage.add(s.usage)
	return nil
}

func unlessEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

func (j *streamJoiner) copyEvent(out *bytes.Buffer, s *stream, e sse.Event) {
	data := pythonjson.Mask(e.Data())
	if string(data) == doneData {
		s.isDone, j.endsWithDone = true, true
		return
	}
	event := gjson.ParseBytes(data)
	choices, usage := event.Get("choices.#").Int(), event.Get("usage")
	switch {
	case e.Name() == "error", event.Get("error").Type != gjson.Null:
		out.Write(e)
	case choices > 0:
		for i := range choices {
			data = s.indexes.shift(data, fmt.Sprintf("choices.%d.index", i))
		}
		writeEvent(out, j.identify(data))
	case event.Get("index").Exists(): // The native APIs of SGLang and llama.cpp have no "choices" field.
		writeEvent(out, s.indexes.shift(data, "index"))
	case usage.IsObject():
		s.usage, j.usageEvent = []byte(usage.Raw), j.identify(bytes.Clone(data))
	default:
		out.Write(e)
	}
}

// identify copies the first event's "id" and "created" fields into an event, so that the merged stream looks like a
// single response.
func (j *streamJoiner) identify(data []byte) []byte {
	if j.identity == nil {
		j.identity = map[string]string{"id": gjson.GetBytes(data, "id").Raw, "created": gjson.GetBytes(data, "created").Raw}
	}
	for name, value := range j.identity {
		if value != "" {
			data, _ = sjson.SetRawBytes(data, name, []byte(value)) // The event is a JSON object, so this cannot fail.
		}
	}
	return data
}

func (j *streamJoiner) finish(out *bytes.Buffer) {
	if j.usageEvent != nil {
		writeEvent(out, j.usage.setIn(j.usageEvent))
	}
	if j.endsWithDone {
		writeEvent(out, []byte(doneData))
	}
}

func writeEvent(out *bytes.Buffer, data []byte) {
	for line := range bytes.Lines(pythonjson.Unmask(data)) {
		out.WriteString("data: ")
		out.Write(line)
	}
	out.WriteString("\n\n")
}
