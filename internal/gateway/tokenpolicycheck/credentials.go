package tokenpolicycheck

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
)

// UseClientsAbove is the fix for a policy whose credentials are rejected by the policies above it.
const UseClientsAbove = "remove apiKeys and jwt from this policy, and list clients of the policy above it in allowedClients"

// NoCommonCredential checks a policy against each chain of policies above it. It returns a Mistake if there is a chain
// for which no single API key or token passes both that chain and the policy. A request could still pass with two
// credentials in two headers, but the OpenAI and Anthropic SDKs accept only one key.
func NoCommonCredential(own *Authenticator, chains []AuthenticatorChain) []Mistake {
	if own == nil || !(AuthenticatorChain{own}).mayAdmit() {
		return nil // An empty Secret is reported by a separate message.
	}
	for _, above := range chains {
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

// mayAdmit reports whether a single API key or token could pass every Authenticator in the chain, which must not be
// empty. Audiences and claims are not compared, because a token can have several of each.
func (c AuthenticatorChain) mayAdmit() bool {
	issuers := sets.New(c[0].issuers...)
	var hashes sets.Set[string] // The hashes variable stays nil for as long as any key could pass.
	for _, f := range c {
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
