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

// Authenticator describes a TokenPolicy that identifies the client of each request, through its apiKeys or jwt field.
// Lower-level policies that have neither field use the clients that this policy identifies.
type Authenticator struct {
	policy types.NamespacedName
	// secret names the Secret with the API keys, and is empty without apiKeys. hashes holds the hashes of those keys,
	// or is nil if they are unknown.
	secret string
	hashes sets.Set[string]
	// clients holds the names of the clients that have an API key or claimValues.
	clients sets.Set[string]
	// ownerOfValue maps each entry of claimValues to the name of its client.
	ownerOfValue map[string]string
	// issuers lists the URLs of all the policy's OIDC issuers. openIssuers lists only the issuers with allowUnlisted.
	issuers, openIssuers []string
}

// NewAuthenticator returns the Authenticator for a TokenPolicy, or nil if the policy does not require an API key or a
// token. keys is nil if the policy's Secret could not be read.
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
	for _, client := range slices.Backward(p.Spec.Clients) { // If several clients list the same claim value, it belongs to the first of them.
		for _, value := range ptr.Deref(client.ClaimValues, nil) {
			f.clients.Insert(client.Name)
			f.ownerOfValue[value] = client.Name
		}
	}
	return f
}

// mayIdentify reports whether the Authenticator could identify a request's client as name. If the API keys are unknown,
// any name that is valid in a Secret is possible.
func (f *Authenticator) mayIdentify(name string) bool {
	isUnlisted := slices.ContainsFunc(f.openIssuers, func(issuer string) bool {
		return strings.HasPrefix(name, issuer+"#") || strings.HasPrefix(name, issuer+"?sub=")
	})
	return f.clients.Has(name) || isUnlisted || f.hashes == nil && canBeListed(name)
}

// canBeListed reports whether name is valid as a key in a Secret, and thus as the name of an entry in spec.clients.
func canBeListed(name string) bool { return len(validation.IsConfigMapKey(name)) == 0 }

// AuthenticatorChain lists the Authenticators that a request passes on one path to a policy, from the widest level to
// the narrowest.
type AuthenticatorChain []*Authenticator
