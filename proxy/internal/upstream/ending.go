package upstream

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/transport/http1"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// result is what has come back from one server, or from one pair. It has a response or an error.
type result struct {
	// lease belongs to the server that has responded or failed.
	lease *assignment
	// partner is nil, or the lease of a second server that got the request at the same time, as in SGLang's pairs.
	partner  *assignment
	response *http.Response
	err      error
}

func (r result) ending() resend.Ending {
	if r.err != nil {
		return endingOfError(r.err)
	}
	switch {
	case r.response.StatusCode/100 == 2: // It has begun, whatever its later events say.
		return resend.Responded
	case r.lease.reported != resend.Responded:
		return r.lease.reported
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

// isUnexplained reports whether only another server can show whether this server or the request is to blame.
func isUnexplained(e resend.Ending) bool {
	return e == resend.MaybeDead || e == resend.NotReady || e == resend.Errored || e == resend.Broken
}
