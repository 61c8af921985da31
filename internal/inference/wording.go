package inference

import (
	"net/http"
	"regexp"
	"strings"
)

// This file has all that Gangway concludes from the text of an error. Texts change with each release of an engine, so they only
// make a verdict faster, except for a full queue, which nothing else shows. The recordings of the engines keep them true.
//
// Other errors quote the request, so a text counts only from its start.

// EngineEnded reports whether the engine has died behind its API server.
func (f *Failure) EngineEnded() bool {
	// vLLM 0.10 sends that with the code 400.
	return strings.HasPrefix(f.Message, "EngineCore encountered an issue") ||
		!f.ByClient() && f.Message == "The server had an error while processing your request."
}

// Stopping reports whether the server finishes its open answers, and has not run the request. vLLM says that after SIGTERM.
func (f *Failure) Stopping() bool {
	return !f.ByClient() && f.Message == "cannot schedule new futures after shutdown"
}

// Full reports whether the server works, and has no room for the request. A server that loads its model also responds
// with 503, so only the text shows the difference.
func (f *Failure) Full() bool {
	return f.Status == http.StatusTooManyRequests || f.Status == http.StatusServiceUnavailable && noRoom.MatchString(f.Code+" "+f.Message)
}

var noRoom = regexp.MustCompile(`(?i)queue|\bfull\b|busy|overload|capacity|backlog|\bslots?\b|too many|higher priority|waiting timeout`)

// fullSGLang is how SGLang says at /v1/responses that it has no room. There, each failure has the status 400, or in a stream
// the code server_error.
var fullSGLang = regexp.MustCompile(`^(503: )?(The request queue is full|The request is aborted by a higher priority request|Request waiting timeout reached)\.$`)

// TooLong reports whether a prompt does not fit into the context of the model, in the words of vLLM, SGLang or llama.cpp.
func (f *Failure) TooLong() bool {
	return f.Code == "context_length_exceeded" || tooLong.MatchString(f.Message)
}

var tooLong = regexp.MustCompile(`(maximum|model's) (context|model|allowed) length|exceeds the available context size`)

// Aborted reports whether the failure is an abort, as SGLang ends a stream of /v1/responses with it.
func (f *Failure) Aborted() bool {
	return f.Message == "Aborted" || f.Message == "Generation aborted" || f.Message == "Abort in waiting queue"
}

// LacksModel reports whether the server does not know the model or the adapter that the request names, in the words of vLLM or SGLang.
func (f *Failure) LacksModel() bool { return f.ByClient() && lacksModel.MatchString(f.Message) }

var lacksModel = regexp.MustCompile(`^(The model .* does not exist|Got LoRA adapter that has never been loaded|The following requested LoRA adapters are not loaded|LoRA adapter .* was requested, but)`)
