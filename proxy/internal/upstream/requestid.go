package upstream

import (
	"maps"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

// vLLM 0.10 makes X-Request-Id the ID of a request in its engine. It refuses an ID that is in use, and with prefill and decode it
// crashes. Clients pass one ID to many calls, and so do retries and mirrors. So each call to a model gets a unique ID, which
// begins with the ID in the access log. The calls of a pair share their ID, because prefill frees its blocks by it.

const (
	idHeader = "X-Request-Id"
	// maxIDPrefix limits the client's part of the ID, which vLLM repeats in each event.
	maxIDPrefix = 128
)

// replacedID returns the ID of a request, or "" if its server gets that ID unchanged.
func (d *Delivery) replacedID(r *http.Request) string {
	ids := r.Header[idHeader]
	if len(ids) == 0 || d.request.KeepID || !d.cluster.Model() {
		return ""
	}
	return ids[0]
}

// withUniqueID returns the request for one server, or one pair.
func (d *Delivery) withUniqueID(r *http.Request) *http.Request {
	id := d.replacedID(r)
	if id == "" {
		return r
	}
	return copyWithHeader(r, idHeader, responsewatch.UniqueID(id[:min(len(id), maxIDPrefix)]))
}

// withResendID returns the request for a server that has closed the connection, and may still run the first copy.
func (d *Delivery) withResendID(r *http.Request) *http.Request {
	id := d.replacedID(r)
	if id == "" || d.cluster.role == balancing.Prefill {
		return r
	}
	return copyWithHeader(r, idHeader, id+"-resent")
}

// copyWithHeader returns a copy, because an earlier call can still be sending the headers.
func copyWithHeader(r *http.Request, name, value string) *http.Request {
	r = new(*r)
	r.Header = maps.Clone(r.Header)
	delete(r.Header, name) // A full map of eight headers would grow, even for a key that it has.
	r.Header[name] = []string{value}
	return r
}

// restoreID gives the client its own ID where the server has echoed the unique ID.
func restoreID(response *http.Response, sent, original *http.Request) {
	echoed := response.Header[idHeader]
	for i, id := range echoed {
		if strings.HasPrefix(id, sent.Header[idHeader][0]) {
			echoed[i] = original.Header[idHeader][0]
		}
	}
	response.Request = original // A stream would keep the copy of the headers for long.
}
