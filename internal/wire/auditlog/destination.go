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

	"github.com/gangway-serving/gangway/internal/wire/otlpsettings"
)

const (
	// Filter delivers the wanted Destination to running proxy Pods, as JSON in its secret part. The endpoint and its credentials
	// travel in one value, so a Pod never combines a new host with an old credential.
	Filter = "audit-log"
	// ConfirmedKey holds the last Destination that worked, in the Secret that the proxy Pods mount. A new Pod falls back to it, so
	// a mistake in the settings does not stop the Gateway when its Pods are replaced.
	ConfirmedKey = "audit-log.json"
	// TargetParameter passes a validated Target, as JSON, to the translator. The Target is empty if the parameters are invalid, and
	// the Pods then keep any audit log that they have. Users cannot set it, because a key of a ConfigMap cannot contain a slash.
	TargetParameter = "gangway.dev/audit-target"
)

// Target is where the parameters of a Gateway send its records.
type Target struct {
	Endpoint string
	// Secret is the name of the Secret with the request headers. It can be empty.
	Secret   string
	UseProxy bool
	// Rules is the Settings.RulesID that the proxy Pods should have.
	Rules string
	// IsMistyped says that invalid parameters seem to ask for an audit log, perhaps with a typo in the key of the endpoint.
	IsMistyped bool
}

// TargetOf reads validated parameters.
func TargetOf(parameters map[string]string) Target {
	s := Settings{OnFailure: OnFailure(parameters[OnFailureParameter])}
	s.ExcludedModels, _ = ParseNames(parameters[ExcludeModelsParameter])
	s.ExcludedClients, _ = ParseNames(parameters[ExcludeClientsParameter])
	return Target{Endpoint: parameters[EndpointParameter], Secret: parameters[SecretParameter], UseProxy: parameters[ProxyParameter] != "", Rules: s.RulesID()}
}

// DecodeTarget reads the value of TargetParameter, which can be empty.
func DecodeTarget(text string) (t Target) {
	_ = json.Unmarshal([]byte(text), &t) // The control plane has encoded it itself.
	return t
}

// HasParameter reports whether any key of a map or a set looks like a parameter of the audit log.
func HasParameter[V any](keys map[string]V) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(keys)), func(key string) bool { return strings.HasPrefix(strings.ToLower(key), "audit") })
}

// Destination is a Target with the content of its Secret.
type Destination struct {
	// ID changes whenever the Secret or one of the other fields changes. Pods report it.
	ID       string                `json:"id"`
	Endpoint otlpsettings.Endpoint `json:"endpoint"`
	UseProxy bool                  `json:"useProxy,omitzero"`
	Headers  http.Header           `json:"headers,omitzero"`
	// SecretProblem says why the Secret cannot be used. Nothing is sent to the endpoint in that case.
	SecretProblem string `json:"secretProblem,omitzero"`
}

// WithSecret returns the Destination for the UID and the data of the Target's Secret. Both are empty if it does not exist.
func (t Target) WithSecret(uid string, data map[string][]byte) Destination {
	d := Destination{UseProxy: t.UseProxy}
	d.Endpoint, _ = otlpsettings.ParseEndpoint(t.Endpoint) // It was validated with the other parameters.
	if t.Secret != "" {
		d.SetHeaders(data)
	}
	// The ID appears in Leases. Hashing the UID as well keeps their readers from testing guesses of a password.
	hashed, _ := json.Marshal([]any{t.Secret, uid, d}) // These types cannot fail to encode.
	d.ID = fmt.Sprintf("%.8x", sha256.Sum256(hashed))
	return d
}

// SetHeaders converts the data of a Secret to Headers, or sets SecretProblem.
func (d *Destination) SetHeaders(data map[string][]byte) {
	d.Headers, d.SecretProblem = nil, ""
	if len(data) == 0 {
		d.SecretProblem = SecretParameter + " does not exist in the Gateway's namespace, or has no keys"
		return
	}
	headers := http.Header{}
	for _, name := range slices.Sorted(maps.Keys(data)) {
		value := strings.TrimSpace(strings.TrimPrefix(string(data[name]), "\ufeff"))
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

// DecodeDestination returns nil unless the data is an encoded Destination.
func DecodeDestination(data []byte) *Destination {
	d := &Destination{}
	if json.Unmarshal(data, d) != nil || d.Endpoint.URL == "" {
		return nil
	}
	return d
}
