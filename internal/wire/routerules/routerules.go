// Package routerules says what the clients of a route may reach on model servers, and under which names. The manager and users set it
// with the matches and annotations of an HTTPRoute, the control plane turns these into Rules, and the data plane and explain apply them.
package routerules

import (
	"encoding/json"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
)

// The annotations of an HTTPRoute, and the values that differ from their defaults.
const (
	AnnotationOperatorPaths  = "gangway.dev/operator-paths"
	Open                     = "Open"
	AnnotationTransferParams = "gangway.dev/transfer-params"
	Remove                   = "Remove"
)

// The annotations that have gatewayRef.weight and gatewayRef.fallback. They count only on the HTTPRoute of a model.
const (
	AnnotationWeight   = "gangway.dev/alias-weight"
	AnnotationFallback = "gangway.dev/fallback"
)

// Annotations are all that the Rules depend on.
var Annotations = []string{AnnotationOperatorPaths, AnnotationTransferParams, AnnotationAliases, AnnotationWeight, AnnotationFallback}

// AllPaths as an entry of gatewayRef.paths, and as Rules.Open, opens every operator path.
const AllPaths = "/"

// Filter is the name of the optional reference by which a route carries its Rules, in the place of a policy's name. No filter
// belongs to it, so data planes that do not know it serve the route as before.
const Filter = "reach"

// Rules apply to one match of a route. The zero value closes the operator paths. Data planes save them, so the names in JSON
// never change.
type Rules struct {
	// Open is the operator path that the match names, or AllPaths.
	Open string `json:"open,omitzero"`
	// Unlisted marks the route that answers for the paths which a gatewayRef does not list.
	Unlisted bool `json:"unlisted,omitzero"`
	// RemoveTransferParams removes from requests what makes an engine connect to another one.
	RemoveTransferParams bool `json:"removeTransferParams,omitzero"`
	// Alias is the name that the match has, if the servers get Model in its place.
	Alias string `json:"alias,omitzero"`
	Model string `json:"model,omitzero"`
	// SharesAlias says that the route shares the Alias by its Weight, with the other routes of its namespace that say so.
	SharesAlias bool  `json:"shares,omitzero"`
	Weight      int32 `json:"weight,omitzero"`
	// Fallback is the name that answers when the backend of the route cannot. Only routes of the same namespace count.
	Fallback string `json:"fallback,omitzero"`
}

// Encode returns what follows Filter and a slash in the ID of the reference.
func (r Rules) Encode() string {
	text, _ := json.Marshal(r) // It has only plain values.
	return string(text)
}

// Decode returns the Rules in the ID of a reference. ok is false for the references of policies.
func Decode(id string) (r Rules, ok bool) {
	text, ok := strings.CutPrefix(id, Filter+"/")
	return r, ok && json.Unmarshal([]byte(text), &r) == nil
}

// Refusal returns why a request must not reach a model server, with the way out, or "". The path is the one that the server
// would get.
func (r Rules) Refusal(method, escapedPath string) string {
	if r.Unlisted {
		return "the model does not serve this path; to allow it, add it to gatewayRef.paths"
	}
	if method == http.MethodPost && escapedPath == "/v1/chat/completions" {
		return "" // Most requests are chats, which then need no search among the closed paths.
	}
	name := inference.OperatorPath(method, escapedPath)
	if name == "" || name == r.Open || r.Open == AllPaths {
		return ""
	}
	return "this path is reserved for the model's operator and is blocked; to allow it, list it in gatewayRef.paths or in a match of your own HTTPRoute"
}
