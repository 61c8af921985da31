package inference

import (
	"bytes"
	"cmp"
	"net/http"
	"strings"

	"github.com/tidwall/gjson"
)

// EventKind says what an event of a stream shows of its engine.
type EventKind int

const (
	// KeepAlive events and comments only keep the connection open.
	KeepAlive EventKind = iota
	// Opening events announce an answer. An API server can send them before its engine has worked.
	Opening
	// Output events are all others that report no failure, also those of a form that is not known.
	Output
	// Failed events end the answer.
	Failed
)

// readEvent reads all dialects at once, because engines mix them: the errors of vLLM have one form on all of its paths.
func readEvent(name string, data []byte) (EventKind, *Failure) {
	event := gjson.ParseBytes(data)
	kind, reported := cmp.Or(event.Get("type").Str, name), event.Get("error")
	switch {
	case reported.Str != "", reported.IsObject() && len(reported.Map()) > 0:
		return Failed, failure(event, reported)
	case kind == "response.failed":
		return Failed, failure(event, event.Get("response.error"))
	case name == "error", kind == "error", event.Get("object").Str == "error", event.Get("choices.0.finish_reason").Str == "error":
		f := failure(event, event)
		if !gjson.ValidBytes(data) {
			f.Message = string(data)
		}
		return Failed, f
	case event.Get("meta_info.finish_reason.status_code").Int() >= http.StatusBadRequest:
		return Failed, failure(event, event.Get("meta_info.finish_reason")) // SGLang has aborted the request.
	case len(data) == 0, kind == "ping", kind == "keepalive":
		return KeepAlive, nil
	case openings[kind], onlyRole(event):
		return Opening, nil
	}
	return Output, nil
}

// ReadEvent returns the kind of an event, and its Failure if it has one.
func (o *Operation) ReadEvent(name string, data []byte) (EventKind, *Failure) {
	kind, f := readEvent(name, data)
	if f != nil && o.bareRefusals && gjson.GetBytes(data, "error.@keys").Raw == `["message"]` {
		f.Status = http.StatusBadRequest
	}
	return kind, f
}

// ReadError returns the Failure of a response with the status of an error. Its body can have any format.
func ReadError(status int, body string) *Failure {
	if _, f := readEvent("error", []byte(body)); f.Message != "" {
		if !fullSGLang.MatchString(f.Message) {
			f.Status = status
		}
		return f
	}
	return &Failure{Status: status, Message: body}
}

// MayFail reports whether the text of an event can be that of a failure. It is much faster than ReadEvent.
func MayFail(event []byte) bool {
	// A search is faster if its first letter is rare.
	return bytes.Contains(event, []byte("rror")) || bytes.Contains(event, []byte("failed")) || bytes.Contains(event, []byte("bort"))
}

var openings = map[string]bool{
	"response.created": true, "response.queued": true, "response.in_progress": true, "response.output_item.added": true,
	"response.content_part.added": true, "message_start": true, "content_block_start": true,
}

// onlyRole reports whether an event is the first chunk of a chat, without text.
func onlyRole(event gjson.Result) bool {
	choice := event.Get("choices.0")
	only := choice.Get("delta.role").Exists() && choice.Get("finish_reason").Str == ""
	for name, value := range choice.Get("delta").ForEach {
		only = only && (name.Str == "role" || value.String() == "")
	}
	return only
}

// failure reads the details of an error, which are a text or an object.
func failure(event, details gjson.Result) *Failure {
	f := &Failure{
		Message: cmp.Or(details.Str, details.Get("message").Str),
		Code:    cmp.Or(details.Get("code").Str, details.Get("type").Str, event.Get("error_type").Str),
	}
	f.Status = cmp.Or(errorStatus(details.Get("code")), errorStatus(details.Get("status")), errorStatus(details.Get("status_code")),
		errorStatus(event.Get("code")), statusOfName(f.Code), statusOfName(details.Get("type").Str), http.StatusInternalServerError)
	switch {
	case f.EngineEnded():
		f.Status = http.StatusInternalServerError
	case fullSGLang.MatchString(f.Message):
		f.Status = http.StatusServiceUnavailable
	case f.Code == "server_error" && f.TooLong(): // SGLang has only this code in a stream of /v1/responses.
		f.Status = http.StatusBadRequest
	}
	return f
}

// errorStatus returns 0 unless a value is the status of an error.
func errorStatus(value gjson.Result) int {
	if n := value.Int(); n >= http.StatusBadRequest && n < 600 {
		return int(n)
	}
	return 0
}

// statusOfName returns the status for the name of an error, which is all that providers send, or 0.
func statusOfName(name string) int {
	name = strings.ReplaceAll(strings.ToLower(name), "_", "")
	for status, prefixes := range errorNames {
		for _, prefix := range prefixes {
			if strings.HasPrefix(name, prefix) {
				return status
			}
		}
	}
	return 0
}

var errorNames = map[int][]string{
	http.StatusBadRequest: {
		"invalid", "badrequest", "validation", "contextlength", "exceedcontext", "contentfilter", "requesttoolarge", "notfound",
	},
	http.StatusTooManyRequests:    {"ratelimit", "toomanyrequests", "insufficientquota"},
	http.StatusServiceUnavailable: {"overloaded", "serverisoverloaded", "serviceunavailable", "unavailable"},
}

// ByClient reports whether the request is at fault, so that no other server would do better.
func (f *Failure) ByClient() bool {
	return f.Status < http.StatusInternalServerError && f.Status != http.StatusTooManyRequests
}
