// Package responseaffinity is the middleware that routes requests for a stored response of OpenAI's Responses API to
// the server that stores it.
//
// An engine stores responses in the memory of one process, and a provider stores them in one account. The proxy stores
// nothing. Instead, the client gets a response ID that also encodes where the response is. Package responseid seals
// (encrypts) that ID.
package responseaffinity

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/responseid"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// server identifies where a response is stored: either a model server or a provider.
type server struct {
	backend *routing.Destination
	// address is the address of a server of the backend, or the URL of the backend's provider.
	address string
}

const (
	reasonForeign      = "this Gateway did not issue this ID to this API client; send the ID unchanged, with a key of the client that created the response"
	reasonNoModel      = "no model on this host stored it; send the ID unchanged to the host that created the response"
	reasonGone         = "the server that stored it is gone or not ready; create a new response, with the whole conversation as its input"
	reasonOtherBackend = "it was stored for another model or backend; use that model, or create a new response with the whole conversation as its input"
)

// notFound returns the 404 error for a stored response that cannot be routed to any server. isPrevious is true if id
// came from previous_response_id.
func notFound(id string, isPrevious bool, reason string) error {
	field, code := "the response", "response_not_found"
	if isPrevious {
		// This is OpenAI's code for the error. Some clients react to it by resending the whole conversation.
		field, code = "the previous_response_id", "previous_response_not_found"
	}
	return &request.Error{Status: http.StatusNotFound, Code: code, Message: fmt.Sprintf("%s %.128q was not found: %s", field, id, reason)}
}

// NoModelHas returns the error for a response ID that does not belong to any route of the host.
func NoModelHas(req *request.Request, id *responseid.ID) error {
	return notFound(id.Sealed, req.Operation().Stores, reasonNoModel)
}

// handle forwards the request. If the request refers to a stored response, it goes to the server that stores that
// response. handle then seals the IDs in the server's response.
func (c *call) handle() (response *http.Response, err error) {
	t := &idTranslator{key: c.req.Config.ResponseKey, client: c.client(), known: map[string]string{}}
	if sealed := c.req.Operation().ResponseID; sealed != "" {
		response, err = t.retrieve(sealed, c)
	} else {
		response, err = t.create(c)
	}
	if err == nil {
		t.translate(response)
	}
	return response, err
}

// retrieve sends a request whose path contains a sealed response ID to the server that stores the response.
func (t *idTranslator) retrieve(sealed string, c *call) (*http.Response, error) {
	id, at, reason := t.find(sealed, c)
	if reason != "" {
		return nil, notFound(sealed, false, reason)
	}
	c.req.SetTarget(c.r.Method, strings.ReplaceAll(c.req.Path(), sealed, id))
	return c.sendTo(at, middleware.Retrieved, id)
}

// create sends a request that creates a response. If its body has a sealed previous_response_id, the request goes to
// the server that stores that response.
func (t *idTranslator) create(c *call) (*http.Response, error) {
	p, err := c.payload()
	if err != nil {
		return nil, err
	}
	t.created = func(id string) { c.req.Attempt.NoteStoredResponse(id) }
	previous := request.PreviousResponseID(p)
	if !responseid.IsSealed(previous) {
		if responseid.CanSeal(previous) {
			t.known[previous] = previous // Leave this ID unsealed, so that the response contains it as the client sent it.
		}
		response, at, err := c.send()
		t.at, t.server = locate(at, c), c.req.Attempt.Server
		return response, err
	}
	id, at, reason := t.find(previous, c)
	if reason != "" {
		return nil, notFound(previous, true, reason)
	}
	value, _ := json.Marshal(id) // Marshaling a string cannot fail.
	if err := c.req.Body.SetPayload(c.r, p.With(payload.Edit{Field: payload.PreviousResponseID, Value: value})); err != nil {
		return nil, err
	}
	t.at = locate(at, c)
	return c.sendTo(at, middleware.Continued, id)
}

// find decrypts a sealed ID, and returns the original ID and the route's server that stores the response. If there is
// no such server, it returns the reason.
//
// A backend other than the original is acceptable if it leads to the same server, as with an adapter of the model or
// another model of the same provider.
func (t *idTranslator) find(sealed string, c *call) (id string, found server, reason string) {
	named := c.req.DecryptResponseID(sealed)
	if !t.key.IsFor(named, t.client) {
		return "", found, reasonForeign
	}
	id, at := named.Original, named.Location
	t.at, t.known[id] = at, sealed
	model, _ := c.model()
	reason = reasonOtherBackend
	backends := c.req.Route.Forward.Destinations()
	for n := range backends {
		backend := &backends[n]
		isOriginal := responseid.BackendHash(model, backend.Cluster) == at.Backend
		addresses := c.addresses(backend.Cluster)
		i := slices.IndexFunc(addresses, func(address string) bool { return responseid.ShortHash(address) == at.Server })
		switch {
		case i >= 0 && isOriginal:
			return id, server{backend, addresses[i]}, ""
		case i >= 0 && found.backend == nil:
			found = server{backend, addresses[i]}
		case isOriginal:
			reason = reasonGone
		}
	}
	if found.backend == nil {
		return "", found, reason
	}
	return id, found, ""
}

func locate(s server, c *call) responseid.Location {
	model, pattern := c.model()
	at := responseid.Location{Backend: responseid.BackendHash(model, s.backend.Cluster), Server: responseid.ShortHash(s.address)}
	if pattern {
		at.Model = model
	}
	return at
}
