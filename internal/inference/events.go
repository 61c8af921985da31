package inference

import (
	"bytes"
	"cmp"
	"net/http"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/pythonjson"
)

// EventKind classifies a stream event by what it reveals about the engine's progress.
type EventKind int

const (
	// KeepAlive is the kind of pings and SSE comments, which only keep the connection open.
	KeepAlive EventKind = iota
	// Opening events announce a response. An engine's API server can send them before the engine has done any work.
	Opening
	// Output is the kind of all other events that do not report a failure, including events in an unknown format.
	Output
	// Failed events report a failure and end the response.
	Failed
)

// readEvent classifies a stream event, and returns the Failure that it reports, if any. It accepts all dialects at once
// because engines mix them: vLLM uses the same error format on all of its paths.
func readEvent(name string, data []byte) (EventKind, *Failure) {
	event := pythonjson.Parse(data)
	kind, reported := cmp.Or(event.Get("type").Str, name), event.Get("error")
	switch {
	case reported.Str != "", reported.IsObject() && len(reported.Map()) > 0:
		return Failed, failure(event, reported)
	case kind == "response.failed":
		return Failed, failure(event, event.Get("response.error"))
	case name == "error", kind == "error", event.Get("object").Str == "error", event.Get("choices.0.finish_reason").Str == "error":
		f := failure(event, event)
		if !pythonjson.Valid(data) {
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

// ReadEvent classifies a stream event, and returns the Failure that it reports, if any.
func (o *Operation) ReadEvent(name string, data []byte) (EventKind, *Failure) {
	kind, f := readEvent(name, data)
	if f != nil && o.bareErrorIsBadRequest && pythonjson.Get(data, "error.@keys").Raw == `["message"]` {
		f.Status = http.StatusBadRequest
	}
	return kind, f
}

// ReadError returns the Failure for a response with an HTTP error status. The body can be in any format.
func ReadError(status int, body string) *Failure {
	if _, f := readEvent("error", []byte(body)); f.Message != "" {
		if !fullSGLang.MatchString(f.Message) {
			f.Status = status
		}
		return f
	}
	return &Failure{Status: status, Message: body}
}

// MayFail is a quick check of whether the text of a stream event could report a failure. It is much faster than
// ReadEvent.
func MayFail(event []byte) bool {
	// The words "error" and "abort" are shortened, because a search is faster if its first letter is rare.
	return bytes.Contains(event, []byte("rror")) || bytes.Contains(event, []byte("failed")) || bytes.Contains(event, []byte("bort"))
}

var openings = map[string]bool{
	"response.created": true, "response.queued": true, "response.in_progress": true, "response.output_item.added": true,
	"response.content_part.added": true, "message_start": true, "content_block_start": true,
}

// onlyRole reports whether an event is the first chunk of a chat completion, which has a role but no text.
func onlyRole(event gjson.Result) bool {
	choice := event.Get("choices.0")
	only := choice.Get("delta.role").Exists() && choice.Get("finish_reason").Str == ""
	for name, value := range choice.Get("delta").ForEach {
		only = only && (name.Str == "role" || value.String() == "")
	}
	return only
}

// failure builds a Failure from the error details of an event, which are either a string or an object.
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
	case f.Code == "server_error" && f.TooLong(): // SGLang uses this code for every error in a /v1/responses stream.
		f.Status = http.StatusBadRequest
	}
	return f
}

// errorStatus returns value if it is an HTTP error status (400 to 599), and 0 otherwise.
func errorStatus(value gjson.Result) int {
	if n := value.Int(); n >= http.StatusBadRequest && n < 600 {
		return int(n)
	}
	return 0
}

// statusOfName maps the name of an error to an HTTP status, or returns 0 for an unknown name. Providers send only the
// name.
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

// ByClient reports whether the request itself caused the failure, in which case retrying on another server would not
// help.
func (f *Failure) ByClient() bool {
	return f.Status < http.StatusInternalServerError && f.Status != http.StatusTooManyRequests
}
