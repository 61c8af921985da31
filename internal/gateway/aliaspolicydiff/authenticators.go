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

// source is where credentials come from: a Secret, or an issuer with the claim that names the client.
type source struct {
	secret              types.NamespacedName
	issuer, clientClaim string
}

func (s source) canHave(holder string) bool {
	switch {
	case holder == stranger:
		return true
	case s.issuer != "":
		return strings.HasPrefix(holder, s.issuer+"#") || strings.HasPrefix(holder, s.issuer+"?sub=")
	}
	return s.secret.Name == AnyClient || len(validation.IsConfigMapKey(holder)) == 0
}

// AnyClient as apiKeys.secret makes a policy stand for unknown keys and issuers. No real Secret has that name.
const AnyClient = "*"

// audience says for whom a token is meant. An API key has no audience.
type audience struct{ claim, value string }

// terms say which credentials of a source belong to a client.
type terms struct {
	audiences sets.Set[audience]
	// allowsUnlisted is set if a holder needs no claimValues to be a client.
	allowsUnlisted bool
}

// credential is a key or a token. Its holder is the entry of the Secret, or ISSUER#VALUE as for a client of allowUnlisted.
type credential struct {
	source
	holder string
}

// stranger is a holder that no policy names.
const stranger = ""

// authenticator is a policy with apiKeys or jwt, together with the policies below it that use its clients.
type authenticator struct {
	sources map[source]terms
	// listed has the client of each holder in claimValues.
	listed map[string]string
	// allowed is nil without allowedClients. models has the clients that can ask for only some names.
	allowed sets.Set[string]
	models  map[string]sets.Set[string]
}

// chain is what the requests of a route pass.
type chain struct {
	gates []*authenticator
	// isClosed is set if a policy has allowedClients, and no policy finds the client.
	isClosed bool
}

// newChain gets the policies above a route, and the route's own policy or nil.
func newChain(above []*gangwayv1alpha1.TokenPolicy, own *gangwayv1alpha1.TokenPolicy) (c chain) {
	all := above
	if own != nil && !slices.Contains(above, own) {
		all = append(slices.Clip(above), own)
	}
	for _, p := range all {
		if policies.Authenticates(&p.Spec) {
			c.gates = append(c.gates, newAuthenticator(p))
		}
		if len(c.gates) > 0 {
			c.gates[len(c.gates)-1].restrict(&p.Spec)
		} else if p.Spec.AllowedClients != nil {
			c.isClosed = true
		}
	}
	return c
}

func newAuthenticator(p *gangwayv1alpha1.TokenPolicy) *authenticator {
	g := &authenticator{sources: map[source]terms{}, listed: map[string]string{}, models: map[string]sets.Set[string]{}}
	if p.Spec.APIKeys != nil {
		secret := types.NamespacedName{Namespace: p.Namespace, Name: p.Spec.APIKeys.Secret}
		g.sources[source{secret: secret}] = terms{audiences: sets.New(audience{}), allowsUnlisted: true}
	}
	urlOf := map[string]string{}
	for _, i := range p.Spec.JWT {
		urlOf[i.Name] = i.Issuer
		audiences := sets.New[audience]()
		for _, value := range i.Audiences {
			audiences.Insert(audience{cmp.Or(i.AudienceClaim, "aud"), value})
		}
		g.sources[source{issuer: i.Issuer, clientClaim: cmp.Or(i.ClientClaim, "sub")}] = terms{audiences, i.AllowUnlisted}
	}
	for _, client := range slices.Backward(p.Spec.Clients) { // A value belongs to the first client that has it.
		for _, written := range ptr.Deref(client.ClaimValues, nil) {
			if issuer, value, exists := policies.SplitClaimValue(&p.Spec, written); exists {
				g.listed[urlOf[issuer]+"#"+value] = client.Name
			}
		}
	}
	return g
}

func (g *authenticator) restrict(spec *gangwayv1alpha1.TokenPolicySpec) {
	if spec.AllowedClients != nil {
		g.allowed = narrowed(g.allowed, spec.AllowedClients)
	}
	for _, client := range spec.Clients {
		if client.Models != nil {
			g.models[client.Name] = narrowed(g.models[client.Name], *client.Models)
		}
	}
}

// narrowed returns the names that are in both lists. A nil set stands for all names.
func narrowed(before sets.Set[string], names []string) sets.Set[string] {
	if before == nil {
		return sets.New(names...)
	}
	return before.Intersection(sets.New(names...))
}

func (g *authenticator) judge(c credential, meantFor audience, alias string) authResult {
	accepted := g.sources[c.source]
	listedAs, isListed := g.listed[c.holder]
	client := cmp.Or(listedAs, c.holder)
	switch {
	case !accepted.audiences.Has(meantFor), !isListed && !accepted.allowsUnlisted:
		return noClient
	case g.allowed != nil && !g.allowed.Has(client), g.models[client] != nil && !g.models[client].Has(alias):
		return refused
	}
	return admitted
}
