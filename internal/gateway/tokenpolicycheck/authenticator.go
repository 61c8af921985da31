package tokenpolicycheck

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// Authenticator is a TokenPolicy with apiKeys or jwt, which finds the client of a request. The policies below it that have neither
// share its clients.
type Authenticator struct {
	policy types.NamespacedName
	// secret is empty without apiKeys, and hashes is nil if the keys are not known.
	secret string
	hashes sets.Set[string]
	// clients are the names that have a key or claimValues.
	clients sets.Set[string]
	// ownerOfValue has the client of each entry of claimValues.
	ownerOfValue map[string]string
	// issuers has all URLs, and openIssuers those with allowUnlisted.
	issuers, openIssuers []string
}

// NewAuthenticator returns nil for a policy that asks for no key and no token. keys is nil if the Secret could not be read.
func NewAuthenticator(p *gangwayv1alpha1.TokenPolicy, keys tokenpolicy.Keys) *Authenticator {
	if !policies.Authenticates(&p.Spec) {
		return nil
	}
	f := &Authenticator{policy: types.NamespacedName{Namespace: p.Namespace, Name: p.Name}, clients: sets.New[string](), ownerOfValue: map[string]string{}}
	if p.Spec.APIKeys != nil {
		f.secret = p.Spec.APIKeys.Secret
	}
	if keys != nil || f.secret == "" {
		f.hashes = sets.KeySet(keys)
	}
	for _, client := range keys {
		f.clients.Insert(client)
	}
	for _, issuer := range p.Spec.JWT {
		f.issuers = append(f.issuers, issuer.Issuer)
		if issuer.AllowUnlisted {
			f.openIssuers = append(f.openIssuers, issuer.Issuer)
		}
	}
	if len(f.issuers) == 0 {
		return f
	}
	for _, client := range slices.Backward(p.Spec.Clients) { // A value belongs to the first client that has it.
		for _, value := range ptr.Deref(client.ClaimValues, nil) {
			f.clients.Insert(client.Name)
			f.ownerOfValue[value] = client.Name
		}
	}
	return f
}

// mayFind reports whether a request can be from a client of this name, as far as that is known.
func (f *Authenticator) mayFind(name string) bool {
	isUnlisted := slices.ContainsFunc(f.openIssuers, func(issuer string) bool {
		return strings.HasPrefix(name, issuer+"#") || strings.HasPrefix(name, issuer+"?sub=")
	})
	return f.clients.Has(name) || isUnlisted || f.hashes == nil && canBeListed(name)
}

// canBeListed reports whether an entry of a Secret, or of clients, can have a name.
func canBeListed(name string) bool { return len(validation.IsConfigMapKey(name)) == 0 }

// AuthenticatorChain lists the Authenticators that requests on one path pass before they reach a policy, the widest first.
type AuthenticatorChain []*Authenticator
