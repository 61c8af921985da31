package genai

import (
	"bytes"
	"cmp"
	"iter"
	"mime"
	"net/http"
	"strings"
	"unicode/utf8"
)

// form converts a multipart form, such as a transcription or image edit request. Its prompt and files become a message,
// and its other fields become parameters.
func (e *encoder) form(data []byte) Content {
	m := message{role: user}
	var settings object
	for field := range formFields(data) {
		switch {
		case field.fileName != "" || field.name == "file" || !utf8.Valid(field.content) && field.name != "prompt":
			mimeType := http.DetectContentType(field.content)
			names := objectOf("field", e.quotePlain(field.name), "filename", e.quotePlain(field.fileName))
			m.parts = append(m.parts, e.mediaPart(cmp.Or(modalityOf(mimeType), "document"), mimeType, len(field.content)), otherPart(names))
		case field.name == "prompt":
			m.parts = append(m.parts, e.plainPart(string(view(field.content))))
		case field.name != "model":
			settings = append(settings, objectField{field.name, value(e.quotePlain(string(view(field.content))))})
		}
	}
	return Content{messages: messageList([]message{m}), parameters: e.parameters(settings)}
}

type formField struct {
	name, fileName string
	content        []byte
}

// formFields iterates over a form that payload.Scan has validated. Unlike mime/multipart, it does not copy the files.
func formFields(data []byte) iter.Seq[formField] {
	return func(yield func(formField) bool) {
		form := bytes.TrimLeft(data, "\r\n")
		boundary, _, _ := bytes.Cut(form, []byte("\r\n"))
		// Each part keeps the line break after its boundary, so only the end of the form can begin with "--".
		for encoded := range bytes.SplitSeq(form[len(boundary):], append([]byte("\r\n"), boundary...)) {
			header, content, isField := bytes.Cut(encoded, []byte("\r\n\r\n"))
			if !isField || bytes.HasPrefix(header, []byte("--")) {
				return
			}
			field := formField{content: content}
			for line := range strings.SplitSeq(string(header), "\r\n") {
				if name, text, _ := strings.Cut(line, ":"); strings.EqualFold(name, "Content-Disposition") {
					_, parameters, _ := mime.ParseMediaType(text) // This cannot fail, because payload.Scan has already parsed the header.
					field.name, field.fileName = parameters["name"], parameters["filename"]
				}
			}
			if !yield(field) {
				return
			}
		}
	}
}
