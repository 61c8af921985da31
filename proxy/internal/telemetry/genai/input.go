package genai

import (
	"bytes"
	"cmp"
	"net/http"
	"slices"
	"strings"
	"unsafe"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// Content is a prompt and its response, encoded. It shares no memory with the bodies that it was read from.
type Content struct {
	messages, system, tools, parameters, output list
	// Truncated says that something was left out for lack of space.
	Truncated bool
}

// Messages returns the value of gen_ai.input.messages. Like the other attributes, it is "" if there is nothing to record.
func (c *Content) Messages() string { return c.messages.String() }

// SystemInstructions returns the value of gen_ai.system_instructions.
func (c *Content) SystemInstructions() string { return c.system.String() }

// Tools returns the value of gen_ai.tool.definitions.
func (c *Content) Tools() string { return c.tools.String() }

// Parameters returns a JSON object with the other members of the request.
func (c *Content) Parameters() string { return strings.Join(c.parameters, "") }

// Output returns the value of gen_ai.output.messages.
func (c *Content) Output() string { return c.output.String() }

// Size is an upper bound for the length of all attributes together.
func (c *Content) Size() int { return c.inputSize() + c.output.size() }

func (c *Content) inputSize() int {
	return c.messages.size() + c.system.size() + c.tools.size() + c.parameters.size()
}

// Fit shortens the Content to a size. The response can take three quarters, and the newest messages come next.
func (c *Content) Fit(limit int) {
	if c.Size() <= limit {
		return
	}
	c.Truncated = true
	c.output = c.output.newest(max(limit/4*3, limit-c.inputSize()), wrapMessage)
	limit -= c.output.size()
	share := max(limit/8, (limit-c.messages.size())/3)
	c.system = c.system.newest(share, wrapPart)
	c.tools = c.tools.newest(share, wrapTool)
	c.parameters = c.parameters.newest(share, wrapParameters)
	c.messages = c.messages.newest(limit-c.system.size()-c.tools.size()-c.parameters.size(), wrapMessage)
}

// promptMembers can hold a prompt, in the order in which they are recorded. Truncation keeps the last ones. Messages from a member
// that is marked get its name, so that a reader can tell a reranker's query from its documents.
var promptMembers = []struct {
	name    string
	isNamed bool
}{{"documents", true}, {"texts", true}, {"query", true}, {"inputs", false}, {"text", false}, {"prompt", false}, {"input", false}, {"messages", false}}

// ReadInput converts a request, and fits it into a size.
func ReadInput(p *payload.Request, limit int) Content {
	e := &encoder{limit: limit}
	if p.Form {
		return e.content(Content{messages: list{e.form(p).String()}})
	}
	request := e.object(view(bytes.TrimSpace(p.Data)))
	request.take("model")
	c := Content{system: slices.Concat(e.parts(request.take("system")), e.parts(request.take("instructions")))}
	for _, definition := range slices.Concat(e.lastItems(request.take("tools")), e.lastItems(request.take("functions"))) {
		c.tools = append(c.tools, e.tool(definition))
	}
	for _, m := range slices.Backward(promptMembers) {
		if m.name == "text" && request.get(m.name).isObject() {
			continue // SGLang has its prompt here, but the Responses API has the format of the output.
		}
		name := ""
		if m.isNamed {
			name = e.quote(m.name)
		}
		c.messages = e.prependPrompt(c.messages, request.take(m.name), name)
	}
	if len(request) > 0 {
		c.parameters = list{e.parameters(request)}
	}
	return e.content(c)
}

// prependPrompt converts the newest items first, and stops when the limit is reached.
func (e *encoder) prependPrompt(later list, prompt value, name string) list {
	items := []value{prompt}
	if isTokens := prompt.isArray() && value(strings.TrimSpace(string(prompt[1:]))).isNumber(); !isTokens {
		items = e.lastItems(prompt)
	}
	var reversed list
	size := later.size()
	for _, item := range slices.Backward(items) {
		if size > e.limit {
			e.truncated = true
			break
		}
		for _, m := range slices.Backward(e.messages(item)) {
			m.name = cmp.Or(m.name, name)
			reversed = append(reversed, m.String())
			size += len(reversed[len(reversed)-1])
		}
	}
	slices.Reverse(reversed)
	return append(reversed, later...)
}

// form converts a transcription or an image edit.
func (e *encoder) form(p *payload.Request) message {
	m := message{role: user}
	if prompt := p.Raw(payload.Prompt); len(prompt) > 0 {
		m.parts = append(m.parts, e.plainPart(prompt))
	}
	mimeType, size := "multipart/form-data", len(p.Data)
	if file := p.Data[p.File.Start:p.File.End]; len(file) > 0 {
		mimeType, size = http.DetectContentType(file), len(file)
	}
	m.parts = append(m.parts, e.mediaPart(cmp.Or(modalityOf(mimeType), "document"), mimeType, size))
	return m
}

// ReadUnparsed records a body that is not a JSON object or a form. A more lenient server may still find a prompt in it.
func ReadUnparsed(data []byte, limit int) Content {
	e, mimeType := &encoder{limit: limit}, http.DetectContentType(data)
	var part string
	if modality := modalityOf(mimeType); modality != "" {
		part = e.mediaPart(modality, mimeType, len(data))
	} else {
		part = e.plainPart(data)
	}
	return e.content(Content{messages: list{message{role: user, parts: []string{part}}.String()}})
}

// Unread is the Content for a body that could not be loaded.
func Unread() Content { return Content{Truncated: true} }

func (e *encoder) plainPart(data []byte) string {
	return objectOf("type", `"text"`, "content", e.quotePlain(string(view(data))))
}

func (e *encoder) content(c Content) Content {
	c.Fit(e.limit)
	c.Truncated = c.Truncated || e.truncated
	return c
}

// view avoids copying a body of many megabytes. The bytes must not change while the result is in use, and everything that is
// kept must be a copy. objectOf makes that copy.
func view(data []byte) value { return value(unsafe.String(unsafe.SliceData(data), len(data))) } //nolint:gosec // See above.
