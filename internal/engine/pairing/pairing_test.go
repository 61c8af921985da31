package pairing_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/pairing"
)

// revision returns one whose roles p and d have these commands, which are also their hashes.
func revision(prefill, decode string) *pairing.Revision {
	rev := &pairing.Revision{RoleHashes: map[string]string{"p": prefill, "d": decode}}
	for _, name := range []string{"p", "d"} {
		role := workloadv1alpha1.Role{Name: name}
		role.EntryTemplate.Spec.Containers = []corev1.Container{{Name: "server", Command: strings.Fields(rev.RoleHashes[name])}}
		rev.Model.Roles = append(rev.Model.Roles, role)
	}
	return rev
}

func vllm(prefill, decode string) *pairing.Revision {
	return revision("vllm serve "+prefill, "vllm serve "+decode)
}

func sglang(backend string) *pairing.Revision {
	command := "sglang serve a --disaggregation-transfer-backend=" + backend
	return revision(command, command)
}

// downloaded returns a revision with spec.weights, which a wrapper loads.
func downloaded(model, branch, claim, commit string) *pairing.Revision {
	rev := revision("/start", "/start")
	rev.Model = engine.Model{Roles: rev.Model.Roles, Commit: strings.Repeat(commit, 40), Weights: &workloadv1alpha1.WeightsSpec{Model: model, Revision: branch, ClaimName: claim}}
	rev.RoleHashes = map[string]string{"p": model + branch + claim, "d": model + branch + claim}
	return rev
}

func renamed(rev *pairing.Revision) *pairing.Revision {
	rev.Model.Roles[0].Name, rev.Model.Roles[1].Name = "p2", "d2"
	rev.RoleHashes = map[string]string{"p2": rev.RoleHashes["p"], "d2": rev.RoleHashes["d"]}
	return rev
}

type history = map[string]*pairing.Revision

func ruleOf(revisions history) *pairing.Rule {
	return pairing.New(slices.Collect(maps.Keys(revisions)), func(hash string) *pairing.Revision { return revisions[hash] })
}

func origin(revisions history, hash string, role int) pairing.Origin {
	rev := revisions[hash]
	if rev == nil {
		return pairing.Origin{Role: []string{"p", "d"}[role], Revision: hash, RoleHash: "lost"}
	}
	name := rev.Model.Roles[role].Name
	return pairing.Origin{Role: name, Revision: hash, RoleHash: rev.RoleHashes[name]}
}

func TestPairs(t *testing.T) {
	for name, tc := range map[string]struct {
		revisions history
		// newPrefill is whether the prefill of "new" pairs with the decode of "old", and newDecode the reverse.
		newPrefill, newDecode bool
	}{
		"new flags":                       {history{"old": vllm("a", "a"), "new": vllm("a --seed=1", "a --seed=1")}, true, true},
		"new weights":                     {history{"old": vllm("a", "a"), "new": vllm("b", "b")}, false, false},
		"a new --revision":                {history{"old": vllm("a", "a"), "new": vllm("a --revision=2", "a --revision=2")}, false, false},
		"another transport":               {history{"old": sglang("mooncake_tcp"), "new": sglang("nixl")}, false, false},
		"roles that always differ":        {history{"old": vllm("a", "b"), "new": vllm("a --seed=1", "b --seed=1")}, true, true},
		"only one role changes":           {history{"old": vllm("a", "a"), "new": vllm("b", "a")}, true, true},
		"new weights for one of two":      {history{"old": vllm("a", "a"), "new": vllm("b", "a --seed=1")}, false, false},
		"one role after the other":        {history{"old": vllm("a", "a"), "between": vllm("b", "a"), "new": vllm("b", "b")}, true, false},
		"flags after weights of one role": {history{"old": vllm("a", "a"), "between": vllm("b", "a"), "new": vllm("b --seed=1", "a --seed=1")}, true, false},
		"unknown weights":                 {history{"old": revision("/old", "/old"), "new": vllm("b", "b")}, true, true},
		"only those of one role known":    {history{"old": revision("vllm serve a", "/old"), "new": revision("vllm serve b", "/new")}, false, false},
		"a lost revision":                 {history{"new": vllm("b", "b")}, true, true},
		"renamed roles":                   {history{"old": vllm("a", "a"), "new": renamed(vllm("a", "a"))}, true, true},
		"renamed roles with new weights":  {history{"old": vllm("a", "a"), "new": renamed(vllm("b", "b"))}, false, false},
		"another commit":                  {history{"old": downloaded("org/a", "main", "c", "1"), "new": downloaded("org/a", "v2", "c", "2")}, false, false},
		"another model":                   {history{"old": downloaded("org/a", "main", "c", "1"), "new": downloaded("org/b", "main", "c", "1")}, false, false},
		"a tag of the same commit":        {history{"old": downloaded("org/a", "main", "c", "1"), "new": downloaded("org/a", "v1", "c", "1")}, true, true},
		"another claim":                   {history{"old": downloaded("org/a", "main", "c", "1"), "new": downloaded("org/a", "main", "d", "1")}, true, true},
	} {
		rule := ruleOf(tc.revisions)
		for _, c := range []struct {
			prefill, decode string
			want            bool
		}{{"old", "old", true}, {"new", "new", true}, {"new", "old", tc.newPrefill}, {"old", "new", tc.newDecode}} {
			if got := rule.Pairs(origin(tc.revisions, c.prefill, 0), origin(tc.revisions, c.decode, 1)); got != c.want {
				t.Errorf("%s: %s prefill and %s decode are a pair: %t, want %t", name, c.prefill, c.decode, got, c.want)
			}
		}
	}
}

func TestEvidenceNamesTheRevisionThatDescribedBoth(t *testing.T) {
	revisions := history{"old": vllm("a", "a"), "between": vllm("b", "a"), "new": vllm("b", "b")}
	evidence := ruleOf(revisions).Evidence(origin(revisions, "new", 0), origin(revisions, "old", 1))
	if evidence != [2]string{"between", "between"} {
		t.Errorf("the evidence is %q", evidence)
	}
}
