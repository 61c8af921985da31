package payload

import (
	"bytes"
	"encoding/json"
	"slices"
)

// Edit sets a field to a new value. Value is JSON, or plain text if the request is a form.
type Edit struct {
	Field Field
	Value []byte
}

// ModelEdit returns an Edit that changes the request's model to name.
func (r *Request) ModelEdit(name string) Edit {
	if r.Form {
		return Edit{Model, []byte(name)}
	}
	quoted, _ := json.Marshal(name) // Marshaling a string cannot fail.
	return Edit{Model, quoted}
}

// With returns a copy of the request with the edits applied and all other bytes unchanged. An absent field is added to
// a JSON body, but not to a form.
func (r *Request) With(edits ...Edit) *Request {
	edited := *r
	for _, edit := range edits {
		edited.apply(edit)
	}
	edited.Model = edited.model()
	return &edited
}

func (r *Request) apply(edit Edit) {
	old, key := r.spans[edit.Field], ""
	if old == (Span{}) {
		if r.Form {
			return
		}
		end := bytes.LastIndexByte(r.Data, '}')
		old, key = Span{end, end}, `,"`+edit.Field.String()+`":`
		if bytes.HasSuffix(bytes.TrimSpace(r.Data[:end]), []byte("{")) {
			key = key[1:]
		}
	}
	r.whiteSpace += whiteSpaceIn(edit.Value) - whiteSpaceIn(r.Raw(edit.Field))
	r.Data = r.Concat(r.Data[:old.Start], []byte(key), edit.Value, r.Data[old.End:])
	value := Span{old.Start + len(key), old.Start + len(key) + len(edit.Value)}
	moved := func(s Span) Span {
		if s.Start > old.Start {
			return Span{s.Start + value.End - old.End, s.End + value.End - old.End}
		}
		return s
	}
	for m, s := range &r.spans {
		r.spans[m] = moved(s)
	}
	r.File = moved(r.File)
	r.setField(edit.Field, value, nil)
	r.Media = slices.DeleteFunc(slices.Clone(r.Media), old.contains)
	for i, s := range r.Media {
		r.Media[i] = moved(s)
	}
}
