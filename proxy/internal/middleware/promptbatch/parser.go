package promptbatch

import (
	"encoding/json"
	"errors"
	"io"
)

var errUnknownForm = errors.New("it is neither an object with choices nor a list of responses")

// kind says what a parser has found.
type kind int

const (
	nothing kind = iota
	// choice is an item of the member choices, and envelope the object around them, without that member.
	choice
	envelope
	// bareAnswer is an object without choices.
	bareAnswer
	endOfDocument
)

// parser takes the response to a part apart while it arrives. It keeps only one answer at a time, because the probabilities
// that evaluations ask for make a response hundreds of times as large as its prompts.
//
// The response is an object or a list of objects: llama.cpp leaves the list out if a part has only one prompt.
type parser struct {
	source  *keptReader
	decoder *json.Decoder
	// step reads what can come at the current place.
	step   func() (kind, []byte, error)
	isList bool
	// members are those of the current object so far, and hasChoices says that it has had a choice.
	members    map[string]json.RawMessage
	hasChoices bool
}

func newParser(response io.Reader, m *memory) *parser {
	p := &parser{source: &keptReader{source: response, memory: m}}
	p.decoder, p.step = json.NewDecoder(p.source), p.atStart
	return p
}

// next returns the next finding. A document has at least one answer before its end.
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
		p.members, p.hasChoices, p.step = map[string]json.RawMessage{}, false, p.inObject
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
	name, isMember := token.(string)
	switch {
	case !isMember:
		return p.endObject()
	case name == "choices":
		p.step = p.inChoices
		return nothing, nil, p.expect('[')
	}
	var value json.RawMessage
	err = p.decoder.Decode(&value)
	p.members[name] = value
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
	object, err := json.Marshal(p.members)
	switch {
	case p.hasChoices:
		return envelope, object, err
	case p.isList, p.members["index"] != nil:
		return bareAnswer, object, err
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
	// Only a response that is read to its end leaves its connection to the next part.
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
