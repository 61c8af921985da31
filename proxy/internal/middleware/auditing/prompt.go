package auditing

import (
	"bytes"
	"errors"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/audit"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/genai"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

var unread = audit.Prompt{Read: func(int) genai.Content { return genai.Unread() }}

// findPrompt returns the request's prompt for the audit log. The Prompt is valid until the request body is released.
// Except for some uploads, a body that cannot be buffered is an error, because a caller could otherwise hide a prompt
// by padding it.
func findPrompt(req *request.Request, r *http.Request, onFailure auditlog.OnFailure) (audit.Prompt, error) {
	if p := req.Body.Scanned(); p != nil {
		return promptOf(*p), nil
	}
	if r.Body == nil {
		return audit.Prompt{}, nil
	}
	contentType := strings.Join(r.Header["Content-Type"], ",")
	isUpload := strings.HasPrefix(strings.ToLower(contentType), "multipart/") && req.Operation().Prompt == nil && req.Operation().Batch == nil
	if _, isLoaded := body.Of(r).Borrow(); req.Attempt.Destination == nil && !isLoaded {
		return unread, nil // The request does not reach a backend, so its body is not worth buffering.
	}
	if isUpload && !body.Of(r).TryLoad() {
		// An upload that is too large to buffer is not rejected, because the log would keep only the size of its file
		// anyway. If onFailure is Reject, this exemption does not cover an upload that merely finds too little free
		// memory, because a client could cause that shortage to hide a form's prompt.
		isTooLarge := max(r.ContentLength, body.Of(r).Memory()) >= min(req.Body.Budget.Each, req.Body.Budget.Total)
		if isTooLarge || onFailure == auditlog.Drop {
			return unread, nil
		}
	}
	// Engines ignore Content-Encoding, so a body that cannot be decompressed is read unchanged.
	if err := req.Body.Decompress(r); err != nil && !request.IsUnreadable(err) {
		return audit.Prompt{}, err
	}
	// Scan a clone of the body. Calling Body.Payload would tell later middleware that it may edit the request, and the
	// audit log should not change what a server receives.
	held := body.Of(r).Clone()
	req.Body.CloseOnRelease(held)
	data, _ := held.Borrow()
	p, err := payload.Scan(data, contentType)
	switch {
	case isUpload && errors.Is(err, payload.ErrSyntax) && bytes.HasPrefix(data, []byte("--")):
		// This is a malformed form that contains a file. Any other body may be JSON, which llama.cpp parses regardless
		// of the Content-Type.
		return unread, nil
	case err != nil:
		return audit.Prompt{Size: len(data), Read: func(limit int) genai.Content { return genai.ReadUnparsed(data, limit) }}, nil
	}
	return promptOf(*p), nil
}

func promptOf(p payload.Request) audit.Prompt {
	return audit.Prompt{Model: strings.Clone(p.Model), Size: len(p.Data), Read: func(limit int) genai.Content { return genai.ReadInput(&p, limit) }}
}
