package aliaspolicydiff

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// source identifies where credentials come from: either a Secret of API keys, or an OIDC issuer along with the token
// claim that names the client.
type source struct {
	secret              types.NamespacedName
	issuer, clientClaim string
}

func (s source) canHave(holder string) bool {
	switch {
	case holder == unknownHolder:
		return true
	case s.issuer != "":
		return strings.HasPrefix(holder, s.issuer+"#") || strings.HasPrefix(holder, s.issuer+"?sub=")
	}
	return s.secret.Name == AnyClient || len(validation.IsConfigMapKey(holder)) == 0
}

// AnyClient is a special value for apiKeys.secret. A policy with this value is treated as if its Secret could hold the
// credentials of any client, whether an API key or an OIDC token. Callers use such a policy as a placeholder for
// policies that the user is not allowed to read. No real Secret can have this name.
const AnyClient = "*"

// audience is the claim and value that identify a token's intended recipient. An API key has the zero audience.
type audience struct{ claim, value string }

// acceptance describes which credentials from one source a policy accepts as a client.
type acceptance struct {
	audiences sets.Set[audience]
	// allowsUnlisted is true if the key or token's owner counts as a client without being listed in any client's
	// claimValues.
	allowsUnlisted bool
}

// credential is an API key or a token. For a key, the holder field is the name of the key's entry in the Secret. For a
// token, it is ISSUER#VALUE, which is how allowUnlisted names a client.
type credential struct {
	source
	holder string
}

// unknownHolder represents the owner of any API key or token that the policies do not mention by name.
const unknownHolder = ""

// authenticator models a TokenPolicy that identifies clients with apiKeys or jwt. It includes the restrictions that
// lower-level policies place on those clients.
type authenticator struct {
	sources map[source]acceptance
	// listed maps each ISSUER#VALUE pair in claimValues to the name of its client.
	listed map[string]string
	// allowed is the set of allowedClients, or nil if all clients are allowed. models maps each client that is
	// restricted to certain models to the names that it may request.
	allowed sets.Set[string]
	models  map[string]sets.Set[string]
}

// chain is the sequence of authenticators that a route's requests must pass.
type chain struct {
	authenticators []*authenticator
	// isClosed is true if the route rejects every request, because a policy has allowedClients but no policy at or
	// above it identifies clients.
	isClosed bool
}

// newChain returns the authenticators that a route's requests must pass. The above argument lists the higher-level
// policies, such as the Gateway's. The own argument is the route's own policy, or nil.
func newChain(above []*gangwayv1alpha1.TokenPolicy, own *gangwayv1alpha1.TokenPolicy) (c chain) {
	all := above
	if own != nil && !slices.Contains(above, own) {
		all = append(slices.Clip(above), own)
	}
	for _, p := range all {
		if policies.Authenticates(&p.Spec) {
			c.authenticators = append(c.authenticators, newAuthenticator(p))
		}
		if len(c.authenticators) > 0 {
			c.authenticators[len(c.authenticators)-1].restrict(&p.Spec)
		} else if p.Spec.AllowedClients != nil {
			c.isClosed = true
		}
	}
	return c
}

func newAuthenticator(p *gangwayv1alpha1.TokenPolicy) *authenticator {
	g := &authenticator{sources: map[source]acceptance{}, listed: map[string]string{}, models: map[string]sets.Set[string]{}}
	if p.Spec.APIKeys != nil {
		secret := types.NamespacedName{Namespace: p.Namespace, Name: p.Spec.APIKeys.Secret}
		g.sources[source{secret: secret}] = acceptance{audiences: sets.New(audience{}), allowsUnlisted: true}
	}
	urlOf := map[string]string{}
	for _, i := range p.Spec.JWT {
		urlOf[i.Name] = i.Issuer
		audiences := sets.New[audience]()
		for _, value := range i.Audiences {
			audiences.Insert(audience{cmp.Or(i.AudienceClaim, "aud"), value})
		}
		g.sources[source{issuer: i.Issuer, clientClaim: cmp.Or(i.ClientClaim, "sub")}] = acceptance{audiences, i.AllowUnlisted}
	}
	for _, client := range slices.Backward(p.Spec.Clients) { // If several clients list the same claim value, it belongs to the first of them.
		for _, written := range ptr.Deref(client.ClaimValues, nil) {
			if issuer, value, exists := policies.SplitClaimValue(&p.Spec, written); exists {
				g.listed[urlOf[issuer]+"#"+value] = client.Name
			}
		}
	}
	return g
}

func (a *authenticator) restrict(spec *gangwayv1alpha1.TokenPolicySpec) {
	if spec.AllowedClients != nil {
		a.allowed = narrowed(a.allowed, spec.AllowedClients)
	}
	for _, client := range spec.Clients {
		if client.Models != nil {
			a.models[client.Name] = narrowed(a.models[client.Name], *client.Models)
		}
	}
}

// narrowed returns the names that are in both arguments. If the before argument is nil, it stands for all names.
func narrowed(before sets.Set[string], names []string) sets.Set[string] {
	if before == nil {
		return sets.New(names...)
	}
	return before.Intersection(sets.New(names...))
}

func (a *authenticator) authorize(c credential, meantFor audience, alias string) authResult {
	accepted := a.sources[c.source]
	listedAs, isListed := a.listed[c.holder]
	client := cmp.Or(listedAs, c.holder)
	switch {
	case !accepted.audiences.Has(meantFor), !isListed && !accepted.allowsUnlisted:
		return noClient
	case a.allowed != nil && !a.allowed.Has(client), a.models[client] != nil && !a.models[client].Has(alias):
		return rejected
	}
	return admitted
}
