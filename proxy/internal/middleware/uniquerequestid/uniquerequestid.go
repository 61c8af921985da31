// Package uniquerequestid is the middleware that prevents request IDs chosen by clients from colliding in an engine.
//
// Each attempt already makes the X-Request-Id header unique. This middleware does the parts that need the request body:
// it detects the requests whose header must stay unchanged, and it edits the IDs that engines read from the body.
package uniquerequestid

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// Middleware makes the request IDs in a body unique. It must come before the rewrite middleware, which gives every
// request an X-Request-Id.
type Middleware struct{ rids openRIDs }

// New returns a Middleware that is not tracking any IDs yet.
func New() *Middleware { return &Middleware{} }

// Configure implements middleware.Middleware.
func (m *Middleware) Configure(*request.Config) middleware.Func { return m.wrap }

func (m *Middleware) wrap(t middleware.Target, next middleware.Handler) middleware.Handler {
	if !t.Config.IsEngine(t.Destination.Cluster) {
		return next
	}
	servesRouters := t.Cluster.Balancing.PrefillDecode == nil && !t.Config.Rules(t.Route).RemoveTransferParams
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if attempt.GRPC || !req.Operation().Known() {
			return next(req, attempt, r)
		}
		mayBeOfRouter := servesRouters && req.Operation().SupportsKVTransfer && r.Header[request.IDHeader] != nil
		if !mayBeOfRouter && req.Body.Scanned() == nil && !mayHaveID(body.Of(r)) {
			return next(req, attempt, r)
		}
		p, err := req.Body.Peek(r)
		if err != nil {
			return nil, err
		}
		if p == nil || p.Form {
			return next(req, attempt, r)
		}
		attempt.HasOwnID = p.Text(payload.RID) != "" || p.Text(payload.RequestID) != "" || bytes.HasPrefix(p.Raw(payload.RID), []byte("["))
		switch {
		case mayBeOfRouter && isHalfOfPair(req.Log.RequestID, p):
			attempt.KeepID = true
		case req.Operation().Name == inference.Responses && p.Text(payload.RequestID) != "":
			// vLLM and SGLang also store the response under this ID, so it must differ from the IDs of finished
			// requests too.
			unique, _ := json.Marshal(responsewatch.UniqueID(p.Text(payload.RequestID))) // Marshaling a string cannot fail.
			if err := req.Body.SetPayload(r, p.With(payload.Edit{Field: payload.RequestID, Value: unique})); err != nil {
				return nil, err
			}
		case p.Has(payload.RID):
			return m.sendWithRID(req, attempt, r, p, next)
		}
		return next(req, attempt, r)
	}
}

// mayHaveID cheaply checks whether a body might contain a "rid" or "request_id" field, so that typical requests are not
// parsed only for this middleware. It returns false for a body that is still arriving.
func mayHaveID(content *body.Body) bool {
	if content == nil {
		return false
	}
	data, isLoaded := content.Borrow()
	return isLoaded && (bytes.Contains(data, []byte(`"rid"`)) || bytes.Contains(data, []byte(`quest_id"`)))
}

// isHalfOfPair reports whether the request comes from an external router that calls the prefill and decode servers
// itself. vLLM matches the two calls by their request ID. Such calls contain KV transfer parameters or, with the
// P2pNcclConnector, have the addresses of both servers in the ID.
func isHalfOfPair(id string, p *payload.Request) bool {
	const field = "kv_transfer_params"
	if strings.Contains(id, "___decode_addr_") {
		return true
	}
	return bytes.Contains(p.Data, []byte(field)) && gjson.GetBytes(p.Data, field).IsObject()
}
