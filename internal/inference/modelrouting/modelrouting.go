// Package modelrouting has the rules by which the model of a request selects its route, on a host whose routes match the
// Header. The data plane applies them to requests, and explain to descriptions of requests.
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

// Header has the model of a request, as in the Inference Extension.
const Header = "X-Gateway-Model-Name"

// RespondingModelHeader tells a client which model has answered, if its request was for a shared alias or for a model with a fallback.
const RespondingModelHeader = "X-Gangway-Model"

const (
	listPath  = "/v1/models"
	usagePath = "/v1/gangway/usage"
)

// Outcome is what happens to a request that gets to no model by its name.
type Outcome int

const (
	// Listed: the data plane answers from its list of models.
	Listed Outcome = iota
	// ToDefault: the default of the host answers, which knows its own names.
	ToDefault
	// UnknownModel: the request names one that the host does not have.
	UnknownModel
	// MissingModel: the request needs a model, and names none.
	MissingModel
	// NoRoute: the request is not one for a model.
	NoRoute
)

// Host is what the routes of a host say of a request, before its model is known.
type Host struct {
	HasModels bool
	// Decides says that the route depends on the model, and Matches that the request has one without it.
	Decides, Matches bool
}

// Applies reports whether the rules of this package concern a request. The path is the canonical one.
func (h Host) Applies(r *http.Request, path string) bool {
	if h.Decides || !h.HasModels || h.Matches {
		return h.Decides
	}
	_, asks := ListEntry(r, path)
	return asks
}

// ListEntry reports whether a request is for the list of models, and for which entry. With the Header, it is for a server.
func ListEntry(r *http.Request, path string) (entry string, asks bool) {
	isRead := r.Method == http.MethodGet || r.Method == http.MethodHead
	if !isRead || !InList(path) || r.Header[Header] != nil {
		return "", false
	}
	entry, _ = url.PathUnescape(strings.TrimPrefix(path[len(listPath):], "/")) // The path is canonical.
	return entry, true
}

// InList reports whether a path is that of the list of models, or of an entry.
func InList(path string) bool { return path == listPath || strings.HasPrefix(path, listPath+"/") }

// AsksForUsage reports whether a request is for the usage of its client, or is the preflight for that. A route can have the API
// of its model below a prefix, so the path that the backend would get counts too.
func AsksForUsage(r *http.Request, path, backendPath string) bool {
	method := r.Method
	if method == http.MethodOptions && r.Header.Get("Origin") != "" {
		method = r.Header.Get("Access-Control-Request-Method")
	}
	isRead := method == http.MethodGet || method == http.MethodHead
	return isRead && (strings.TrimSuffix(path, "/") == usagePath || strings.TrimSuffix(backendPath, "/") == usagePath)
}

// PreflightPasses reports whether a browser sends its request after an answer with these headers. A preflight names no
// model, so the data plane answers it if it passes with the CORS filter of any.
func PreflightPasses(r *http.Request, answer http.Header) bool {
	for name := range strings.SplitSeq(r.Header.Get("Access-Control-Request-Headers"), ",") {
		if name = strings.TrimSpace(name); name != "" && !httpguts.HeaderValuesContainsToken(answer["Access-Control-Allow-Headers"], name) {
			return false
		}
	}
	method := r.Header.Get("Access-Control-Request-Method")
	safelisted := slices.Contains([]string{http.MethodGet, http.MethodHead, http.MethodPost}, method)
	return answer["Access-Control-Allow-Origin"] != nil && (safelisted || httpguts.HeaderValuesContainsToken(answer["Access-Control-Allow-Methods"], method))
}

// List returns the Outcome of a request for an entry of the list, or for all of it.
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

// Name returns the model of a request, whose body is nil if it has none. The client's Header counts only if no server can
// read another model.
func Name(r *http.Request, body *payload.Request) string {
	switch sent := r.Header.Get(Header); {
	case body == nil:
		// The Realtime API has it in the query. Two of them match no route.
		return cmp.Or(strings.Join(r.URL.Query()["model"], ", "), sent)
	case body.Raw(payload.Model) == nil:
		return sent
	}
	return body.Model
}

// Select prepares a request to be matched with a model. It returns false, and removes the Header, if no route can match the name.
func Select(r *http.Request, name string) bool {
	delete(r.Header, Header)
	if name == "" || len(name) > payload.MaxModel || !httpguts.ValidHeaderFieldValue(name) {
		return false
	}
	r.Header[Header] = []string{name}
	return true
}

// Unmatched returns the refusal of a request that has no route with its name.
func Unmatched(r *http.Request, name string) Outcome {
	switch {
	case name != "":
		return UnknownModel
	case r.Body == nil && r.Method != http.MethodPost:
		return NoRoute
	}
	return MissingModel
}
