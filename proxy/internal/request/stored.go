package request

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/request/responseid"
)

// ConcernsStoredResponse reports whether a request creates a stored response, or has a sealed ID in its path. A browser's preflight
// does not count, because it has no API key.
func ConcernsStoredResponse(method string, o *inference.Operation) bool {
	creates := o.Stores && method == http.MethodPost
	return creates || responseid.IsSealed(o.ResponseID) && method != http.MethodOptions
}

// StoredResponseID returns the decrypted ID of the stored response that the request refers to, in its path or in
// previous_response_id. It returns nil if the request has no sealed ID.
func (req *Request) StoredResponseID(r *http.Request) *responseid.ID {
	o := req.Operation()
	sealed := o.ResponseID
	if o.Stores {
		sealed = PreviousResponseID(req.Body.Scanned())
	}
	if req.Config.ResponseKey == nil || !ConcernsStoredResponse(r.Method, o) || !responseid.IsSealed(sealed) {
		return nil
	}
	return req.DecryptResponseID(sealed)
}

// PreviousResponseID returns the previous_response_id field of a JSON body, or "". p can be nil.
func PreviousResponseID(p *payload.Request) string {
	if p == nil || p.Form {
		return ""
	}
	return p.Text(payload.PreviousResponseID)
}
