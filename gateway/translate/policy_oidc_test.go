package translate

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func TestAClaimValueCountsForOneIssuer(t *testing.T) {
	type listed = []tokenpolicy.ListedClient
	ofCluster := listed{{Name: "research", Values: []string{"system:serviceaccount:ml:train"}}}
	for staffName, tc := range map[string]struct {
		staff  listed
		reason string
	}{
		"":      {listed{{Name: "research", Values: []string{"/research", "staff:/lab"}}, {Name: "interns", Values: []string{"urn:interns"}}}, "ResolvedRefs"},
		"staff": {listed{{Name: "research", Values: []string{"/lab"}}}, "UnknownIssuer"},
	} {
		r, p := largeCluster(1, 1), guard("a", "", "Gateway/gateway")
		p.Spec.JWT = []gangwayv1alpha1.TokenPolicyIssuer{{Issuer: "https://staff.example.com", Name: staffName}, {Issuer: "https://kubernetes.default.svc", Name: "cluster"}}
		p.Spec.Clients = []gangwayv1alpha1.TokenPolicyClient{
			{Name: "research", ClaimValues: &[]string{"/research", "cluster:system:serviceaccount:ml:train", "staff:/lab"}},
			{Name: "interns", ClaimValues: &[]string{"urn:interns"}},
		}
		r.Policies, r.KeySets = []metav1.Object{p}, map[string]policies.KeySet{}
		for i := range p.Spec.JWT {
			r.KeySets[policies.KeySetID(p.Namespace, &p.Spec.JWT[i])] = policies.KeySet{Keys: "{}"}
		}
		result := New(Options{ControllerName: controllerName}).Translate(r)

		var config tokenpolicy.Config
		for _, f := range result.Snapshots[largeGateway].Filters {
			if f.Name == tokenpolicy.Filter && json.Unmarshal(f.Config, &config) != nil {
				t.Fatalf("the configuration is %s", f.Config)
			}
		}
		if diff := cmp.Diff([]listed{tc.staff, ofCluster}, []listed{config.Issuers[0].Clients, config.Issuers[1].Clients}); diff != "" {
			t.Errorf("with the name %q: %s", staffName, diff)
		}
		status := result.Policies[PolicyName{gangwayv1alpha1.TokenPolicyKind, objectindex.NameOf(p)}][0]
		if c := meta.FindStatusCondition(status.Conditions, "ResolvedRefs"); c.Reason != tc.reason {
			t.Errorf("with the name %q: got %+v, want %s", staffName, c, tc.reason)
		}
	}
}

func TestOnlyAServedPolicyHasItsIssuerAsked(t *testing.T) {
	for target, want := range map[string]int{"Gateway/gateway": 1, "Gateway/missing": 0} {
		r, p := largeCluster(1, 1), guard("a", "", target)
		p.Spec.JWT = []gangwayv1alpha1.TokenPolicyIssuer{{Issuer: "https://staff.example.com"}}
		r.Policies = []metav1.Object{p}
		if got := New(Options{ControllerName: controllerName}).Translate(r).Issuers; len(got) != want {
			t.Errorf("%s: got %+v", target, got)
		}
	}
}

func TestATeamCannotSupplyTheKeysOfAnother(t *testing.T) {
	const url = "https://staff.example.com"
	ids := map[string]bool{}
	for _, namespace := range []string{"a", "b"} {
		for _, issuer := range []gangwayv1alpha1.TokenPolicyIssuer{
			{Issuer: url},
			{Issuer: url, AudienceClaim: "client_id"},
			{Issuer: url, JWKSURL: "https://" + namespace + ".example.com/keys"},
			{Issuer: url, CAConfigMap: "ca"},
			{Issuer: url, Service: &gangwayv1alpha1.TokenPolicyIssuerService{Name: "login", Port: 443}},
		} {
			ids[policies.KeySetID(namespace, &issuer)] = true
		}
	}
	if len(ids) != 7 {
		t.Errorf("there are %d sets of keys, want one that is shared and three for each namespace", len(ids))
	}
}
