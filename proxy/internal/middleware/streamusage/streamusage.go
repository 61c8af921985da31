// Package streamusage has the links that ask a backend for the usage of a stream, by stream_options, if the client has not. A
// backend that refuses an option gets the request again without that option.
package streamusage

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/providers/providerclient"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Final returns the link that asks for the usage at the end of a stream.
func Final() middleware.Func { return asking(usage.AskForUsage) }

// Running returns the link that asks for the usage in each event. That costs the engine and the data plane some time for each token,
// so it asks only where a stream that is stopped would otherwise lose the price of its cached tokens.
func Running(policies *account.Policies, providers *providerclient.Clients) middleware.Func {
	wrap := asking(usage.AskForRunningUsage)
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		cluster := t.Destination.Cluster
		// OpenAI refuses the option. For Anthropic, the data plane itself obeys it when it translates a chat.
		if settings := t.Config.Provider(cluster); settings != nil {
			if client := providers.Get(settings); client == nil || client.Format != aiservice.Anthropic {
				return next
			}
		}
		if !policies.PriceCacheOf(t.Filters(knownfilters.TokenPolicy), cluster) {
			return next
		}
		return wrap(t, next)
	}
}

// option is usage.AskForUsage or usage.AskForRunningUsage.
type option func(*inference.Operation, *payload.Request) (*payload.Request, usage.Hidden)

func asking(ask option) middleware.Func {
	backends := &usage.Backends{}
	return func(_ middleware.Target, next middleware.Handler) middleware.Handler {
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			changed, hidden, err := withOption(ask, req, attempt, r)
			if err != nil && req.Usage.Enforced {
				return nil, err
			}
			if changed == nil {
				return next(req, attempt, r)
			}
			hiddenBefore, addedBefore := attempt.HiddenUsage, attempt.Call.HasAddedOption
			return backends.Send(attempt.Backend(), attempt.Call, func(asks bool) (*http.Response, string, error) {
				message := r
				attempt.HiddenUsage = hiddenBefore
				if asks {
					message, attempt.HiddenUsage = changed, hiddenBefore|hidden
				}
				attempt.Call.HasAddedOption = addedBefore || asks
				response, err := next(req, attempt, message)
				attempt.Call.HasAddedOption = addedBefore
				_, server := attempt.Sent()
				return response, server, err
			})
		}
	}
}

// withOption returns a copy of the request that asks for the usage, and what the client must not see of its answer. The copy is
// nil if the request needs no change, or must not get one. With a copy, it sets the Answers of the attempt.
func withOption(ask option, req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Request, usage.Hidden, error) {
	if req.Usage == nil || !req.Usage.Exact {
		return nil, usage.HideNothing, nil
	}
	original, err := req.Body.Payload(r)
	if err != nil {
		return nil, usage.HideNothing, err
	}
	edited, hidden := ask(req.Operation(), original)
	if edited == nil {
		return nil, usage.HideNothing, nil
	}
	changed := r.Clone(r.Context())
	if err := req.Body.SetPayload(changed, edited); err != nil {
		return nil, usage.HideNothing, err
	}
	attempt.Choices = req.Operation().Sequences(original)
	return changed, hidden, nil
}
