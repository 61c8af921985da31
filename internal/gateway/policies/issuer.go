package policies

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

// Issuer describes how the control plane fetches the signing keys of an OpenID Connect issuer.
type Issuer struct {
	KeySetID, URL string
	// KeysURL is the optional URL of the issuer's key set. If it is set, OIDC discovery at URL is skipped.
	KeysURL string
	// Service is an optional Service that receives the requests for the host in KeysURL or, if KeysURL is empty, for
	// the host in URL.
	Service IssuerService
	// Authorities are the trusted CA certificates, in PEM format. If it is empty, the public CAs are trusted.
	Authorities string
}

// IssuerService identifies the Service port through which an OIDC issuer is reached.
type IssuerService struct {
	types.NamespacedName
	PortName, Scheme string
}

// KeySet is the result of fetching an Issuer's signing keys.
type KeySet struct {
	// Keys are the keys from the last successful fetch, in the format that package jwks writes.
	Keys string
	// Problem explains why the latest fetch failed, and how to fix it.
	Problem string
}

// KeySetID returns the ID of the signing keys for an issuer of a policy in namespace. Policies share a key set only if
// they fetch it in the same way. One team therefore cannot supply another team's keys by using its own URL, Service or
// certificate authority.
func KeySetID(namespace string, issuer *gangwayv1alpha1.TokenPolicyIssuer) string {
	parts := []string{issuer.Issuer}
	if s := issuer.Service; s != nil {
		parts = append(parts, "Service", cmp.Or(s.Namespace, namespace), s.Name, fmt.Sprint(s.Port), s.Scheme)
	}
	if issuer.CAConfigMap != "" {
		parts = append(parts, "ConfigMap", namespace, issuer.CAConfigMap)
	}
	if issuer.JWKSURL != "" {
		parts = append(parts, "URL", issuer.JWKSURL)
	}
	return fmt.Sprintf("%.16x", sha256.Sum256(fmt.Appendf(nil, "%q", parts)))
}

// KeysScheme returns the URL scheme that is used to fetch an issuer's keys, and the name of the issuer's field that
// determines it.
func KeysScheme(issuer *gangwayv1alpha1.TokenPolicyIssuer) (scheme, field string) {
	if s := issuer.Service; s != nil && s.Scheme != "" {
		return s.Scheme, "service.scheme"
	}
	address, field := issuer.Issuer, "issuer"
	if issuer.JWKSURL != "" {
		address, field = issuer.JWKSURL, "jwksURL"
	}
	scheme, _, _ = strings.Cut(address, ":")
	return scheme, field
}

// AuthorityWithoutTLS returns a message with the problem and its fix if an issuer has a caConfigMap that no connection
// would use, because its keys are not fetched over HTTPS. Otherwise it returns "".
func AuthorityWithoutTLS(issuer *gangwayv1alpha1.TokenPolicyIssuer) string {
	scheme, field := KeysScheme(issuer)
	switch {
	case issuer.CAConfigMap == "" || scheme == "https":
		return ""
	case field == "issuer":
		return "issuer uses http: set jwksURL to an https URL, or remove this field"
	}
	return field + " uses http: change it to https, or remove this field"
}
