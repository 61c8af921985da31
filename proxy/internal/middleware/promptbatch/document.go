package promptbatch

import (
	"bytes"
	"errors"
	"io"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// documentJoiner joins responses that are no streams. They have one of two forms:
//
//   - OpenAI's API has an object with the answers as its choices. The result has all choices, the sum of the usage, and the
//     other members of the first part.
//   - The own APIs of SGLang and llama.cpp have a bare list of answers, each with its own counts. The result is one list.
type documentJoiner struct {
	indexes *indexes
	memory  *memory
	parser  *parser

	// answers counts those that were written, and inChoices says which form they have.
	answers   int
	inChoices bool
	// envelope is the first object with choices, without them. envelopes counts all such objects.
	envelope  []byte
	envelopes int
	usage     usageSum
}

func (j *documentJoiner) begin(p *part) { j.parser = newParser(p.response.Body, j.memory) }

func (j *documentJoiner) copySome(out *bytes.Buffer) (ended bool, err error) {
	kind, value, err := j.parser.next()
	switch {
	case errors.Is(err, body.ErrNoMemory):
		return false, err
	case errors.Is(err, body.ErrTooLarge): // With this error, the client would be told that its request is too large.
		return false, errNotJoined.Because(errors.New("the response to one prompt is larger than maxBufferedBodySize"))
	case errors.Is(err, io.EOF):
		return false, errNotJoined.Because(io.ErrUnexpectedEOF)
	case err != nil:
		return false, errNotJoined.Because(err)
	case kind == endOfDocument:
		return true, nil
	case kind == envelope:
		j.addEnvelope(value)
		return false, nil
	}
	return false, j.writeAnswer(out, value, kind == choice)
}

func (j *documentJoiner) addEnvelope(object []byte) {
	if j.envelope == nil {
		j.envelope = object
	}
	j.envelopes++
	j.usage.add([]byte(gjson.GetBytes(object, "usage").Raw))
}

func (j *documentJoiner) writeAnswer(out *bytes.Buffer, answer []byte, isChoice bool) error {
	switch {
	case j.answers > 0 && isChoice != j.inChoices:
		return errOtherForm
	case j.answers > 0:
		out.WriteByte(',')
	case isChoice:
		out.WriteString(`{"choices":[`)
	default:
		out.WriteByte('[')
	}
	j.answers++
	j.inChoices = isChoice
	out.Write(j.indexes.shift(answer, "index"))
	return nil
}

func (j *documentJoiner) finish(out *bytes.Buffer) {
	out.WriteByte(']')
	if !j.inChoices {
		return
	}
	members := j.envelopeOfAll()[len("{"):]
	if len(members) > len("}") {
		out.WriteByte(',')
	}
	out.Write(members)
}

// envelopeOfAll returns the members that stand beside the choices.
//
// llama.cpp, which its timings give away, reports only the tokens of the first choice of a response. So the sum is true only if
// each part has had one choice. Otherwise the answer says what llama.cpp says of a whole list, and the meter estimates the rest.
func (j *documentJoiner) envelopeOfAll() []byte {
	reportsOnlyFirst := gjson.GetBytes(j.envelope, "timings").Exists()
	if reportsOnlyFirst && j.answers > j.envelopes {
		return j.envelope
	}
	withoutTimings, _ := sjson.DeleteBytes(j.envelope, "timings") // The path is valid.
	return j.usage.setIn(withoutTimings)
}
