package key

import (
	"slices"
	"testing"
	"time"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func TestOnlyKeysWithACompleteRecordAreUnused(t *testing.T) {
	january := func(day int) time.Time { return time.Date(2027, time.January, day, 0, 0, 0, 0, time.UTC) }
	on := func(used, since time.Time) adminapi.KeyUse {
		return adminapi.KeyUse{Keys: map[string]adminapi.KeyRecord{"k": {LastUsed: used, RecordedSince: since}}}
	}
	var none time.Time
	start, now, idle := january(20).Add(12*time.Hour), january(30).Add(12*time.Hour), on(none, january(1))
	const unused, used, unknown = "unused", "not listed", "unknown"
	for name, test := range map[string]struct {
		created      time.Time
		gateways     []adminapi.KeyUse
		want, column string
	}{
		"never used":                {january(1), []adminapi.KeyUse{idle, idle}, unused, "not since 2027-01-01 00:00 UTC"},
		"older than the record":     {none, []adminapi.KeyUse{idle}, unused, "unknown (not since 2027-01-01 00:00 UTC)"},
		"used before the period":    {none, []adminapi.KeyUse{on(january(19), january(1))}, unused, "2027-01-19"},
		"used on its first day":     {none, []adminapi.KeyUse{on(january(20), january(1))}, used, "2027-01-20"},
		"used on another Gateway":   {none, []adminapi.KeyUse{idle, on(january(25), january(1))}, used, "2027-01-25"},
		"younger than the period":   {january(25), []adminapi.KeyUse{on(none, january(25).Add(time.Second))}, used, "not since 2027-01-25 00:01 UTC"},
		"a Gateway was added later": {january(1), []adminapi.KeyUse{idle, on(none, january(25))}, unknown, "unknown (not since 2027-01-25 00:00 UTC)"},
		"a Gateway lacks the key":   {january(1), []adminapi.KeyUse{idle, {}}, unknown, "unknown"},
		"a gap after the last use":  {none, []adminapi.KeyUse{on(january(2), january(25))}, unknown, "unknown (2027-01-02 or later, not since 2027-01-25 00:00 UTC)"},
		"a Gateway has a problem":   {none, []adminapi.KeyUse{on(january(2), january(1)), {Problems: []string{"down"}}}, unknown, "unknown (2027-01-02 or later)"},
		"used today without Valkey": {none, []adminapi.KeyUse{on(january(30), none)}, used, "2027-01-30"},
	} {
		r := row{Created: test.created, KeyRecord: adminapi.MergeKeyUse(test.gateways...).Keys["k"]}
		listed, note := unusedSince([]row{r}, start)
		if len(listed) > 0 != (test.want == unused) || note != "" != (test.want == unknown) || r.lastUse(now) != test.column {
			t.Errorf("%s: got %d keys, the note %q and the column %q, want %s and %q", name, len(listed), note, r.lastUse(now), test.want, test.column)
		}
	}
}

func TestGatewaysOfASecretCanBeInAnyNamespace(t *testing.T) {
	policy := func(name, secret string, ancestors ...gatewayv1.PolicyAncestorStatus) gangwayv1alpha1.TokenPolicy {
		return gangwayv1alpha1.TokenPolicy{
			Namespace: "team", Name: name,
			Spec:   gangwayv1alpha1.TokenPolicySpec{APIKeys: &gangwayv1alpha1.TokenPolicyKeys{Secret: secret}},
			Status: gatewayv1.PolicyStatus{Ancestors: ancestors},
		}
	}
	foreign := gatewayv1.PolicyAncestorStatus{AncestorRef: gatewayv1.ParentReference{Name: "foreign"}}
	got := gatewaysOf("keys", []gangwayv1alpha1.TokenPolicy{policy("a", "keys"), policy("b", "keys", foreign), policy("c", "other")}, []adminapi.Policy{
		{Gateway: "shared/llm", Kind: "TokenPolicy", Name: "team/a"},
		{Gateway: "team/other-secret", Kind: "TokenPolicy", Name: "team/c"},
		{Gateway: "team/other-kind", Kind: "WasmPlugin", Name: "team/a"},
		{Gateway: "my-team/llm", Kind: "TokenPolicy", Name: "my-team/a"},
	})
	if want := []string{"shared/llm", "team/foreign"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
