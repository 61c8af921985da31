package request

import (
	"net/http"
	"slices"
	"sync/atomic"

	"github.com/gangway-serving/gangway/proxy/internal/telemetry/audit"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// ErrNotRecorded rejects a request that the audit log cannot record, when auditLogOnFailure is Reject.
var ErrNotRecorded = &Error{
	Status: http.StatusServiceUnavailable, Code: "audit_log_unavailable", Format: API, ByPolicy: true, Header: http.Header{"Retry-After": {"5"}},
	Message: "the request cannot be served, because the gateway's audit log cannot record it; try again later, or contact the gateway's operator",
}

// Audit is the audit record of a request.
type Audit struct {
	*audit.Record
	// IsRequired is true if the request was routed to a model that is not excluded from the audit log. It stays true if
	// the request then falls back to an excluded model.
	IsRequired atomic.Bool
}

// ReleaseBody frees the request body. Call it once the body can no longer be sent to any backend. This is the audit
// log's last chance to read the prompt.
func (req *Request) ReleaseBody() {
	if a := req.Audit; a != nil && a.IsRequired.Load() {
		a.ReleaseBody(fairshare.OwnerOf(req.Attempt.Backend()))
	} else if a != nil {
		a.Discard()
	}
	req.Body.Release()
}

// Backends returns the backends that the request was sent to, in order, whatever they responded.
func (req *Request) Backends() (names []string) {
	for _, attempt := range append([]*Attempt{&req.first}, req.later...) {
		if times, _ := attempt.Sent(); times > 0 && !slices.Contains(names, attempt.Backend()) {
			names = append(names, attempt.Backend())
		}
	}
	return names
}

// VerifiedCredentials returns the API keys and tokens that identified the client.
func (c *Client) VerifiedCredentials() []string { return c.credentials.Verified(c.Accounts) }
