// Package modelrouting defines how the model name in a request selects a route, on a host whose routes match on Header.
// The data plane applies these rules to real requests, and the explain command applies them to described requests.
package modelrouting

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/http/httpguts"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// Header is the request header that carries the model name, as in the Gateway API Inference Extension.
const Header = "X-Gateway-Model-Name"

// RespondingModelHeader tells a client which model served its request, if the request was for a shared alias or for a
// model with a fallback.
const RespondingModelHeader = "X-Gangway-Model"

const (
	listPath  = "/v1/models"
	usagePath = "/v1/gangway/usage"
)

// Outcome says how a request is handled when it is not routed to a model by name.
type Outcome int

const (
	// Listed means that the data plane responds from its own list of models.
	Listed Outcome = iota
	// ToDefault means that the request goes to the host's default backend, which knows its own model names.
	ToDefault
	// UnknownModel means that the request names a model that the host does not serve.
	UnknownModel
	// MissingModel means that the request needs a model but does not name one.
	MissingModel
	// NoRoute means that the request is not meant for a model, and has no route.
	NoRoute
)

// Host summarizes how a host's routes apply to a request before the request's model is known.
type Host struct {
	HasModels bool
	// Decides is true if the choice of route depends on the model name. Matches is true if a route matches the request
	// without a model name.
	Decides, Matches bool
}

// Applies reports whether the request is subject to routing by model name. path must be canonical.
func (h Host) Applies(r *http.Request, path string) bool {
	if h.Decides || !h.HasModels || h.Matches {
		return h.Decides
	}
	_, asks := ListEntry(r, path)
	return asks
}

// ListEntry reports whether a request reads the model list at /v1/models, and returns the requested entry, or "" for
// the whole list. A request that sets Header does not count, because it is meant for a model server.
func ListEntry(r *http.Request, path string) (entry string, asks bool) {
	isRead := r.Method == http.MethodGet || r.Method == http.MethodHead
	if !isRead || !InList(path) || r.Header[Header] != nil {
		return "", false
	}
	entry, _ = url.PathUnescape(strings.TrimPrefix(path[len(listPath):], "/")) // This cannot fail, because the path is canonical.
	return entry, true
}

// InList reports whether path is the model list (/v1/models) or one of its entries.
func InList(path string) bool { return path == listPath || strings.HasPrefix(path, listPath+"/") }

// AsksForUsage reports whether a request reads the client's own usage, or is the CORS preflight for such a request. A
// route can expose its model's API under a prefix, so the path that the backend would receive is checked too.
func AsksForUsage(r *http.Request, path, backendPath string) bool {
	method := r.Method
	if method == http.MethodOptions && r.Header.Get("Origin") != "" {
		method = r.Header.Get("Access-Control-Request-Method")
	}
	isRead := method == http.MethodGet || method == http.MethodHead
	return isRead && (strings.TrimSuffix(path, "/") == usagePath || strings.TrimSuffix(backendPath, "/") == usagePath)
}

// PreflightPasses reports whether a browser would send its actual request after a preflight response with these
// headers. A preflight does not name a model, so the data plane responds to it if it passes the CORS filter of any
// model.
func PreflightPasses(r *http.Request, response http.Header) bool {
	for name := range strings.SplitSeq(r.Header.Get("Access-Control-Request-Headers"), ",") {
		if name = strings.TrimSpace(name); name != "" && !httpguts.HeaderValuesContainsToken(response["Access-Control-Allow-Headers"], name) {
			return false
		}
	}
	method := r.Header.Get("Access-Control-Request-Method")
	safelisted := slices.Contains([]string{http.MethodGet, http.MethodHead, http.MethodPost}, method)
	return response["Access-Control-Allow-Origin"] != nil && (safelisted || httpguts.HeaderValuesContainsToken(response["Access-Control-Allow-Methods"], method))
}

// List returns the Outcome of a request for one entry of the model list, or for the whole list if entry is empty.
func List(names []string, entry string, hasDefault bool) Outcome {
	switch {
	case slices.Contains(names, entry):
		return Listed
	case hasDefault && (entry != "" || len(names) == 0):
		return ToDefault
	case entry != "":
		return UnknownModel
	}
	return Listed
}

// Name returns the model name in a request. body is nil if the request has no body. If the client sends the model
// header (Header), it is used only if the request contains no other model name that a server could read.
func Name(r *http.Request, body *payload.Request) string {
	switch sent := r.Header.Get(Header); {
	case body == nil:
		// The Realtime API passes the model in the query. Multiple values are joined so that they do not match any
		// route.
		return cmp.Or(strings.Join(r.URL.Query()["model"], ", "), sent)
	case body.Raw(payload.Model) == nil:
		return sent
	}
	return body.Model
}

// Select sets Header to the model name so that the request can be matched against routes. If no route could match the
// name, it removes Header and returns false.
func Select(r *http.Request, name string) bool {
	delete(r.Header, Header)
	if name == "" || len(name) > payload.MaxModel || !httpguts.ValidHeaderFieldValue(name) {
		return false
	}
	r.Header[Header] = []string{name}
	return true
}

// Unmatched returns the reason for rejecting a request whose model name does not match any route.
func Unmatched(r *http.Request, name string) Outcome {
	switch {
	case name != "":
		return UnknownModel
	case r.Body == nil && r.Method != http.MethodPost:
		return NoRoute
	}
	return MissingModel
}
