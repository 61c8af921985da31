package request

import (
	"net/http"
	"slices"
	"sync/atomic"

	"github.com/gangway-serving/gangway/proxy/internal/telemetry/audit"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// ErrNotRecorded is for a request that the audit log cannot record, with auditLogOnFailure: Reject.
var ErrNotRecorded = &Error{
	Status: http.StatusServiceUnavailable, Code: "audit_log_unavailable", Format: API, ByPolicy: true, Header: http.Header{"Retry-After": {"5"}},
	Message: "the request cannot be served, because the gateway's audit log cannot record it; try again later, or contact the gateway's operator",
}

// Audit is the audit record of a request.
type Audit struct {
	*audit.Record
	// IsRequired says that the request was routed to a model that is not excluded. It stays set if a fallback is excluded.
	IsRequired atomic.Bool
}

// ReleaseBody frees the body once no backend can get it any more. The audit log has its last chance to read the prompt here.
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
