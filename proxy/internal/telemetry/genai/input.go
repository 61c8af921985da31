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

// Content holds a prompt and its response, encoded as span attribute values. It shares no memory with the bodies that
// it was read from.
type Content struct {
	messages, system, tools, parameters, output list
	// Truncated is true if content was left out for lack of space.
	Truncated bool
	omitted   omissions
}

// Messages returns the value of gen_ai.input.messages. Like the other attributes, it is "" if there is nothing to record.
func (c *Content) Messages() string { return c.messages.String() }

// SystemInstructions returns the value of gen_ai.system_instructions.
func (c *Content) SystemInstructions() string { return c.system.String() }

// Tools returns the value of gen_ai.tool.definitions.
func (c *Content) Tools() string { return c.tools.String() }

// Parameters returns a JSON object with the request's remaining fields, which are not part of the prompt or the tools.
func (c *Content) Parameters() string { return strings.Join(c.parameters.items, "") }

// Output returns the value of gen_ai.output.messages.
func (c *Content) Output() string { return c.output.String() }

// Omitted returns a sorted JSON array of the kinds of content that were deliberately not recorded, or "" if there are none.
func (c *Content) Omitted() string { return c.omitted.String() }

// Size returns an upper bound for the combined length of all attributes, except for Omitted.
func (c *Content) Size() int { return c.inputSize() + c.output.size() }

func (c *Content) inputSize() int {
	return c.messages.size() + c.system.size() + c.tools.size() + c.parameters.size()
}

// Fit truncates the Content to at most limit bytes. The response has priority: it may use three quarters of the limit,
// or more if the prompt is short. After the response, the newest messages have priority.
func (c *Content) Fit(limit int) {
	if c.Size() <= limit {
		return
	}
	c.Truncated = true
	inputSpace := c.messages.space() + c.system.space() + c.tools.space() + c.parameters.space()
	c.output = c.output.newest(max(limit/4*3, limit-inputSpace), wrapMessage)
	limit -= c.output.space()
	share := max(limit/8, (limit-c.messages.space())/3)
	c.system = c.system.newest(share, wrapPart)
	c.tools = c.tools.newest(share, wrapTool)
	c.parameters = c.parameters.newest(share, wrapParameters)
	c.messages = c.messages.newest(limit-c.system.space()-c.tools.space()-c.parameters.space(), wrapMessage)
}

// FitOutput is like Fit, but shortens only the response. If the prompt alone exceeds the limit, so does the result.
func (c *Content) FitOutput(limit int) {
	if c.Size() <= limit || c.output.size() == 0 {
		return
	}
	c.Truncated = true
	c.output = c.output.newest(limit-c.inputSize(), wrapMessage)
}

// promptFields are the request fields that can hold a prompt, in the order in which they are recorded. Truncation keeps
// the last fields. If isNamed is true, the messages are labeled with the field's name, so that a reader can tell a
// reranker's query from its documents.
var promptFields = []struct {
	name    string
	isNamed bool
}{{"documents", true}, {"texts", true}, {"query", true}, {"inputs", false}, {"text", false}, {"prompt", false}, {"input", false}, {"messages", false}}

// ReadInput converts a request body to a Content of at most limit bytes.
func ReadInput(p *payload.Request, limit int) Content {
	e := &encoder{limit: limit}
	if p.Form {
		return e.content(e.form(p.Data))
	}
	request := e.object(view(bytes.TrimSpace(p.Data)))
	request.takeString("model")
	c := Content{
		system: partList(slices.Concat(e.parts(request.take("system")), e.parts(request.take("instructions")))),
		tools:  stringList(slices.Concat(e.tools(request.take("tools")), e.tools(request.take("functions")))),
	}
	var prompt newestFirst
	for _, m := range slices.Backward(promptFields) {
		if m.name == "text" && request.get(m.name).isObject() {
			continue // In SGLang, "text" is the prompt, but in the Responses API it is an object that sets the output format.
		}
		name := ""
		if m.isNamed {
			name = e.quote(m.name)
		}
		e.addPrompt(&prompt, request.take(m.name), name)
	}
	slices.Reverse(prompt.messages)
	c.messages, c.parameters = messageList(prompt.messages), e.parameters(request)
	return e.content(c)
}

// newestFirst collects messages in reverse, so that the conversion can stop when the limit is reached.
type newestFirst struct {
	messages []message
	size     int
}

func (e *encoder) addPrompt(to *newestFirst, prompt value, name string) {
	if prompt == "" {
		return
	}
	items := []value{prompt}
	if isTokens := prompt.isArray() && value(strings.TrimSpace(string(prompt[1:]))).isNumber(); !isTokens {
		items = e.lastItems(prompt)
	}
	for _, item := range slices.Backward(items) {
		if to.size > e.limit {
			e.truncated = true
			break
		}
		for _, m := range slices.Backward(e.messages(item)) {
			m.name = cmp.Or(m.name, name)
			to.messages, to.size = append(to.messages, m), to.size+m.minSize()
		}
	}
}

// ReadUnparsed records a body that is not a JSON object or a form. A more lenient server may still find a prompt in it.
func ReadUnparsed(data []byte, limit int) Content {
	e, mimeType := &encoder{limit: limit}, http.DetectContentType(data)
	var p part
	if modality := modalityOf(mimeType); modality != "" {
		p = e.mediaPart(modality, mimeType, len(data))
	} else {
		p = e.rawPart(payload.TrimMark(data))
	}
	return e.content(Content{messages: messageList([]message{{role: user, parts: []part{p}}})})
}

// Unread returns the Content for a prompt that could not be loaded, or for which the buffer had no space.
func Unread() Content { return Content{Truncated: true} }

func (e *encoder) content(c Content) Content {
	c.Fit(e.limit)
	c.Truncated, c.omitted = c.Truncated || e.truncated, e.omitted
	return c
}

// view returns data as a value without copying it, because a body can be many megabytes long. The bytes must not change
// while the result is in use, and anything that is kept must be copied. newList makes that copy.
func view(data []byte) value { return value(unsafe.String(unsafe.SliceData(data), len(data))) } //nolint:gosec // See above.
