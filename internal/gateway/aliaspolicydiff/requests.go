package aliaspolicydiff

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
)

// authResult is an authenticator's decision about a request's credentials.
type authResult int8

const (
	noClient authResult = iota
	rejected
	admitted
)

// request represents all requests for which the authenticators return the same results, so that a thousand clients
// reduce to a few values of this type. The four elements are enough for the authenticators of a Gateway, its listener
// and two routes.
type request [4]authResult

// admitsMore reports whether some request for an alias passes the open chain but not the strict chain. The two chains
// must differ only in their last policy.
func admitsMore(open, strict chain, alias string) bool {
	switch {
	case open.isClosed:
		return false
	case strict.isClosed:
		return true
	case len(strict.authenticators) == 0:
		return false
	}
	authenticators := append(slices.Clip(open.authenticators), strict.authenticators[len(strict.authenticators)-1])
	for r := range possibleRequests(authenticators, alias) {
		stopsAt := slices.IndexFunc(r[:], func(v authResult) bool { return v != admitted })
		if stopsAt == len(open.authenticators) {
			return true
		}
	}
	return false
}

// possibleRequests returns every combination of results that a request can get from the authenticators. It tries a
// credential for each name in the policies, and for an unknown holder. A request can carry a credential from each
// source, because an API key can be in two Secrets, and a token can accompany a key.
//
// It assumes that a Secret can have a key for any name, for two reasons. First, the admission webhook is not allowed to
// read Secrets. Second, two routes do not have the same access policies if they are equivalent only until the next key
// is created.
func possibleRequests(authenticators []*authenticator, alias string) sets.Set[request] {
	holders, audiences := sets.New(unknownHolder), map[source]sets.Set[audience]{}
	for _, g := range authenticators {
		holders = holders.Union(g.allowed).Union(sets.KeySet(g.listed)).Union(sets.KeySet(g.models))
		for from, accepted := range g.sources {
			audiences[from] = accepted.audiences.Union(audiences[from])
		}
	}
	all := sets.New(request{})
	for _, from := range slices.SortedFunc(maps.Keys(audiences), keysFirst) {
		ofSource := sets.New[request]()
		for holder := range holders {
			if from.canHave(holder) {
				maps.Copy(ofSource, requestsWith(credential{from, holder}, audiences[from], authenticators, alias))
			}
		}
		all = combine(all, ofSource)
	}
	return all
}

// keysFirst orders API key sources before OIDC issuers, because a proxy Pod tries to identify the client in that order.
func keysFirst(a, b source) int {
	return cmp.Or(cmp.Compare(a.issuer, b.issuer), cmp.Compare(a.clientClaim, b.clientClaim))
}

// requestsWith returns the possible requests that carry a single credential. A token can be valid for several
// audiences, so the result covers every combination of them.
func requestsWith(c credential, audiences sets.Set[audience], authenticators []*authenticator, alias string) sets.Set[request] {
	all := sets.New(request{})
	for meantFor := range audiences {
		var r request
		for i, g := range authenticators {
			r[i] = g.authorize(c, meantFor, alias)
		}
		all = combine(all, sets.New(r))
	}
	return all
}

// combine returns the requests in the first set, and also each of them with the credentials of each request in the
// further set added. An authenticator decides by the first credential whose client it recognizes.
func combine(first, further sets.Set[request]) sets.Set[request] {
	all := first.Clone()
	for a := range first {
		for b := range further {
			var both request
			for i := range both {
				both[i] = cmp.Or(a[i], b[i])
			}
			all.Insert(both)
		}
	}
	return all
}
