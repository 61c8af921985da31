// Package jsoncheck is the middleware that rejects JSON which an engine may accept, but which the proxy cannot read.
// Such a request would otherwise bypass routing by model name, token limits and the audit log.
//
// Bodies that do not begin like a JSON object, such as forms and audio, always pass.
package jsoncheck

import (
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

var errEncoding = request.Unreadable(payload.ErrEncoding)

// Middleware checks the bodies of requests to models. It ignores the Content-Type, because some engines do too.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	toModel := t.Cluster.Model || t.IsQueued()
	for _, fallback := range t.Route.Forward.Reserves() {
		toModel = toModel || t.Config.Provider(fallback.Cluster) != nil
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if body.Of(r) != nil && !attempt.GRPC {
			if err := check(req, r, toModel); err != nil {
				return nil, err
			}
		}
		return next(req, attempt, r)
	}
}

func check(req *request.Request, r *http.Request, toModel bool) error {
	// Routing and policies depend on the body's fields. An ordinary Service counts as a model only if they apply and the
	// path belongs to an inference API, or if the audit log records the request.
	hasPolicy := len(req.Client.Accounts) > 0
	needsFields := (req.Model.SelectsRoute || hasPolicy) && (req.Operation().IsCertain() || toModel && req.Operation().Known())
	if !toModel && !needsFields && req.Audit == nil {
		return nil
	}
	o := req.Operation()
	hasPrompts := o.Known() && (o.Prompt != nil || o.Batch != nil)
	if needsOnlyEncoding := hasPrompts && !needsFields && !hasPolicy && req.Audit == nil; needsOnlyEncoding {
		isChecked := checkWhileStreaming(req, r)
		if isChecked {
			return nil
		}
	}
	// Other bodies can be long uploads, which are streamed to the server as they arrive.
	if isBuffered := needsFields || hasPrompts || hasPolicy && r.Method == http.MethodPost; isBuffered {
		body.Of(r).TryLoad()
	}
	data, isLoaded := body.Of(r).Borrow()
	if !isLoaded {
		return body.Of(r).Err() // Each policy that needs the whole body rejects a request that is too large to buffer.
	}
	if r.Header["Content-Encoding"] != nil && (o.Known() || hasPolicy) {
		_ = req.Body.Decompress(r) // Engines ignore Content-Encoding, so a body that cannot be decompressed is checked unchanged.
		data, _ = body.Of(r).Borrow()
	}
	// On other paths, binary data can follow the JSON, as in Triton's API for tensors.
	isOnlyJSON := o.Known() || strings.Contains(r.Header.Get("Content-Type"), "json")
	switch {
	case payload.IsWideJSON(data), isOnlyJSON && payload.HasInvalidUTF8(data):
		return errEncoding
	case needsFields:
		return req.Body.RejectHiddenFields(r)
	}
	return nil
}

// checkWhileStreaming checks the encoding of a body on its way to the server, and reports whether that is possible.
// Buffering a long prompt only for this check would add a quarter to the CPU time of its request. The server never gets
// the chunk with the invalid byte, so it cannot serve the request.
func checkWhileStreaming(req *request.Request, r *http.Request) bool {
	isPlain := r.Header["Content-Encoding"] == nil && !payload.IsForm(r.Header.Get("Content-Type"))
	isFromClient := req.Body.Upload != nil && body.Of(r).Same(req.Body.Received)
	_, isLoaded := body.Of(r).Borrow()
	if !isPlain || !isFromClient || isLoaded {
		return false
	}
	var stream payload.StreamCheck
	return req.Body.Upload.Check(func(chunk []byte) error {
		if stream.Next(chunk) != nil {
			return errEncoding
		}
		return nil
	})
}
