package promptbatch

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

const doneData = "[DONE]"

// streamJoiner joins streams of events.
//
// vLLM and SGLang end a stream with an event that has the usage and no choices. These events are summed. A usage beside a
// choice, as llama.cpp sends it, is that of this one answer, and stays.
type streamJoiner struct {
	// indexes are those of the parts that are joined in their order.
	indexes *indexes
	// identity has the members that all events take from the first one.
	identity map[string]string
	usage    usageSum
	// usageEvent is the data of the last event that had only the usage.
	usageEvent []byte
	// endsWithDone says that a part has sent [DONE], and lacksDone that one has ended without.
	endsWithDone, lacksDone bool

	// current is the part that copySome reads.
	current *part
	buffer  [4 << 10]byte
}

// stream is what a streamJoiner knows of one part.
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
	// A comment that keeps the connection open can lack its blank line.
	if sse.OnlyComments(s.splitter.Rest()) {
		out.Write(s.splitter.Rest())
		s.splitter = sse.Splitter{}
	}
	return nil
}

// endPart follows the last bytes of a part. readErr is nil if they are complete.
func (j *streamJoiner) endPart(out *bytes.Buffer, s *stream, readErr error) error {
	if readErr != nil {
		return errNotJoined.Because(readErr)
	}
	// The last event can lack its blank line too.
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
	data := e.Data()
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
	case event.Get("index").Exists(): // The own APIs of SGLang and llama.cpp have no choices.
		writeEvent(out, s.indexes.shift(data, "index"))
	case usage.IsObject():
		s.usage, j.usageEvent = []byte(usage.Raw), j.identify(bytes.Clone(data))
	default:
		out.Write(e)
	}
}

// identify gives an event the ID and the time of the first one.
func (j *streamJoiner) identify(data []byte) []byte {
	if j.identity == nil {
		j.identity = map[string]string{"id": gjson.GetBytes(data, "id").Raw, "created": gjson.GetBytes(data, "created").Raw}
	}
	for name, value := range j.identity {
		if value != "" {
			data, _ = sjson.SetRawBytes(data, name, []byte(value)) // The event is an object.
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
	for line := range bytes.Lines(data) {
		out.WriteString("data: ")
		out.Write(line)
	}
	out.WriteString("\n\n")
}
