package tokenpolicy

import (
	"encoding/json"
	"slices"
)

// Issuer is one whose tokens a policy accepts.
type Issuer struct {
	// URL is the claim iss.
	URL           string   `json:"url"`
	Audiences     []string `json:"audiences"`
	ClientClaim   string   `json:"clientClaim"`
	AllowUnlisted bool     `json:"allowUnlisted,omitempty"`
	// AudienceClaim has one of the Audiences. Without it, that claim is aud.
	AudienceClaim string `json:"audienceClaim,omitempty"`
	// UserClaim is the claim that names the user. If UserClaim is empty, the claim sub names the user.
	UserClaim string `json:"userClaim,omitempty"`
	// Clients have the order of the policy: a token belongs to the first that has one of its values.
	Clients []ListedClient `json:"clients,omitempty"`

	// KeySetID names the keys, which all policies share that reach the issuer in the same way. It is empty if the policy may
	// not have them.
	KeySetID string `json:"keySetID"`
	// KeySet has the public keys, as package jwks writes them. It is empty until they have been fetched.
	KeySet json.RawMessage `json:"keySet,omitempty"`
}

// HasOwnAudienceClaim reports whether the audience is in another claim than aud.
func (i *Issuer) HasOwnAudienceClaim() bool { return i.AudienceClaim != "" && i.AudienceClaim != "aud" }

// NamesUsersBySubject reports whether user names come from the claim sub, which OpenID Connect defines as case-sensitive.
func (i *Issuer) NamesUsersBySubject() bool { return i.UserClaim == "" || i.UserClaim == "sub" }

// HasUserClaim reports whether any issuer of a policy has a UserClaim.
func (c *Config) HasUserClaim() bool {
	return slices.ContainsFunc(c.Issuers, func(i Issuer) bool { return i.UserClaim != "" })
}

// issuerFields is an Issuer without its methods for JSON.
type issuerFields Issuer

// encodedIssuer is an Issuer in JSON. A data plane of 0.5.0 would overlook an AudienceClaim, and accept tokens by their claim aud.
// So such an issuer has its keys under names that this data plane does not know. It then refuses all tokens of the issuer, while
// API keys and other issuers keep working, which a filter that closes the route would not allow.
type encodedIssuer struct {
	issuerFields
	HiddenKeySetID string          `json:"audienceClaimKeySetID,omitempty"`
	HiddenKeySet   json.RawMessage `json:"audienceClaimKeySet,omitempty"`
}

// MarshalJSON implements json.Marshaler.
func (i Issuer) MarshalJSON() ([]byte, error) {
	e := encodedIssuer{issuerFields: issuerFields(i)}
	if i.HasOwnAudienceClaim() {
		e.HiddenKeySetID, e.HiddenKeySet = i.KeySetID, i.KeySet
		e.KeySetID, e.KeySet = "", nil
	}
	return json.Marshal(e)
}

// UnmarshalJSON implements json.Unmarshaler.
func (i *Issuer) UnmarshalJSON(text []byte) error {
	var e encodedIssuer
	if err := json.Unmarshal(text, &e); err != nil {
		return err
	}
	*i = Issuer(e.issuerFields)
	if i.HasOwnAudienceClaim() {
		i.KeySetID, i.KeySet = e.HiddenKeySetID, e.HiddenKeySet
	}
	return nil
}

// ListedClient has the values of the ClientClaim that belong to a client.
type ListedClient struct {
	Name   string   `json:"name"`
	Values []string `json:"values"`
}
