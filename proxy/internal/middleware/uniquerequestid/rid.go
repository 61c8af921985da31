package uniquerequestid

import (
	"net/http"
	"strings"
	"sync"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/jsonrewrite"
)

// SGLang takes a request's ID from the "rid" field of the body. It rejects an ID that is already in use, and older
// versions crash. Clients also use that ID to abort requests and to continue sessions, so it is changed only while
// another request is using it.

// maxRIDs limits the work for one batch request. The IDs of a larger batch are forwarded unchanged.
const maxRIDs = 4096

func (m *Middleware) sendWithRID(req *request.Request, attempt *request.Attempt, r *http.Request, p *payload.Request, next middleware.Handler) (*http.Response, error) {
	rid := gjson.ParseBytes(p.Raw(payload.RID))
	if rid.Get("#").Int() > maxRIDs {
		return next(req, attempt, r)
	}
	release, inUse := m.rids.reserve(attempt.Backend(), rid.Array())
	req.AtEnd(release)
	if !inUse {
		return next(req, attempt, r)
	}

	// The unique part goes first, because aborting a request in SGLang aborts all requests whose IDs start with its ID.
	unique := ridPrefix(responsewatch.UniqueID("gangway") + "-")
	if err := req.Body.SetPayload(r, p.With(payload.Edit{Field: payload.RID, Value: []byte(unique.addTo(rid))})); err != nil {
		return nil, err
	}
	attempt.NeedPlainResponse(r)
	response, err := next(req, attempt, r)
	if err == nil {
		jsonrewrite.BatchResponse(response, unique)
	}
	return response, err
}

// openRIDs is the set of "rid" values that in-flight requests are using, stored as ridKeys.
type openRIDs struct{ keys sync.Map }

type ridKey struct {
	backend string
	hash    uint64
}

// reserve marks the IDs that are free as used, until release is called. inUse is true if any of the IDs was already in
// use.
func (o *openRIDs) reserve(backend string, ids []gjson.Result) (release func(), inUse bool) {
	var claimed []ridKey
	for _, id := range ids {
		key := ridKey{backend, affinity.Hash(id.Str)}
		_, taken := o.keys.LoadOrStore(key, nil)
		if taken {
			inUse = true
		} else {
			claimed = append(claimed, key)
		}
	}
	return func() {
		for _, key := range claimed {
			o.keys.Delete(key)
		}
	}, inUse
}

// ridPrefix is a prefix that makes one request's IDs unique. As a jsonrewrite.Editor, it removes itself from the
// response.
type ridPrefix string

// addTo returns the JSON of an ID, or of a list of IDs, with the prefix added. Values that are not strings are left
// unchanged for the engine to reject.
func (p ridPrefix) addTo(rid gjson.Result) string {
	var ids []string
	for _, id := range rid.Array() {
		if id.Type == gjson.String {
			id.Raw = `"` + string(p) + id.Raw[1:]
		}
		ids = append(ids, id.Raw)
	}
	if rid.IsArray() {
		return "[" + strings.Join(ids, ",") + "]"
	}
	return ids[0]
}

func (ridPrefix) Field(_ jsonrewrite.Role, name []byte) jsonrewrite.Role {
	switch string(name) {
	case "id":
		return jsonrewrite.Value
	case "meta_info":
		return jsonrewrite.Document
	}
	return jsonrewrite.Other
}

func (p ridPrefix) Hints() [][]byte { return [][]byte{[]byte(p)} }

func (p ridPrefix) Edit(_ jsonrewrite.Role, text string) string {
	return strings.ReplaceAll(text, string(p), "")
}
