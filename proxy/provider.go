package proxy

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/proxy/internal/anthropic"
	"github.com/gangway-serving/gangway/proxy/internal/provider"
)

var (
	errProvider   = &failure{status: http.StatusBadGateway, code: "provider_failed", message: "the provider of the model gave no valid response"}
	errAddress    = &failure{status: http.StatusBadGateway, code: "provider_address_refused", message: "the Gateway does not allow the address of the provider"}
	errCredential = &failure{status: http.StatusBadGateway, code: "provider_credential_refused", message: provider.ErrCredential.Error()}
	errLoop       = &failure{status: http.StatusLoopDetected, code: "loop_detected", message: provider.ErrLoop.Error()}
)

// withProvider sends the requests for an AIService, in the place of next. As the last link, it keeps the credential from
// mirrors.
func withProvider(t target, next handler) handler {
	f := t.providerFilter(t.destination.Cluster)
	if f == nil {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		client := e.server.providers.Get(f)
		if client == nil {
			return nil, errNoServer
		}
		of := e.call(r)
		if t.pin == pinnedByPath {
			p, _ := e.payload(r) // These operations need no body.
			call, err := client.NewCallForResponse(of, r, t.destination.RequestHeaders, p)
			if err != nil {
				return e.providerError(err)
			}
			return e.callProvider(client, call, r)
		}
		if !client.Serves(r.Method, &of.Operation) {
			return e.withoutProvider(client, r)
		}
		p, err := e.payload(r)
		if err != nil {
			return nil, err
		}
		call, err := client.NewCall(of, r, t.destination.RequestHeaders, p)
		if err != nil {
			return e.providerError(err)
		}
		return e.callProvider(client, call, r)
	}
}

func (e *exchange) callProvider(client *provider.Client, call *provider.Call, r *http.Request) (*http.Response, error) {
	call.Span, call.Decompress = e.span, e.readsAnswer
	response, err := call.Do(r.Context())
	e.record.Attempts, e.record.Endpoint = e.record.Attempts+call.Attempts, client.Host()
	if err != nil {
		return e.providerError(err)
	}
	return response, nil
}

// withoutProvider answers a request that does not use the model.
func (e *exchange) withoutProvider(client *provider.Client, r *http.Request) (*http.Response, error) {
	if r.Method != http.MethodGet || !strings.HasSuffix(r.URL.Path, "/models") {
		message := "this model serves only POST /v1/" + strings.Join(client.Operations(), ", /v1/")
		return nil, &failure{status: http.StatusNotFound, code: "unsupported_operation", message: message}
	}
	model := map[string]any{"id": client.Model, "object": "model", "created": 0, "owned_by": "gangway"}
	return e.replyJSON(http.StatusOK, map[string]any{"object": "list", "data": []any{model}}), nil
}

func (e *exchange) providerError(err error) (*http.Response, error) {
	f := errProvider
	switch refusal, refused := errors.AsType[*anthropic.FieldError](err); {
	case refused:
		// The rule can quote the prompt.
		e.err = fmt.Errorf("the field %s cannot be translated", refusal.Field)
		return e.replyJSON(http.StatusBadRequest, map[string]any{"error": map[string]string{
			"message": refusal.Error(), "type": "invalid_request_error", "param": refusal.Field, "code": "unsupported_parameter",
		}}), nil
	case errors.Is(err, provider.ErrLoop):
		return nil, errLoop
	case errors.Is(err, provider.ErrCredential):
		return nil, errCredential
	case errors.Is(err, provider.ErrTimeout):
		f = errTimeout
	case errors.Is(err, egress.ErrRefused):
		f = errAddress
	}
	return nil, fmt.Errorf("%w: %w", f, err)
}

// replyJSON is reply for plain values.
func (e *exchange) replyJSON(status int, v any) *http.Response {
	text, _ := json.Marshal(v)
	return e.reply(status, http.Header{"Content-Type": {"application/json"}}, string(text)+"\n")
}
