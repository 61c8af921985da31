package policies

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

// Issuer says how the control plane reaches an OpenID Connect issuer for its keys.
type Issuer struct {
	KeySetID, URL string
	// KeysURL replaces the discovery below the URL. Optional.
	KeysURL string
	// Service gets the requests for the host of the KeysURL, or else of the URL. Optional.
	Service IssuerService
	// Authorities are certificates in PEM. Without them, the public ones are trusted.
	Authorities string
}

// IssuerService is a port of a Service.
type IssuerService struct {
	types.NamespacedName
	PortName, Scheme string
}

// KeySet is what is known of the keys of an Issuer.
type KeySet struct {
	// Keys are the last that could be fetched, as package jwks writes them.
	Keys string
	// Problem is why the latest fetch has failed, with the way out.
	Problem string
}

// KeySetID names the keys of an issuer of a policy in a namespace. Policies share keys only if they get them in the same way,
// so that no team can supply the keys of another with a URL, a Service or a certificate authority of its own.
func KeySetID(namespace string, issuer *gangwayv1alpha1.TokenPolicyIssuer) string {
	way := []string{issuer.Issuer}
	if s := issuer.Service; s != nil {
		way = append(way, "Service", cmp.Or(s.Namespace, namespace), s.Name, fmt.Sprint(s.Port), s.Scheme)
	}
	if issuer.CAConfigMap != "" {
		way = append(way, "ConfigMap", namespace, issuer.CAConfigMap)
	}
	if issuer.JWKSURL != "" {
		way = append(way, "URL", issuer.JWKSURL)
	}
	return fmt.Sprintf("%.16x", sha256.Sum256(fmt.Appendf(nil, "%q", way)))
}

// KeysScheme returns the scheme with which the server of an issuer's keys is asked, and the field of the issuer that sets it.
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

// AuthorityWithoutTLS returns the fault and its way out if an issuer has a caConfigMap that no connection would use, or "".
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
