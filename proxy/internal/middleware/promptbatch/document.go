package promptbatch

import (
	"bytes"
	"errors"
	"io"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// documentJoiner merges the non-streaming responses to the parts of a prompt list. The responses have one of two forms:
//
//   - In OpenAI's API, a response is an object whose choices are the completions. The merged result contains all
//     choices, the summed usage, and the other fields of the first part.
//   - In the native APIs of SGLang and llama.cpp, a response is a bare list of completions, each with its own token
//     counts. The merged result is one list.
type documentJoiner struct {
	indexes *indexes
	memory  *memory
	parser  *parser

	// completions counts the completions that have been written. inChoices is true if they are OpenAI-style choices,
	// and false if they form a bare list.
	completions int
	inChoices   bool
	// envelope is the first response object that had choices, with its choices removed. envelopes counts all such
	// objects.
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
	case errors.Is(err, body.ErrTooLarge): // Replace this error, because it would tell the client that its request is too large.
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
	return false, j.writeCompletion(out, value, kind == choice)
}

func (j *documentJoiner) addEnvelope(object []byte) {
	if j.envelope == nil {
		j.envelope = object
	}
	j.envelopes++
	j.usage.add([]byte(gjson.GetBytes(object, "usage").Raw))
}

func (j *documentJoiner) writeCompletion(out *bytes.Buffer, completion []byte, isChoice bool) error {
	switch {
	case j.completions > 0 && isChoice != j.inChoices:
		return errOtherForm
	case j.completions > 0:
		out.WriteByte(',')
	case isChoice:
		out.WriteString(`{"choices":[`)
	default:
		out.WriteByte('[')
	}
	j.completions++
	j.inChoices = isChoice
	out.Write(j.indexes.shift(completion, "index"))
	return nil
}

func (j *documentJoiner) finish(out *bytes.Buffer) {
	out.WriteByte(']')
	if !j.inChoices {
		return
	}
	fields := j.envelopeOfAll()[len("{"):]
	if len(fields) > len("}") {
		out.WriteByte(',')
	}
	out.Write(fields)
}

// envelopeOfAll returns a JSON object with the fields that accompany the choices in the merged response, including the
// summed usage.
//
// llama.cpp, which is recognized by its "timings" field, reports only the tokens of a response's first choice. The sum
// of its reports is therefore correct only if each part of the prompt list had one choice. Otherwise the result
// contains what llama.cpp would report for an unsplit list, and the metering middleware estimates the remaining tokens.
func (j *documentJoiner) envelopeOfAll() []byte {
	reportsOnlyFirst := gjson.GetBytes(j.envelope, "timings").Exists()
	if reportsOnlyFirst && j.completions > j.envelopes {
		return j.envelope
	}
	withoutTimings, _ := sjson.DeleteBytes(j.envelope, "timings") // The path is a valid constant, so this cannot fail.
	return j.usage.setIn(withoutTimings)
}
