// Package responseaffinity is the link that sends the requests for a stored response of OpenAI's Responses API to the server that has it.
//
// An engine keeps responses in the memory of one process, and a provider in one account. Data planes store nothing: the
// client gets an id that also says where the response is. Package responseid seals that id.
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

// server is a place where responses are stored.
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

// notFound says why no server gets the request for a response. isPrevious says that the id is the previous_response_id.
func notFound(id string, isPrevious bool, reason string) error {
	field, code := "the response", "response_not_found"
	if isPrevious {
		// This is OpenAI's code for the error, after which some clients send the whole conversation.
		field, code = "the previous_response_id", "previous_response_not_found"
	}
	return &request.Error{Status: http.StatusNotFound, Code: code, Message: fmt.Sprintf("%s %.128q was not found: %s", field, id, reason)}
}

// NoModelHas returns the error for an id that leads to no route.
func NoModelHas(req *request.Request, id *responseid.ID) error {
	return notFound(id.Sealed, req.Operation().Stores, reasonNoModel)
}

// handle sends a request to the server of the response that it names, if any, and seals the ids of the answer.
func (c *call) handle() (response *http.Response, err error) {
	t := &ids{key: c.req.Config.ResponseKey, client: c.client(), known: map[string]string{}}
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

// retrieve sends a request whose path names a response.
func (t *ids) retrieve(sealed string, c *call) (*http.Response, error) {
	id, at, reason := t.find(sealed, c)
	if reason != "" {
		return nil, notFound(sealed, false, reason)
	}
	c.req.SetTarget(c.r.Method, strings.ReplaceAll(c.req.Path(), sealed, id))
	return c.sendTo(at, middleware.Retrieved, id)
}

// create sends a request whose body can name a previous response.
func (t *ids) create(c *call) (*http.Response, error) {
	p, err := c.payload()
	if err != nil {
		return nil, err
	}
	t.created = func(id string) { c.req.Attempt.NoteStoredResponse(id) }
	previous := request.PreviousResponseID(p)
	if !responseid.IsSealed(previous) {
		if responseid.CanSeal(previous) {
			t.known[previous] = previous // The client finds it in the answer as it has sent it.
		}
		response, at, err := c.send()
		t.at, t.server = locate(at, c), c.req.Attempt.Server
		return response, err
	}
	id, at, reason := t.find(previous, c)
	if reason != "" {
		return nil, notFound(previous, true, reason)
	}
	value, _ := json.Marshal(id) // It is a string.
	if err := c.req.Body.SetPayload(c.r, p.With(payload.Edit{Field: payload.PreviousResponseID, Value: value})); err != nil {
		return nil, err
	}
	t.at = locate(at, c)
	return c.sendTo(at, middleware.Continued, id)
}

// find opens an id, and returns the server of the route that has its response, or the reason why there is none.
//
// Another backend will do if it leads to the same server, as for an adapter of the model or another model of the provider.
func (t *ids) find(sealed string, c *call) (id string, found server, reason string) {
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
