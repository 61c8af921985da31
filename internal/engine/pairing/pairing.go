// Package pairing decides whether a prefill and a decode server can share a request. The cache that one model has computed is
// useless to another, and an engine that reads it fails or answers nonsense.
//
// Two servers are a pair if one spec has described both, whatever their flags say: the user knows best. Servers of different
// specs are a pair unless the weights of either role, or the transport of its cache, are known to differ between these specs.
//
// A Pod belongs to every revision that has its template, not only to the one in its label. So being a pair is not transitive.
// If one edit changes the weights of prefill and the next one those of decode, the old decode servers pair with old and new
// prefill servers, and the new ones only with the new.
package pairing

import (
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
)

// Origin says from which template a server was created. Its Pod has all three in its labels.
type Origin struct {
	Role string
	// Revision is the hash of the revision, and RoleHash that of the role's templates.
	Revision, RoleHash string
}

// Revision is one spec of a ModelServing.
type Revision struct {
	Model      engine.Model
	RoleHashes map[string]string
}

// Rule answers for the servers of one ModelServing. It remembers its answers, and is not safe for concurrent use.
type Rule struct {
	hashes   []string
	get      func(hash string) *Revision
	verdicts map[[2]Origin]pairResult
}

type pairResult struct {
	isPair   bool
	evidence [2]string
}

// New returns the rule for the revisions with these hashes. get returns nil for one that is lost. It is called only for
// servers of different revisions, and for other revisions than theirs only if the weights have changed.
func New(hashes []string, get func(hash string) *Revision) *Rule {
	return &Rule{hashes: slices.Sorted(slices.Values(hashes)), get: get, verdicts: map[[2]Origin]pairResult{}}
}

// Pairs reports whether two servers of one ServingGroup are a pair.
func (r *Rule) Pairs(prefill, decode Origin) bool { return r.verdict(prefill, decode).isPair }

// Evidence returns the hashes of the revisions that show two servers to be a pair, or "". Without these revisions they may
// no longer be one.
func (r *Rule) Evidence(prefill, decode Origin) [2]string { return r.verdict(prefill, decode).evidence }

func (r *Rule) verdict(prefill, decode Origin) pairResult {
	if prefill.Revision == decode.Revision {
		return pairResult{isPair: true}
	}
	key := [2]Origin{prefill, decode}
	v, known := r.verdicts[key]
	if !known {
		v = r.judge(prefill, decode)
		r.verdicts[key] = v
	}
	return v
}

// judge looks for a revision of the prefill server and one of the decode server that agree. They may be the same one.
func (r *Rule) judge(prefill, decode Origin) pairResult {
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
	// Nothing is known of a server whose revision is lost, and that must not become an outage.
	return pairResult{isPair: len(ofPrefill) == 0 || len(ofDecode) == 0}
}

// describes reports whether a revision has the template of a server.
func (r *Rule) describes(hash string, o Origin) bool {
	rev := r.get(hash)
	if rev == nil {
		return false
	}
	roleHash, hasRole := rev.RoleHashes[o.Role]
	return hasRole && (hash == o.Revision || roleHash == o.RoleHash)
}

// keepsCache reports whether a role of one revision may have the same weights and transport in another. If it has another
// name there, it is the role in the same position.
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

// mayBeEqual compares two facts, which are "" if they are unknown.
func mayBeEqual(a, b string) bool { return a == b || a == "" || b == "" }
