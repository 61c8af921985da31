package aliaspolicydiff

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
)

// authResult is what a gate makes of the credentials of a request.
type authResult int8

const (
	noClient authResult = iota
	refused
	admitted
)

// request stands for all requests that get the same verdict from each gate, so a thousand clients come down to a few requests.
// It has room for the gates of a Gateway, its listener and two routes.
type request [4]authResult

// admitsMore reports whether a request for an alias can pass the open chain, and not the strict chain. The two chains differ
// only in their last policy.
func admitsMore(open, strict chain, alias string) bool {
	switch {
	case open.isClosed:
		return false
	case strict.isClosed:
		return true
	case len(strict.gates) == 0:
		return false
	}
	gates := append(slices.Clip(open.gates), strict.gates[len(strict.gates)-1])
	for r := range possibleRequests(gates, alias) {
		stopsAt := slices.IndexFunc(r[:], func(v authResult) bool { return v != admitted })
		if stopsAt == len(open.gates) {
			return true
		}
	}
	return false
}

// possibleRequests tries a credential for each name in the policies, and for a stranger. A request can have a credential from each
// source, since a key can be in two Secrets, and a token can come beside a key.
//
// It assumes that a Secret can have a key for any name. Admission may not read Secrets, and two routes that are equal only until
// the next key is created do not have the same guards.
func possibleRequests(gates []*authenticator, alias string) sets.Set[request] {
	holders, audiences := sets.New(stranger), map[source]sets.Set[audience]{}
	for _, g := range gates {
		holders = holders.Union(g.allowed).Union(sets.KeySet(g.listed)).Union(sets.KeySet(g.models))
		for from, terms := range g.sources {
			audiences[from] = terms.audiences.Union(audiences[from])
		}
	}
	all := sets.New(request{})
	for _, from := range slices.SortedFunc(maps.Keys(audiences), keysFirst) {
		ofSource := sets.New[request]()
		for holder := range holders {
			if from.canHave(holder) {
				maps.Copy(ofSource, requestsWith(credential{from, holder}, audiences[from], gates, alias))
			}
		}
		all = combine(all, ofSource)
	}
	return all
}

// keysFirst sorts as a data plane looks for the client.
func keysFirst(a, b source) int {
	return cmp.Or(cmp.Compare(a.issuer, b.issuer), cmp.Compare(a.clientClaim, b.clientClaim))
}

// requestsWith returns the requests with one credential, which can be for several of the audiences.
func requestsWith(c credential, audiences sets.Set[audience], gates []*authenticator, alias string) sets.Set[request] {
	all := sets.New(request{})
	for meantFor := range audiences {
		var r request
		for i, g := range gates {
			r[i] = g.judge(c, meantFor, alias)
		}
		all = combine(all, sets.New(r))
	}
	return all
}

// combine returns the first requests as they are, and with the credentials of each further request added. A gate goes by the
// first credential whose client it knows.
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
