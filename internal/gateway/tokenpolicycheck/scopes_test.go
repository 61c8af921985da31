package tokenpolicycheck

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

func policyOf(t *testing.T, name, spec string) *gangwayv1alpha1.TokenPolicy {
	t.Helper()
	p := &gangwayv1alpha1.TokenPolicy{}
	p.Name = name
	if err := yaml.UnmarshalStrict([]byte("{"+spec+"}"), &p.Spec); err != nil {
		t.Fatal(err)
	}
	return p
}

func TestUnlimitedClients(t *testing.T) {
	const rate, open, ofBatch = "tokensPerMinute: 10", "maxOpenRequests: 2", "clients: [{name: batch, tokensPerHour: 10}]"
	for _, tc := range []struct{ perUser, other, wantField string }{
		{"", "", ""},
		{rate, "", "spec.scope"},
		{open, "", "spec.scope"},
		{rate, "requestsPerMinute: 1", ""},
		{open, rate, ""},
		{open, open, ""},
		{rate, open, "spec.scope"},
		{rate, rate + ", scope: user", "spec.scope"},
		{rate, rate + ", onLimit: warn", "spec.scope"},
		{rate + ", onLimit: warn", rate + ", onLimit: warn", ""},
		{ofBatch, rate, ""},
		{ofBatch, ofBatch, ""},
		{ofBatch, "clients: [{name: other, tokensPerHour: 10}]", "spec.clients[0]"},
	} {
		p, field := policyOf(t, "users", "scope: user, "+tc.perUser), ""
		for _, m := range UnlimitedClients(p, [][]*gangwayv1alpha1.TokenPolicy{{policyOf(t, "other", tc.other), p}}) {
			field += m.Field
		}
		if field != tc.wantField {
			t.Errorf("%+v: got %q", tc, field)
		}
	}
}

func TestPoliciesWithLimitsOfDifferentScopesAreNotMerged(t *testing.T) {
	clients := policyOf(t, "clients", "apiKeys: {secret: keys}, tokensPerMinute: 10")
	users := policyOf(t, "users", "scope: user, maxOpenRequests: 2")
	for _, fix := range []string{ConflictFix(clients, users), ConflictFix(users, clients)} {
		if !strings.HasPrefix(fix, `attach "users" to`) {
			t.Errorf("got %q", fix)
		}
	}
	for _, fix := range []string{ConflictFix(policyOf(t, "keys", "apiKeys: {secret: keys}"), users), ConflictFix(clients, policyOf(t, "open", "maxOpenRequests: 2"))} {
		if fix != Merge {
			t.Errorf("got %q", fix)
		}
	}
}
