package upstream

import (
	"maps"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

// vLLM 0.10 uses X-Request-Id as the request's ID in its engine. It rejects an ID that is already in use, and with
// prefill and decode it crashes instead. Clients reuse one ID for many calls, and so do retries and mirrors. Each call
// to a model therefore gets a unique ID, which begins with the ID in the access log. The prefill and decode calls share
// an ID, because the prefill server frees its KV cache blocks by that ID.

const (
	idHeader = "X-Request-Id"
	// maxIDPrefix limits the length of the client's part of the ID, because vLLM repeats the ID in each event.
	maxIDPrefix = 128
)

// replacedID returns the request's X-Request-Id if it has to be replaced with a unique ID, and "" otherwise.
func (d *Delivery) replacedID(r *http.Request) string {
	ids := r.Header[idHeader]
	if len(ids) == 0 || d.request.KeepID || !d.cluster.Model() {
		return ""
	}
	return ids[0]
}

// withUniqueID returns a copy of r with a unique X-Request-Id for one attempt, or r itself if the ID needs no
// replacement.
func (d *Delivery) withUniqueID(r *http.Request) *http.Request {
	id := d.replacedID(r)
	if id == "" {
		return r
	}
	return copyWithHeader(r, idHeader, responsewatch.UniqueID(id[:min(len(id), maxIDPrefix)]))
}

// withResendID returns the request to resend after a server has closed the connection. It changes the ID where needed,
// because the server may still be running the first copy.
func (d *Delivery) withResendID(r *http.Request) *http.Request {
	id := d.replacedID(r)
	if id == "" || d.cluster.role == balancing.Prefill {
		return r
	}
	return copyWithHeader(r, idHeader, id+"-resent")
}

// copyWithHeader returns a copy of r with one header set. It does not modify r, because an earlier call may still be
// sending its headers.
func copyWithHeader(r *http.Request, name, value string) *http.Request {
	r = new(*r)
	r.Header = maps.Clone(r.Header)
	delete(r.Header, name) // Delete first, because assigning to a full map of eight headers would grow it, even for an existing key.
	r.Header[name] = []string{value}
	return r
}

// restoreID puts the client's original request ID back into the response headers where the server has echoed the unique
// ID.
func restoreID(response *http.Response, sent, original *http.Request) {
	echoed := response.Header[idHeader]
	for i, id := range echoed {
		if strings.HasPrefix(id, sent.Header[idHeader][0]) {
			echoed[i] = original.Header[idHeader][0]
		}
	}
	response.Request = original // Drop the copied request, whose headers a long stream would otherwise keep in memory.
}
