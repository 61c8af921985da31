package modelchoice

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// ErrNoModel is for a request that needs a model, and names none.
var ErrNoModel = &request.Error{
	Status: http.StatusBadRequest, Code: "missing_model", Format: request.API,
	Message: `the request body must contain "model" as a string; GET /v1/models lists the names`,
}

// UnknownModel returns the error for a name that does not exist, or not for this client.
func UnknownModel(name string) error {
	message := fmt.Sprintf("the model %.256q does not exist; GET /v1/models lists the names", name)
	return &request.Error{Status: http.StatusNotFound, Code: "model_not_found", Message: message, Format: request.API}
}

// ReadModel returns the name of the model that a request asks for, or "".
func ReadModel(req *request.Request, r *http.Request) (string, error) {
	p, err := ReadPayload(req, r)
	if err != nil {
		return "", err
	}
	return modelrouting.Name(r, p), nil
}

// ReadPayload returns the body of a request, or nil. It corrects the Content-Type of JSON, so that the server reads the same
// model from the body as the data plane.
func ReadPayload(req *request.Request, r *http.Request) (*payload.Request, error) {
	p, err := req.Body.Payload(r)
	if kind, _, _ := strings.Cut(r.Header.Get("Content-Type"), ";"); p != nil && !p.Form && !strings.HasSuffix(kind, "json") {
		// With curl's default, a server would read the body as a form.
		r.Header.Set("Content-Type", "application/json")
	}
	return p, err
}

// RespondWithoutModels answers for a private route that the headers alone have selected, as a host without any model would.
func RespondWithoutModels(req *request.Request, r *http.Request) (*http.Response, error) {
	name, asksForList := modelrouting.ListEntry(r, req.Path())
	if asksForList && name == "" {
		return req.ReplyJSON(map[string]any{"object": "list", "data": []any{}}), nil
	}
	if !asksForList && req.Attempt.ToModel() && !req.Attempt.GRPC {
		name, _ = ReadModel(req, r) // A body that cannot be read names no model.
	}
	if name == "" {
		return nil, request.ErrNoRoute
	}
	return nil, UnknownModel(name)
}
