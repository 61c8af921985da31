package modelchoice

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// ErrNoModel is the error for a request that needs a model name but does not contain one.
var ErrNoModel = &request.Error{
	Status: http.StatusBadRequest, Code: "missing_model", Format: request.API,
	Message: `the request body must contain "model" as a string; GET /v1/models lists the names`,
}

// UnknownModel returns the 404 error for a model name that does not exist, or that the client may not use.
func UnknownModel(name string) error {
	message := fmt.Sprintf("the model %.256q does not exist; GET /v1/models lists the names", name)
	return &request.Error{Status: http.StatusNotFound, Code: "model_not_found", Message: message, Format: request.API}
}

// ReadModel returns the name of the model that a request asks for, or "" if the request does not name a model.
func ReadModel(req *request.Request, r *http.Request) (string, error) {
	p, err := ReadPayload(req, r)
	if err != nil {
		return "", err
	}
	return modelrouting.Name(r, p), nil
}

// ReadPayload returns the parsed request body, or nil if there is none. It corrects the Content-Type of a JSON body, so
// that the server reads the same model name from the body as the proxy does.
func ReadPayload(req *request.Request, r *http.Request) (*payload.Request, error) {
	p, err := req.Body.Payload(r)
	if kind, _, _ := strings.Cut(r.Header.Get("Content-Type"), ";"); p != nil && !p.Form && !strings.HasSuffix(kind, "json") {
		// With curl's default Content-Type, a server would parse the body as a form.
		r.Header.Set("Content-Type", "application/json")
	}
	return p, err
}

// RespondWithoutModels responds as a host without any models would. It is used when the request's headers alone have
// selected a private route that the client may not use.
func RespondWithoutModels(req *request.Request, r *http.Request) (*http.Response, error) {
	name, asksForList := modelrouting.ListEntry(r, req.Path())
	if asksForList && name == "" {
		return req.ReplyJSON(map[string]any{"object": "list", "data": []any{}}), nil
	}
	if !asksForList && req.Attempt.ToModel() && !req.Attempt.GRPC {
		name, _ = ReadModel(req, r) // An unreadable body is treated as naming no model.
	}
	if name == "" {
		return nil, request.ErrNoRoute
	}
	return nil, UnknownModel(name)
}
