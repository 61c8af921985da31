package batch

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/proxy/internal/sse"
)

const doneData = "[DONE]"

// streamJoiner joins streams of events.
//
// vLLM and SGLang end a stream with an event that has the usage and no choices. These events are summed. A usage beside a
// choice, as llama.cpp sends it, is that of this one answer, and stays.
type streamJoiner struct {
	indexes *indexes
	// identity has the members that all events take from the first one.
	identity map[string]string
	usage    usageSum
	// usageEvent is the data of the last event that had only the usage, and endsWithDone says that a part has sent [DONE].
	usageEvent   []byte
	endsWithDone bool

	// These are for the current part.
	source    io.Reader
	buffer    [4 << 10]byte
	splitter  sse.Splitter
	partUsage []byte
	partDone  bool
}

func (j *streamJoiner) begin(r *http.Response) error {
	if !sse.Is(r.Header) {
		return errNotJoined.Because(errors.New("it is no stream"))
	}
	j.source, j.splitter, j.partUsage, j.partDone = r.Body, sse.Splitter{}, nil, false
	return nil
}

func (j *streamJoiner) copySome(out *bytes.Buffer) (ended bool, err error) {
	n, readErr := j.source.Read(j.buffer[:])
	err = j.splitter.Split(j.buffer[:n], func(e sse.Event) error {
		j.copyEvent(out, e)
		return nil
	})
	switch {
	case err != nil:
		return false, errNotJoined.Because(err)
	case errors.Is(readErr, io.EOF):
		return true, j.endPart(out)
	case readErr != nil:
		return false, errNotJoined.Because(readErr)
	case sse.OnlyComments(j.splitter.Rest()): // A comment that keeps the connection open can lack its blank line.
		out.Write(j.splitter.Rest())
		j.splitter = sse.Splitter{}
	}
	return false, nil
}

func (j *streamJoiner) endPart(out *bytes.Buffer) error {
	// The last event can lack its blank line too.
	if rest := bytes.TrimSpace(j.splitter.Rest()); len(rest) > 0 {
		j.copyEvent(out, append(rest, "\n\n"...))
	}
	if j.endsWithDone && !j.partDone {
		return errNotJoined.Because(errors.New("it has ended without " + doneData))
	}
	j.usage.add(j.partUsage)
	return nil
}

func (j *streamJoiner) copyEvent(out *bytes.Buffer, e sse.Event) {
	data := e.Data()
	if string(data) == doneData {
		j.partDone, j.endsWithDone = true, true
		return
	}
	event := gjson.ParseBytes(data)
	choices, usage := event.Get("choices.#").Int(), event.Get("usage")
	switch {
	case e.Name() == "error", event.Get("error").Type != gjson.Null:
		out.Write(e)
	case choices > 0:
		for i := range choices {
			data = j.indexes.shift(data, fmt.Sprintf("choices.%d.index", i))
		}
		writeEvent(out, j.identify(data))
	case event.Get("index").Exists(): // The own APIs of SGLang and llama.cpp have no choices.
		writeEvent(out, j.indexes.shift(data, "index"))
	case usage.IsObject():
		j.partUsage, j.usageEvent = []byte(usage.Raw), j.identify(bytes.Clone(data))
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
