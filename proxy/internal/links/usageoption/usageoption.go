// Package usageoption is the link that asks a backend for the usage of a stream, by stream_options, if the client has not. A
// backend that refuses the option gets the request again as the client has sent it.
package usageoption

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/link"
)

// New returns the link.
func New() link.Func {
	backends := &usage.Backends{}
	return func(_ link.Target, next link.Handler) link.Handler {
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			asking, hidden, err := withOption(req, attempt, r)
			if err != nil && req.Usage.Enforced {
				return nil, err
			}
			if asking == nil {
				return next(req, attempt, r)
			}
			return backends.Send(attempt.Backend(), attempt.Call, func(asks bool) (*http.Response, string, error) {
				message := r
				attempt.HiddenUsage = usage.HideNothing
				if asks {
					message, attempt.HiddenUsage = asking, hidden
				}
				response, err := next(req, attempt, message)
				_, server := attempt.Sent()
				return response, server, err
			})
		}
	}
}

// withOption returns a copy of the request that asks for the usage, and what the client must not see of its answer. The copy is
// nil if the request needs no change, or must not get one. With a copy, it sets the Answers of the attempt.
func withOption(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Request, usage.Hidden, error) {
	if req.Usage == nil || !req.Usage.Exact {
		return nil, usage.HideNothing, nil
	}
	original, err := req.Body.Payload(r)
	if err != nil {
		return nil, usage.HideNothing, err
	}
	edited := usage.AskForUsage(req.Operation(), original)
	if edited == nil {
		return nil, usage.HideNothing, nil
	}
	asking := r.Clone(r.Context())
	if err := req.Body.SetPayload(asking, edited); err != nil {
		return nil, usage.HideNothing, err
	}
	attempt.Answers = req.Operation().Sequences(original)
	return asking, usage.HiddenFrom(original), nil
}
