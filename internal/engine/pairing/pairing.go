// Package pairing decides whether a prefill server and a decode server can handle the same request. The KV cache that
// one model has computed is useless to another model, and an engine that reads it fails or generates nonsense.
//
// Two servers are a pair if a single spec has described both, regardless of their flags, because the user is trusted to
// know what works. Servers from different specs are a pair unless either role's weights or KV cache transport are known
// to differ between those specs.
//
// A Pod belongs to every revision that contains its template, not only to the revision in its label. Pairing is
// therefore not transitive. If one edit changes the prefill weights and the next edit changes the decode weights, the
// old decode servers pair with both old and new prefill servers, but the new decode servers pair only with the new
// prefill servers.
package pairing

import (
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
)

// Origin identifies the template from which a server was created. All three fields come from the labels of the server's
// Pod.
type Origin struct {
	Role string
	// Revision is the revision's hash, and RoleHash is the hash of the role's templates.
	Revision, RoleHash string
}

// Revision is one version of a ModelServing's spec, with the template hash of each role.
type Revision struct {
	Model      engine.Model
	RoleHashes map[string]string
}

// Rule decides which prefill and decode servers of one ModelServing are compatible. It caches its results, and is not
// safe for concurrent use.
type Rule struct {
	hashes   []string
	get      func(hash string) *Revision
	verdicts map[[2]Origin]pairResult
}

type pairResult struct {
	isPair   bool
	evidence [2]string
}

// New returns the Rule for the revisions with the given hashes. The get function loads a revision, and returns nil if
// it no longer exists. The Rule calls get only to compare servers of different revisions. It loads further revisions
// only if the servers' own two revisions do not prove them compatible, such as after the weights have changed.
func New(hashes []string, get func(hash string) *Revision) *Rule {
	return &Rule{hashes: slices.Sorted(slices.Values(hashes)), get: get, verdicts: map[[2]Origin]pairResult{}}
}

// Pairs reports whether a prefill server and a decode server of one ServingGroup can handle the same request.
func (r *Rule) Pairs(prefill, decode Origin) bool { return r.verdict(prefill, decode).isPair }

// Evidence returns the hashes of the revisions that prove two servers to be a pair, or empty strings if the result does
// not rely on any. If these revisions are deleted, the servers may no longer count as a pair.
func (r *Rule) Evidence(prefill, decode Origin) [2]string { return r.verdict(prefill, decode).evidence }

func (r *Rule) verdict(prefill, decode Origin) pairResult {
	if prefill.Revision == decode.Revision {
		return pairResult{isPair: true}
	}
	key := [2]Origin{prefill, decode}
	v, known := r.verdicts[key]
	if !known {
		v = r.compareRevisions(prefill, decode)
		r.verdicts[key] = v
	}
	return v
}

// compareRevisions looks for two compatible revisions, one that contains the prefill server's template and one that
// contains the decode server's. They may be the same revision.
func (r *Rule) compareRevisions(prefill, decode Origin) pairResult {
	var ofPrefill, ofDecode []string
	for _, hash := range slices.Concat([]string{prefill.Revision, decode.Revision}, r.hashes) {
		if r.describes(hash, prefill) {
			ofPrefill = append(ofPrefill, hash)
		}
		if r.describes(hash, decode) {
			ofDecode = append(ofDecode, hash)
		}
		for _, p := range ofPrefill {
			for _, d := range ofDecode {
				isUntried := p == hash || d == hash
				if isUntried && (p == d || r.keepsCache(prefill.Role, p, d) && r.keepsCache(decode.Role, d, p)) {
					return pairResult{isPair: true, evidence: [2]string{p, d}}
				}
			}
		}
	}
	// Nothing is known about a server whose revision no longer exists. It counts as compatible, so that a lost revision
	// does not cause an outage.
	return pairResult{isPair: len(ofPrefill) == 0 || len(ofDecode) == 0}
}

// describes reports whether the revision with the given hash contains the template from which a server was created.
func (r *Rule) describes(hash string, o Origin) bool {
	rev := r.get(hash)
	if rev == nil {
		return false
	}
	roleHash, hasRole := rev.RoleHashes[o.Role]
	return hasRole && (hash == o.Revision || roleHash == o.RoleHash)
}

// keepsCache reports whether a role's weights and KV cache transport may be the same in two revisions, which the own
// and other arguments identify. If the other revision has no role with that name, its role at the same index is
// compared.
func (r *Rule) keepsCache(role, own, other string) bool {
	before, after := r.get(own).Model, r.get(other).Model
	hasName := func(candidate workloadv1alpha1.Role) bool { return candidate.Name == role }
	i, j := slices.IndexFunc(before.Roles, hasName), slices.IndexFunc(after.Roles, hasName)
	if j < 0 {
		j = i
	}
	if j >= len(after.Roles) {
		return true
	}
	a, b := before.Entry(&before.Roles[i]), after.Entry(&after.Roles[j])
	return mayBeEqual(a.Weights(), b.Weights()) && mayBeEqual(a.Transport(), b.Transport())
}

// mayBeEqual reports whether two values are equal, or whether either is unknown ("").
func mayBeEqual(a, b string) bool { return a == b || a == "" || b == "" }
