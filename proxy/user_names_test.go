package proxy

import (
	"net/http"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/oidctest"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// oneRequestPerUser is a user budget that one response of the countingServer exhausts.
const oneRequestPerUser = `"userBudgets":{"budget":{"per":"Month","tokens":10}}`

func TestAnAddressInAnotherCaseIsTheSameUser(t *testing.T) {
	avoidMidnight()
	for _, option := range []func(*Options){ownRegistry, withStore(redis.Start(t))} {
		key := tokenpolicy.Key{Hash: tokenpolicy.Hash("sk-ada"), User: "Ada@Example.com\r"}
		h := smallAndBig(t).withTerms("llm", usersOfTeam, entryOfTeam()+key.Line()+"\r\n")
		b := newBed(t, h.snapshotWith(countingEngines), option)
		b.expectAnswers(t, map[string]string{chatOf("big"): "^200 "}, "X-Api-Key: sk-ada")
		b.expectAnswers(t, map[string]string{chatOf("big"): "^200 "}, asPage, forUser("ADA@example.com"))
		b.expectAnswers(t, map[string]string{chatOf("big"): `^429 .*for the user \\"ada@example.com\\"`}, asPage, forUser("ada@example.com"))
		for _, name := range []string{"Carl", "carl"} {
			b.expectAnswers(t, map[string]string{chatOf("big"): "^200 "}, asPage, forUser(name))
		}
		b.expectUsers(t, map[string]int64{"ada@example.com": 2, "Carl": 1, "carl": 1})
		b.expectStatement(t, "X-Api-Key: sk-ada", "user.name,user.usage.requests,user.budgets.#.usedUp", `"ada@example.com",2,[true]`)
		b.Close()
	}
}

func TestAPlaceholderIsNotAUser(t *testing.T) {
	avoidMidnight()
	b := newBed(t, hostOfTeam(t))
	const requests = 3 // A user's budget allows only two.
	for range requests {
		b.expectAnswers(t, map[string]string{chatOf("big"): "^200 ", "GET /v1/models": "^200 "}, asPage, forUser("{{LIBRECHAT_USER_EMAIL}}"))
	}
	b.expectUsers(t, map[string]int64{"": requests})
}

func TestOnlyTheSubjectOfATokenIsACaseSensitiveAddress(t *testing.T) {
	avoidMidnight()
	subjects := map[string]int64{staffIssuer + "#Ada@Example.com": 1, staffIssuer + "#ada@example.com": 1}
	for name, tc := range map[string]struct {
		claim  string
		status int
		want   map[string]int64
	}{
		"email":           {"email", http.StatusTooManyRequests, map[string]int64{staffIssuer + "#ada@example.com": 1}},
		"the default":     {"", http.StatusOK, subjects},
		"sub":             {"sub", http.StatusOK, subjects},
		"a placeholder":   {"nickname", http.StatusOK, map[string]int64{staffIssuer + "?sub=Ada@Example.com": 1, staffIssuer + "?sub=ada@example.com": 1}},
		"a missing claim": {"upn", http.StatusOK, map[string]int64{staffIssuer + "?sub=Ada@Example.com": 1, staffIssuer + "?sub=ada@example.com": 1}},
	} {
		t.Run(name, func(t *testing.T) {
			policy := withSignIn(keeping(t, oneRequestPerUser), false)
			policy.Issuers[0].UserClaim = tc.claim
			b := newBed(t, addTeam(countingSnapshot(t), policy))
			as := func(address string) string {
				return "Authorization: Bearer " + staffToken(address, oidctest.Object{"email": address, "nickname": "${NICKNAME}"})
			}
			b.expectChat(t, http.StatusOK, `{}`, as("Ada@Example.com"))
			b.expectChat(t, tc.status, `{}`, as("ada@example.com"))
			b.expectUsers(t, tc.want)
		})
	}
}

func TestAllSpellingsOfAUserShareARateLimit(t *testing.T) {
	b := newBed(t, addTeam(countingSnapshot(t), tokenpolicy.Config{Scope: tokenpolicy.ScopeUser, RequestsPerMinute: 1}))
	b.expectChat(t, http.StatusOK, `{}`, asPage, forUser("Ada@Example.com"))
	b.expectChat(t, http.StatusTooManyRequests, `{}`, asPage, forUser("ada@example.com"))

	b.expectChat(t, http.StatusOK, `{"user":"Ada@Example.com"}`, asTeam)
	b.expectChat(t, http.StatusTooManyRequests, `{"safety_identifier":"ada@example.com\r"}`, asTeam)
	b.expectChat(t, http.StatusTooManyRequests, `{"safety_identifier":"{{USER_ID}}","user":"ADA@example.com"}`, asTeam)
	b.expectChat(t, http.StatusOK, `{"user":"Carl"}`, asTeam)
	b.expectChat(t, http.StatusOK, `{"user":"carl"}`, asTeam)
}

func TestAUserPolicyBelowTheClientsPolicyKeepsBothLimits(t *testing.T) {
	clients := tokenpolicy.Config{Scope: tokenpolicy.ScopeAPIKey, RequestsPerMinute: 2}
	users := tokenpolicy.Config{Scope: tokenpolicy.ScopeUser, RequestsPerMinute: 1}
	b := newBed(t, addTokenPolicy(addTeam(countingSnapshot(t), clients), users))
	b.expectChat(t, http.StatusOK, `{}`, asAlice)
	b.expectChat(t, http.StatusTooManyRequests, `{}`, asAlice)
	b.expectChat(t, http.StatusOK, `{}`, asBob)
	b.expectChat(t, http.StatusTooManyRequests, `{"user":"invented"}`, asTeam)
}
