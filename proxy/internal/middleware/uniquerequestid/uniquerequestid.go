// Package uniquerequestid is the link that keeps the IDs which clients choose from colliding in an engine.
//
// Each attempt makes the header X-Request-Id unique by itself. This link does what needs the body: it finds the requests whose
// header must stay, and it edits the IDs that engines take from the body.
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

// Middleware must precede the one that gives every request an X-Request-Id.
type Middleware struct{ rids openRIDs }

// New returns a Middleware.
func New() *Middleware { return &Middleware{} }

// Configure implements middleware.Middleware.
func (l *Middleware) Configure(*request.Config) middleware.Func { return l.wrap }

func (l *Middleware) wrap(t middleware.Target, next middleware.Handler) middleware.Handler {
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
			// vLLM and SGLang also store the response under this ID, so it must differ from those of finished requests too.
			unique, _ := json.Marshal(responsewatch.UniqueID(p.Text(payload.RequestID))) // It is a string.
			if err := req.Body.SetPayload(r, p.With(payload.Edit{Field: payload.RequestID, Value: unique})); err != nil {
				return nil, err
			}
		case p.Has(payload.RID):
			return l.sendWithRID(req, attempt, r, p, next)
		}
		return next(req, attempt, r)
	}
}

// mayHaveID spares the usual request a scan that no other link needs. It does not wait for a body that is still arriving.
func mayHaveID(content *body.Body) bool {
	if content == nil {
		return false
	}
	data, isLoaded := content.Borrow()
	return isLoaded && (bytes.Contains(data, []byte(`"rid"`)) || bytes.Contains(data, []byte(`quest_id"`)))
}

// isHalfOfPair reports whether the client is a router that calls prefill and decode itself. vLLM matches the two calls by their
// ID. They have transfer parameters, or with the P2pNcclConnector the addresses of both servers in that ID.
func isHalfOfPair(id string, p *payload.Request) bool {
	const member = "kv_transfer_params"
	if strings.Contains(id, "___decode_addr_") {
		return true
	}
	return bytes.Contains(p.Data, []byte(member)) && gjson.GetBytes(p.Data, member).IsObject()
}
