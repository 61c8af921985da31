package ledger

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
)

const (
	ada                     = "ada@example.com"
	userBudgets, userRoster = "gangway:usage:users:spent:{ai/keys:2100-12}", "gangway:usage:users:roster:{2100-12}"
)

// storeAsRelease070 writes one request for each user of the client team, in the format of release 0.7.0. The names are escaped.
func storeAsRelease070(t *testing.T, server *redis.Server, users ...string) {
	t.Helper()
	const numbers = " 1 10 4 3 0 700000000001\n"
	for _, user := range users {
		field := "ai/keys " + user + " team"
		server.Do(t, "HSET", "gangway:usage:users:{ai/llm:2100-12-30}", field, "\nai/chat"+numbers)
		server.Do(t, "HSET", userBudgets, field, "\n"+numbers)
		server.Do(t, "HSET", userRoster, field, "", "#ai/keys team", len(users))
	}
	server.Do(t, "HSET", "gangway:usage:{ai/llm:2100-12-30}", "ai/keys team", "\nai/chat "+formatTotals(times(len(users)))+"\n")
}

func (l *Ledger) expectBudgets(t *testing.T, want map[string]int64) {
	t.Helper()
	got := map[string]int64{}
	for b := range l.Budgets(noon, true) {
		if b.User != "" {
			got[b.User] = b.Spent.Requests
		}
	}
	if !maps.Equal(got, want) {
		t.Errorf("got the budgets %v, want %v", got, want)
	}
}

func TestSpellingsStoredByRelease070AddUp(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	storeAsRelease070(t, server, "Ada@Example.com", "ada@example.com", "ADA@EXAMPLE.COM%0D", "Bob", "bob", "%7B%7BUSER_ID%7D%7D")
	l := openWithUsers(t, server.URL, spending.MaxUsers)
	l.mustSync(t, noon)
	if got := l.requestsInBudget(member("aDa@example.com")); got != 3 {
		t.Errorf("the budget has %d requests, want 3", got)
	}
	l.bill(noon, member("Ada@Example.com"), "ai/chat")
	l.bill(noon, member("adA@example.com"), "ai/chat")
	for range 2 { // Reading the sums again must not count them again.
		l.mustSync(t, noon)
		l.expectBudgets(t, map[string]int64{ada: 5, "Bob": 1, "bob": 1, "{{USER_ID}}": 1})
	}
	l.expect(t, byUser, "team Bob 1, team ada@example.com 5, team bob 1, team {{USER_ID}} 1")
	l.expect(t, spending.Query{FoundBy: policy, Client: "team", User: "ADA@example.com", ByModel: true}, "ai/chat 5")

	if got, want := server.Do(t, "HGET", userBudgets, "ai/keys "+ada+" team"), "\n "+formatTotals(times(3))+"\n"; got != want {
		t.Errorf("the canonical name has %q, want %q", got, want)
	}
	if got := server.Do(t, "HGET", userRoster, "#ai/keys team"); got != "6" {
		t.Errorf("the roster counts %s users, want 6", got)
	}
}

func TestStoredNamesFromTokensAddUpUnlessTheyAreSubjects(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	storeAsRelease070(t, server, "https:%2F%2Fissuer%23Ada@X", "https:%2F%2Fissuer%23ada@x", "https:%2F%2Fissuer%3Fsub=Ada@X")
	l := openWithUsers(t, server.URL, spending.MaxUsers)
	l.mustSync(t, noon)
	subjects := map[string]int64{"https://issuer#Ada@X": 1, "https://issuer#ada@x": 1, "https://issuer?sub=Ada@X": 1}
	l.expectBudgets(t, subjects)

	l.SetUserClaims(spending.UserClaims{policy: {"https://issuer"}})
	l.expectBudgets(t, map[string]int64{"https://issuer#ada@x": 2, "https://issuer?sub=Ada@X": 1})
	l.expect(t, byUser, "team https://issuer#ada@x 2, team https://issuer?sub=Ada@X 1")

	l.SetUserClaims(nil)
	l.expectBudgets(t, subjects)
}

func TestAFullRosterOfRelease070KeepsItsUsers(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	storeAsRelease070(t, server, "Ada@Example.com", "ADA@example.com")
	l := openWithUsers(t, server.URL, 2)
	l.bill(noon, member(ada), "ai/chat")
	l.bill(noon, member("Late@Example.com"), "ai/chat")
	l.expect(t, byUser, "team (others) 1, team ada@example.com 3")

	restarted := openWithUsers(t, server.URL, 2)
	for _, l := range []*Ledger{l, restarted} {
		l.mustSync(t, noon)
		l.expectBudgets(t, map[string]int64{ada: 3, spending.OtherUsers: 1})
		if named, late := l.CountsAs(noon, member("adA@example.com")), l.CountsAs(noon, member("new")); named.User != ada || late.User != spending.OtherUsers {
			t.Errorf("the users count as %q and %q", named.User, late.User)
		}
	}
}

func TestAUserWhoIsListedUnderAnotherSpellingIsNotRegisteredAgain(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	server.Do(t, "HSET", userRoster, "ai/keys Ada@Example.com team", "", "#=ai/keys "+ada+" team", "", "#ai/keys team", 1)
	l := openWithUsers(t, server.URL, spending.MaxUsers)
	l.bill(noon, member(ada), "ai/chat")
	l.expect(t, byUser, "team ada@example.com 1")
	if got := server.Do(t, "HGET", userRoster, "#ai/keys team"); got != "1" {
		t.Errorf("the roster counts %s users, want 1", got)
	}
}

func TestManySpellingsAreOneUser(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	planes := []*Ledger{openWithUsers(t, server.URL, 2), openWithUsers(t, server.URL, 2)}
	const requests = 200
	for i := range requests {
		letters := strings.NewReplacer("0", "a", "1", "A").Replace(fmt.Sprintf("%08b", i+1))
		planes[i%2].bill(noon, member(letters+"@x"), "ai/chat")
		planes[i%2].mustSync(t, noon)
	}
	planes[0].bill(noon, member("bob"), "ai/chat")
	planes[0].expect(t, byUser, fmt.Sprintf("team aaaaaaaa@x %d, team bob 1", requests))
	planes[0].mustSync(t, noon)
	s := planes[0].sheets[budgetPage(policy, spending.Month, noon).forClient(member("bob"))]
	if user := member("aaaaaaaa@x"); s.spent[user] != times(requests) || len(s.variants) > 0 {
		t.Errorf("the budget has %+v and the spellings %v", s.spent[user], s.variants)
	}
}

func TestACorrectionReachesTheUserUnderAnySpelling(t *testing.T) {
	t.Parallel()
	for _, url := range []string{"", redis.Start(t).URL} {
		l := openWithUsers(t, url, 1)
		b := billOfOne(noon, member("Ada@Example.com"), "ai/chat")
		b.Tokens, b.Estimated = usage.Tokens{Input: 2, Output: 4096}, true
		l.Enter(b)
		l.Keep("response", b)
		l.Correct("response", reported)
		l.expect(t, byUser, "team ada@example.com 1")
		if got := l.Spent(noon, policy, spending.Month, member(ada)); got != one {
			t.Errorf("the budget has %+v", got)
		}
	}
}
