package tokenpolicycheck

import (
	"fmt"
	"slices"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

// AddAuthenticator is the fix for a policy that names clients although no policy identifies any.
const AddAuthenticator = "add apiKeys or jwt to this policy, or to a policy above it"

// NearestAuthenticators returns the last Authenticator of each chain. A policy without apiKeys or jwt gets its clients
// from these Authenticators.
func NearestAuthenticators(chains []AuthenticatorChain) (nearest []*Authenticator) {
	for _, chain := range chains {
		if len(chain) > 0 {
			nearest = append(nearest, chain[len(chain)-1])
		}
	}
	return nearest
}

// UnknownClients returns a mistake for each name in clients and allowedClients that none of the authenticators knows,
// up to maxMistakes. If a name is misspelled, the client silently gets the default limits and settings, or is denied
// access to its own model.
func UnknownClients(p *gangwayv1alpha1.TokenPolicy, authenticators ...*Authenticator) (found []Mistake) {
	if len(authenticators) == 0 && len(p.Spec.Clients) > 0 {
		return []Mistake{{"spec.clients", fmt.Sprintf("no request can be attributed to %q, because no policy requires an API key or a token", p.Spec.Clients[0].Name), AddAuthenticator}}
	}
	isToReport := func(name string) bool {
		return len(authenticators) > 0 && len(found) < maxMistakes && !slices.ContainsFunc(authenticators, func(f *Authenticator) bool { return f.mayIdentify(name) })
	}
	for i, name := range p.Spec.AllowedClients {
		if isToReport(name) {
			problem, fix := authenticators[0].explain(p, name)
			if len(authenticators[0].openIssuers) > 0 {
				fix += ". Write a client admitted by allowUnlisted as ISSUER#VALUE"
			}
			found = append(found, Mistake{fmt.Sprintf("spec.allowedClients[%d]", i), problem, fix})
		}
	}
	for i, client := range p.Spec.Clients {
		if isToReport(client.Name) {
			problem, fix := authenticators[0].explain(p, client.Name)
			found = append(found, Mistake{fmt.Sprintf("spec.clients[%d].name", i), problem, fix})
		}
	}
	return found
}

// explain describes why a name in policy p is not one of the Authenticator's clients, and how to fix that. It never
// reveals a client name that appears only in a Secret. For a policy in another namespace, it reveals neither the
// Authenticator's Secret nor its clients.
func (f *Authenticator) explain(p *gangwayv1alpha1.TokenPolicy, name string) (problem, fix string) {
	lacks := fmt.Sprintf("TokenPolicy %s identifies the clients, and it has no client named %.253q", f.policy, name)
	switch owner := f.ownerOfValue[name]; {
	case f.policy.Namespace != p.Namespace:
		return lacks, "correct the name, or ask the owner of that policy to add the client"
	case owner != "":
		return fmt.Sprintf("%.253q is a claim value, and its client has a different name", name), fmt.Sprintf("write %q", owner)
	case !canBeListed(name):
		return lacks, "use the name of a client that has a key or claimValues"
	case f.secret != "":
		return fmt.Sprintf("the Secret %s/%s has no entry %q", p.Namespace, f.secret, name), "add it there, or correct the name"
	default:
		return fmt.Sprintf("no token belongs to %q, because client names are not compared with claims", name),
			fmt.Sprintf("give the client claimValues in TokenPolicy %s, or correct the name", f.policy.Name)
	}
}
