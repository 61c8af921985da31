// Package streamusage contains the middleware that sets stream_options to make a backend report a stream's token usage,
// if the client has not asked for it. If a backend rejects an option, the request is sent again without that option.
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

// Final returns the middleware that asks for the token usage at the end of a stream.
func Final() middleware.Func { return asking(usage.AskForUsage) }

// Running returns the middleware that asks the server to include the token usage in every stream event. That costs the
// engine and the proxy some time per token. The middleware therefore asks only if an interrupted stream would otherwise
// not be billed at the price for cached tokens.
func Running(policies *account.Policies, providers *providerclient.Clients) middleware.Func {
	wrap := asking(usage.AskForRunningUsage)
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		cluster := t.Destination.Cluster
		// OpenAI rejects this option. For Anthropic, the proxy itself implements it when it translates a chat.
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

// option is a function that adds a stream option to a request body: usage.AskForUsage or usage.AskForRunningUsage.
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

// withOption returns a copy of the request that asks for the usage, and the parts of the response that must then be
// hidden from the client. The copy is nil if the request does not need the change, or must not be changed. If it
// returns a copy, it also sets attempt.Choices.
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
