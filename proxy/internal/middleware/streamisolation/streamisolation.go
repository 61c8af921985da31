// Package streamisolation is the middleware that keeps clients from accessing each other's resumable llama.cpp streams.
//
// llama.cpp stores a stream under the X-Conversation-Id of its request. Any caller that knows the ID can replay or
// cancel the stream at /v1/stream. That path is closed unless the model's owner opens it. For that case, this
// middleware prefixes the IDs with a separate scope for each authenticated client.
package streamisolation

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/jsonrewrite"
)

const (
	idHeader    = "X-Conversation-Id"
	idParameter = "conv_id"
	// streamPath and lookupPath are llama.cpp's endpoints for resumable streams. An engine can serve them under a path
	// prefix.
	streamPath = "/v1/stream"
	lookupPath = "/v1/streams/lookup"
	// maxLookups is the maximum number of IDs in one lookup. It limits how much the scope prefixes can add to a body.
	maxLookups = 10_000
)

var (
	errScopeInPath = &request.Error{
		Status: http.StatusNotFound, Code: "stream_not_found",
		Message: "this path could refer to another client's stream; specify your own stream with ?conv_id=",
	}
	errLookup = &request.Error{
		Status: http.StatusBadRequest, Code: "invalid_lookup",
		Message: fmt.Sprintf("conversation_ids must be a list of at most %d strings; look up additional IDs in another request", maxLookups),
	}
)

// Middleware adds the client's scope to the conversation IDs in a request. It must come after the middleware that
// rewrites the path and the headers.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	if !t.Config.IsEngine(t.Destination.Cluster) {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if ids := r.Header[idHeader]; ids != nil {
			r.Header[idHeader] = scopeOf(&req.Client).addTo(ids)
		}
		switch path := r.URL.Path; {
		case !strings.Contains(path, streamPath):
		case mayHaveScope(path): // Early versions of llama.cpp took the ID from the path.
			return nil, errScopeInPath
		case strings.Contains(path, lookupPath):
			return lookUp(req, attempt, r, next)
		default:
			scopeQuery(req, r)
		}
		return next(req, attempt, r)
	}
}

// scopeQuery adds the client's scope to the conv_id query parameter. It always re-encodes the query, which drops
// malformed parameters in which llama.cpp could still find an ID.
func scopeQuery(req *request.Request, r *http.Request) {
	query := r.URL.Query()
	query[idParameter] = scopeOf(&req.Client).addTo(query[idParameter])
	r.URL.RawQuery = query.Encode()
}

// lookUp forwards a request that asks which of the client's conversations have a stream. It adds the client's scope to
// the IDs in the request, and removes it from the IDs in the response.
func lookUp(req *request.Request, attempt *request.Attempt, r *http.Request, next middleware.Handler) (*http.Response, error) {
	p, err := req.Body.Payload(r)
	if err != nil {
		return nil, err
	}
	if p == nil {
		return next(req, attempt, r)
	}
	listed := gjson.GetBytes(p.Data, "conversation_ids")
	if listed.Get("#").Int() > maxLookups {
		return nil, errLookup
	}
	var ids []string
	if err := json.Unmarshal([]byte(listed.Raw), &ids); err != nil {
		return nil, errLookup
	}
	own := scopeOf(&req.Client)
	scoped, _ := json.Marshal(map[string][]string{"conversation_ids": own.addTo(ids)}) // Marshaling strings cannot fail.
	if err := req.Body.Set(r, scoped); err != nil {
		return nil, err
	}
	attempt.NeedPlainResponse(r)
	response, err := next(req, attempt, r)
	if err == nil {
		jsonrewrite.BatchResponse(response, own)
	}
	return response, err
}
