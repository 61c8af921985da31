package token

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

const (
	withKeys   = "apiKeys: {secret: keys}, "
	withIssuer = "jwt: [{issuer: 'https://a.example', audiences: [llm], userClaim: email}], "
	withHeader = "clients: [{name: research, userHeader: X-User}], "
)

// translateWithKey gives the client research one key with some attributes.
func translateWithKey(t *testing.T, spec, attributes string) policy.Result {
	line := base64.StdEncoding.EncodeToString([]byte("sha256 " + tokenpolicy.Hash("a") + " " + attributes))
	objects := translatetest.Parse(t, translatetest.Gangway("TokenPolicy", "a", spec), translatetest.Manifest("v1", "Secret", "keys", "data: {research: "+line+"}"))
	c := objectindex.New()
	c.Update(objects)
	return Kind.Translate(c, objects.Policies[0], types.NamespacedName{})
}

func TestDataPlanesLearnOfUsers(t *testing.T) {
	r := translateWithKey(t, withKeys+withIssuer+"userBudget: {tokens: 5}, clients: [{name: research, userHeader: X-User, userBudget: {tokens: 7, per: Day}}]", "user=alice")
	f := r.Filters[0]
	for _, want := range []string{`"userClaim":"email"`, `"userHeaders":{"research":"X-User"}`, `"userBudgets":{"budget":{"per":"Month","tokens":5,`, `{"research":{"per":"Day","tokens":7,`} {
		if !strings.Contains(string(f.Config), want) {
			t.Errorf("%s lacks %s", f.Config, want)
		}
	}
	if r.UsageAtRisk.Reason != conditions.ReasonNoStore {
		t.Errorf("without a store, got %+v", r.UsageAtRisk)
	}
	if shown := fmt.Sprint(string(f.Config), r.Note, r.Ignored, r.Unresolved); strings.Contains(shown, "alice") || !strings.Contains(string(f.Secret), "alice") {
		t.Errorf("the name belongs only in the secret: got %s and the secret %s", shown, f.Secret)
	}
}

func TestSettingsForUsersThatHaveNoEffect(t *testing.T) {
	const ownBudget = "clients: [{name: research, userBudget: {tokens: 1}}]"
	for _, test := range []struct{ spec, key, want string }{
		{withKeys + withHeader, "for-users expires=2100-01-01T00:00:00Z", ""},
		{withKeys + withHeader, "user=alice", "key create research --for-users"},
		{withKeys, "for-users", "give the client a userHeader"},
		{withIssuer + withHeader, "", "without apiKeys"},
		{withKeys + "userBudget: {tokens: 1}", "ends=9f3a", "spec.userBudget has no effect"},
		{withKeys + "userBudget: {tokens: 1}", "user=alice", ""},
		{withKeys + withIssuer + "userBudget: {tokens: 1}", "", ""},
		{withKeys + ownBudget, "", "spec.clients[0].userBudget has no effect"},
		{withKeys + ownBudget, "user=alice", ""},
		{ownBudget, "", ""},
	} {
		got := translateWithKey(t, test.spec, test.key).Ignored
		if (len(got) == 0) != (test.want == "") || !strings.Contains(fmt.Sprint(got), test.want) {
			t.Errorf("%+v: got %v", test, got)
		}
	}
}

func TestTheStatusSaysThatUsersAreNotKept(t *testing.T) {
	for spec, want := range map[string]bool{withKeys: true, withIssuer: true, withKeys + "usage: {}": false, withKeys + "userBudget: {tokens: 1}": false, "priority: 1": false} {
		if note := translateWithKey(t, spec, "user=alice").Note; strings.Contains(note, "add usage: {}") != want {
			t.Errorf("%s: got %q", spec, note)
		}
	}
}
