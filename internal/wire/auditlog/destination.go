package auditlog

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"golang.org/x/net/http/httpguts"

	"github.com/gangway-serving/gangway/internal/textfile"
	"github.com/gangway-serving/gangway/internal/wire/otlpsettings"
)

const (
	// Filter is the name of the filter that delivers the desired Destination to running proxy Pods, as JSON in its
	// secret part. The endpoint and its credentials travel in one value, so a Pod never combines a new host with an old
	// credential.
	Filter = "audit-log"
	// ConfirmedKey is the key, in the Secret that the proxy Pods mount, that stores the last Destination that worked. A
	// new Pod falls back to that Destination, so a mistake in the settings does not stop the Gateway when its Pods are
	// replaced.
	ConfirmedKey = "audit-log.json"
	// TargetParameter is the internal parameter that passes a validated Target, as JSON, to the translator. The Target
	// is empty if the Gateway's parameters are invalid, and the Pods then keep any audit log that they have. Users
	// cannot set this parameter, because a ConfigMap key cannot contain a slash.
	TargetParameter = "gangway.dev/audit-target"
)

// Target describes where a Gateway's parameters send its audit records.
type Target struct {
	Endpoint string
	// Secret is the name of the Secret with the request headers. It can be empty.
	Secret   string
	UseProxy bool
	// Rules is the Settings.RulesID that the proxy Pods should have.
	Rules string
	// IsMistyped is true if the parameters are invalid but appear to ask for an audit log, for example with a typo in
	// the endpoint's key.
	IsMistyped bool
}

// TargetOf returns the Target that a Gateway's parameters describe. The parameters must already be validated.
func TargetOf(parameters map[string]string) Target {
	s := Settings{OnFailure: OnFailure(parameters[OnFailureParameter])}
	s.ExcludedModels, _ = ParseNames(parameters[ExcludeModelsParameter])
	s.ExcludedClients, _ = ParseNames(parameters[ExcludeClientsParameter])
	return Target{Endpoint: parameters[EndpointParameter], Secret: parameters[SecretParameter], UseProxy: parameters[ProxyParameter] != "", Rules: s.RulesID()}
}

// DecodeTarget parses the value of TargetParameter. It returns the zero Target for an empty value.
func DecodeTarget(text string) (t Target) {
	_ = json.Unmarshal([]byte(text), &t) // The control plane encoded the value itself, so it is valid.
	return t
}

// HasParameter reports whether any key in the map looks like an audit log parameter.
func HasParameter[V any](keys map[string]V) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(keys)), func(key string) bool { return strings.HasPrefix(strings.ToLower(key), "audit") })
}

// Destination is an audit log endpoint together with the request headers from its Secret.
type Destination struct {
	// ID changes whenever the Secret or one of the other fields changes. Proxy Pods report it to show which Destination
	// they use.
	ID       string                `json:"id"`
	Endpoint otlpsettings.Endpoint `json:"endpoint"`
	UseProxy bool                  `json:"useProxy,omitzero"`
	Headers  http.Header           `json:"headers,omitzero"`
	// SecretProblem says why the Secret cannot be used. Nothing is sent to the endpoint in that case.
	SecretProblem string `json:"secretProblem,omitzero"`
}

// WithSecret returns the Destination for the Target, given the UID and data of the Target's Secret. Both arguments are
// empty if the Secret does not exist.
func (t Target) WithSecret(uid string, data map[string][]byte) Destination {
	d := Destination{UseProxy: t.UseProxy}
	d.Endpoint, _ = otlpsettings.ParseEndpoint(t.Endpoint) // The endpoint was validated with the other parameters.
	if t.Secret != "" {
		d.SetHeaders(data)
	}
	// The ID appears in Leases. Including the UID in the hash keeps anyone who can read Leases from using the ID to
	// test password guesses.
	hashed, _ := json.Marshal([]any{t.Secret, uid, d}) // These types cannot fail to encode.
	d.ID = fmt.Sprintf("%.8x", sha256.Sum256(hashed))
	return d
}

// SetHeaders converts a Secret's data to Headers, or sets SecretProblem if the data is empty or invalid.
func (d *Destination) SetHeaders(data map[string][]byte) {
	d.Headers, d.SecretProblem = nil, ""
	if len(data) == 0 {
		d.SecretProblem = SecretParameter + " does not exist in the Gateway's namespace, or has no keys"
		return
	}
	headers := http.Header{}
	for _, name := range slices.Sorted(maps.Keys(data)) {
		value := textfile.Value(data[name])
		isPrintable := !strings.ContainsFunc(value, func(r rune) bool { return r < ' ' || r > '~' })
		if !httpguts.ValidHeaderFieldName(name) || !isPrintable {
			d.SecretProblem = fmt.Sprintf("the key %q in %s is not a valid header; its value must be one line of ASCII text", name, SecretParameter)
			return
		}
		headers.Set(name, value)
	}
	d.Headers = headers
}

// Encode returns the Destination as JSON, including its credentials.
func (d *Destination) Encode() []byte {
	encoded, _ := json.Marshal(d) // This type cannot fail to encode.
	return encoded
}

// DecodeDestination parses the result of Destination.Encode. It returns nil if the data is not a valid Destination.
func DecodeDestination(data []byte) *Destination {
	d := &Destination{}
	if json.Unmarshal(data, d) != nil || d.Endpoint.URL == "" {
		return nil
	}
	return d
}
