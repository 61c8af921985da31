package promptbatch

import (
	"encoding/json"
	"errors"
	"io"
)

var errUnknownForm = errors.New("it is neither an object with choices nor a list of responses")

// kind is the type of element that a parser has found in a response.
type kind int

const (
	nothing kind = iota
	// choice is an item of the "choices" array. envelope is the object that contains that array, with the array
	// removed.
	choice
	envelope
	// bareCompletion is a completion object without a "choices" field, as in the native APIs of SGLang and llama.cpp.
	bareCompletion
	endOfDocument
)

// parser splits a part's JSON response into its completions while the response arrives. It buffers only one completion
// at a time, because the log probabilities that evaluations request make a response hundreds of times larger than its
// prompts.
//
// The response is either an object or a list of objects, because llama.cpp omits the list if a part has only one
// prompt.
type parser struct {
	source  *keptReader
	decoder *json.Decoder
	// step is the parser's state: the function that reads whatever is valid at the current position.
	step   func() (kind, []byte, error)
	isList bool
	// fields holds the fields of the current object that have been read so far. hasChoices is true if that object has
	// had a choice.
	fields     map[string]json.RawMessage
	hasChoices bool
}

func newParser(response io.Reader, m *memory) *parser {
	p := &parser{source: &keptReader{source: response, memory: m}}
	p.decoder, p.step = json.NewDecoder(p.source), p.atStart
	return p
}

// next returns the next element of the response, and its kind. It returns at least one completion before endOfDocument.
func (p *parser) next() (kind, []byte, error) {
	start := p.decoder.InputOffset()
	for {
		found, value, err := p.step()
		if found != nothing || err != nil {
			p.source.kept -= min(int64(len(value)), p.decoder.InputOffset()-start)
			return found, value, err
		}
	}
}

func (p *parser) atStart() (kind, []byte, error) {
	token, err := p.decoder.Token()
	if err != nil {
		return nothing, nil, err
	}
	switch {
	case token == json.Delim('[') && !p.isList:
		p.isList = true
	case token == json.Delim('{'):
		p.fields, p.hasChoices, p.step = map[string]json.RawMessage{}, false, p.inObject
	default:
		return nothing, nil, errUnknownForm
	}
	return nothing, nil, nil
}

func (p *parser) inObject() (kind, []byte, error) {
	token, err := p.decoder.Token()
	if err != nil {
		return nothing, nil, err
	}
	name, isField := token.(string)
	switch {
	case !isField:
		return p.endObject()
	case name == "choices":
		p.step = p.inChoices
		return nothing, nil, p.expect('[')
	}
	var value json.RawMessage
	err = p.decoder.Decode(&value)
	p.fields[name] = value
	return nothing, nil, err
}

func (p *parser) inChoices() (kind, []byte, error) {
	if !p.decoder.More() {
		p.step = p.inObject
		return nothing, nil, p.expect(']')
	}
	p.hasChoices = true
	var value json.RawMessage
	err := p.decoder.Decode(&value)
	return choice, value, err
}

func (p *parser) endObject() (kind, []byte, error) {
	p.step = p.afterObject
	object, err := json.Marshal(p.fields)
	switch {
	case p.hasChoices:
		return envelope, object, err
	case p.isList, p.fields["index"] != nil:
		return bareCompletion, object, err
	}
	return nothing, nil, errUnknownForm
}

func (p *parser) afterObject() (kind, []byte, error) {
	if p.isList {
		if p.decoder.More() {
			p.step = p.atStart
			return nothing, nil, nil
		}
		if err := p.expect(']'); err != nil {
			return nothing, nil, err
		}
	}
	// Read the response to its end, because only then can the next part reuse the connection.
	if _, err := p.decoder.Token(); !errors.Is(err, io.EOF) {
		return nothing, nil, errors.Join(errUnknownForm, err)
	}
	return endOfDocument, nil, nil
}

func (p *parser) expect(bracket json.Delim) error {
	token, err := p.decoder.Token()
	if err == nil && token != bracket {
		return errUnknownForm
	}
	return err
}
