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
	const ownBudget, staff = "clients: [{name: research, userBudget: {tokens: 1}}]", "claimValues: [staff],"
	listing := func(fields string, names ...string) string {
		var users string
		for _, name := range names {
			users += fmt.Sprintf("{name: %q, budget: {tokens: 1}},", name)
		}
		return "clients: [{name: research, " + fields + " users: [" + users + "]}]"
	}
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
		{withKeys + listing("", "Alice@Example.com"), "user=ALICE@example.com", ""},
		{withKeys + listing("", "Zoë B"), "user=Zo%C3%AB%20B", ""},
		{withKeys + listing("", "Alice"), "user=alice", `spec.clients[0].users[0].name: "Alice" is not the user of any of the client's keys`},
		{withKeys + listing("userHeader: X-User,", "anyone"), "for-users", ""},
		{withKeys + listing("", "a@b.c", "A@b.c"), "user=a@b.c", `users[1].name: "A@b.c" is the same user as users[0]`},
		{withIssuer + listing(staff, "a@b.c"), "", "write it as https://a.example#VALUE"},
		{withKeys + withIssuer + listing(staff, "a@b.c", "https://a.example#a@b.c", "https://a.example?sub=7"), "user=a@b.c", ""},
		{withIssuer + listing(staff, "https://a.example#a@b.c", "https://a.example#A@b.c"), "", "is the same user"},
		{strings.Replace(withIssuer, "email", "sub", 1) + listing(staff, "https://a.example#a@b.c", "https://a.example#A@b.c"), "", ""},
		{listing("", "alice"), "", ""},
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
