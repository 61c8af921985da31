package upstream

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/transport/http1"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// result is the outcome of one attempt on a server or a prefill-decode pair. It holds either a response or an error.
type result struct {
	// assignment identifies the server that responded or failed.
	assignment *assignment
	// partner is the assignment of a second server that received the request at the same time, as in SGLang's
	// prefill-decode pairs, or nil.
	partner  *assignment
	response *http.Response
	err      error
}

func (r result) ending() resend.Ending {
	if r.err != nil {
		return endingOfError(r.err)
	}
	switch {
	case r.response.StatusCode/100 == 2: // The response has begun, even if a later event reports an error.
		return resend.Responded
	case r.assignment.reported != resend.Responded:
		return r.assignment.reported
	case health.IsServerError(r.response):
		return endingOfStatus(r.response.StatusCode)
	}
	return resend.Responded
}

func endingOfStatus(status int) resend.Ending {
	if status == http.StatusServiceUnavailable {
		return resend.NotReady
	}
	return resend.Errored
}

func endingOfError(err error) resend.Ending {
	if isUnsent(err) && !errors.Is(err, http1.ErrStale) {
		return resend.Unsent
	}
	if _, noToken := errors.AsType[*responsewatch.TimeoutError](err); noToken {
		return resend.TimedOut
	}
	return resend.Broken
}

// isUnexplained reports whether a failure could be caused by either the server or the request. Only a result from
// another server can tell which.
func isUnexplained(e resend.Ending) bool {
	return e == resend.MaybeDead || e == resend.NotReady || e == resend.Errored || e == resend.Broken
}
