package tokenpolicy

import (
	"encoding/json"
	"slices"
)

// Issuer is an OIDC issuer whose tokens a policy accepts.
type Issuer struct {
	// URL is the issuer's URL, which must match the token's iss claim.
	URL           string   `json:"url"`
	Audiences     []string `json:"audiences"`
	ClientClaim   string   `json:"clientClaim"`
	AllowUnlisted bool     `json:"allowUnlisted,omitempty"`
	// AudienceClaim names the claim that must contain one of the Audiences. If it is empty, the aud claim is used.
	AudienceClaim string `json:"audienceClaim,omitempty"`
	// UserClaim is the claim that names the user. If UserClaim is empty, the claim sub names the user.
	UserClaim string `json:"userClaim,omitempty"`
	// Clients lists the clients in the policy's order. A token belongs to the first client that lists one of the values
	// in the token's ClientClaim.
	Clients []ListedClient `json:"clients,omitempty"`

	// KeySetID identifies the issuer's key set, which is shared by all policies that connect to the issuer in the same
	// way. It is empty if the policy is not allowed to use the keys.
	KeySetID string `json:"keySetID"`
	// KeySet contains the issuer's public keys, as encoded by package jwks. It is empty until the keys have been
	// fetched.
	KeySet json.RawMessage `json:"keySet,omitempty"`
}

// HasOwnAudienceClaim reports whether the issuer's tokens carry their audience in a claim other than aud.
func (i *Issuer) HasOwnAudienceClaim() bool { return i.AudienceClaim != "" && i.AudienceClaim != "aud" }

// NamesUsersBySubject reports whether user names come from the claim sub, which OpenID Connect defines as case-sensitive.
func (i *Issuer) NamesUsersBySubject() bool { return i.UserClaim == "" || i.UserClaim == "sub" }

// HasUserClaim reports whether any issuer of a policy has a UserClaim.
func (c *Config) HasUserClaim() bool {
	return slices.ContainsFunc(c.Issuers, func(i Issuer) bool { return i.UserClaim != "" })
}

// issuerFields has the fields of Issuer but not its JSON methods, so that those methods do not call themselves.
type issuerFields Issuer

// encodedIssuer is the JSON form of an Issuer. An issuer with its own AudienceClaim has its keys in separate fields.
// Proxy Pods of 0.9 look only there, and would otherwise reject all of the issuer's tokens.
type encodedIssuer struct {
	issuerFields
	HiddenKeySetID string          `json:"audienceClaimKeySetID,omitempty"`
	HiddenKeySet   json.RawMessage `json:"audienceClaimKeySet,omitempty"`
}

// MarshalJSON implements json.Marshaler. See encodedIssuer.
func (i Issuer) MarshalJSON() ([]byte, error) {
	e := encodedIssuer{issuerFields: issuerFields(i)}
	if i.HasOwnAudienceClaim() {
		e.HiddenKeySetID, e.HiddenKeySet = i.KeySetID, i.KeySet
		e.KeySetID, e.KeySet = "", nil
	}
	return json.Marshal(e)
}

// UnmarshalJSON implements json.Unmarshaler. See encodedIssuer.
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

// ListedClient is a client's name, with the values of the issuer's ClientClaim that identify this client.
type ListedClient struct {
	Name   string   `json:"name"`
	Values []string `json:"values"`
}
