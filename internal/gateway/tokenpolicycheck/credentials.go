package tokenpolicycheck

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
)

// UseClientsAbove is the way out for a policy whose keys the policies above it refuse.
const UseClientsAbove = "remove apiKeys and jwt from this policy, and list clients of the policy above it in allowedClients"

// NoCommonCredential returns a mistake if no key and no token passes both a policy and those on one of the ways to it. A request
// could still pass with two credentials in two headers, but the clients of OpenAI and Anthropic take one key.
func NoCommonCredential(own *Authenticator, ways []AuthenticatorChain) []Mistake {
	if own == nil || !(AuthenticatorChain{own}).mayAdmit() {
		return nil // An empty Secret has its own message.
	}
	for _, above := range ways {
		if len(above) == 0 || !above.mayAdmit() || append(slices.Clip(above), own).mayAdmit() {
			continue
		}
		var names []string
		for _, f := range above {
			names = append(names, "TokenPolicy "+f.policy.String())
		}
		field := "spec.apiKeys"
		if own.secret == "" {
			field = "spec.jwt"
		}
		problem := fmt.Sprintf("no key or token that this policy accepts also passes %s, so every request with a single credential fails with status 401", list(names))
		return []Mistake{{field, problem, UseClientsAbove}}
	}
	return nil
}

// mayAdmit reports whether one key or token can pass all Authenticators, of which there must be some. Audiences and claims are not
// compared, since a token can have several.
func (w AuthenticatorChain) mayAdmit() bool {
	issuers := sets.New(w[0].issuers...)
	var hashes sets.Set[string] // It is nil while any key may pass.
	for _, f := range w {
		issuers = issuers.Intersection(sets.New(f.issuers...))
		switch {
		case hashes == nil:
			hashes = f.hashes
		case f.hashes != nil:
			hashes = hashes.Intersection(f.hashes)
		}
	}
	return len(issuers) > 0 || hashes == nil || len(hashes) > 0
}
