package simulation

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

const userHeader, aliceAddress = "X-User", "alice@example.com"

// sender is one way in which an end user identifies themselves through a client: with an API key, a header, or both.
type sender struct {
	// keySuffix is appended to the client's API key, and key contains the settings of the resulting API key.
	keySuffix string
	key       tokenpolicy.Key
	// header is the value of userHeader, and user is the user who must be charged.
	header, user string
}

var senders = []sender{
	{"", tokenpolicy.Key{}, "bob", ""},
	{"-alice", tokenpolicy.Key{User: "Alice@Example.com\r"}, "bob", aliceAddress},
	{"-page", tokenpolicy.Key{ForUsers: true}, aliceAddress, aliceAddress},
	{"-page", tokenpolicy.Key{ForUsers: true}, "bob", "bob"},
}

// respellings lists equivalent spellings of each userHeader value. The spelling must not change who is charged.
var respellings = map[string][]string{
	aliceAddress: {aliceAddress, "ALICE@EXAMPLE.COM", "alice@Example.com\u00a0"},
	"bob":        {"bob", "\ufeffbob"},
}

// listedUsers returns the names under which the policy lists a client's users with their own budgets. The first is
// Alice. The second is not the user bob, because only email addresses are compared without regard to case.
func (c *client) listedUsers() []string {
	if c.ListedUserTokens == 0 {
		return nil
	}
	return []string{"aLiCe@example.COM", "Bob"}
}

// userBudget returns the tokens that the call's user may use per day, or 0 if there is no limit.
func (c *call) userBudget() int {
	switch c.sender().user {
	case "":
		return 0
	case aliceAddress:
		return cmp.Or(c.ListedUserTokens, c.UserBudgetTokens)
	}
	return c.UserBudgetTokens
}

func addUsers(s *setup, random *rand.Rand) {
	s.HasUsers = true
	app := s.client("app")
	interns := s.add(&client{Name: "interns", PerSecond: 0.4, Forms: app.Forms, Planes: app.Planes, Stream: app.Stream})
	interns.UserBudgetTokens, interns.ListedUserTokens = pick(random, 50, 50, 150, 0), pick(random, 20, 150, 150, 0)
	s.before("Send each request with one of the keys of its client, which end in nothing, -alice and -page, and with the header " + userHeader + ".")
}

// sender returns how the call's user is identified. It is the same for all calls of a conversation.
func (c *call) sender() sender {
	if !c.deployment.HasUsers {
		return sender{}
	}
	return senders[crc32.ChecksumIEEE([]byte(c.topic))%uint32(len(senders))]
}

// credentials returns the header lines that identify the caller, without the last line break.
func (c *call) credentials() string {
	s := c.sender()
	headers := "Authorization: Bearer " + c.apiKey() + s.keySuffix
	if spellings := respellings[s.header]; len(spellings) > 0 {
		headers += "\r\n" + userHeader + ": " + spellings[crc32.ChecksumIEEE([]byte("spelling of "+c.topic))%uint32(len(spellings))]
	}
	return headers
}

// keysOfUsers returns the API keys that a client has for its users, in addition to its own key.
func (m *model) keysOfUsers(c *client) (keys []tokenpolicy.Key) {
	for _, s := range senders {
		if m.HasUsers && s.keySuffix != "" {
			s.key.Hash, s.key.Disabled = tokenpolicy.Hash(c.apiKey()+s.keySuffix), c.Name == suspended
			keys = append(keys, s.key)
		}
	}
	return keys
}

func (ck *checker) namesReachNoEngine() {
	if ck.world.engineGotUser.Load() {
		ck.violate(violation{kind: "an engine or a provider has got the header that names a user"}, nil)
	}
}

// usersHaveTheirOwnBudgets checks that a user's budget stops that user, and only that user. It checks each proxy Pod
// separately, because the simulated Pods do not share usage through Valkey.
func (ck *checker) usersHaveTheirOwnBudgets() {
	for r := range ck.requests {
		for _, line := range ck.world.log.lines[r.number] {
			var kind string
			hasBudget := r.userBudget() > 0
			wasStopped := strings.Contains(line.Limit, "for the user")
			switch {
			case wasStopped && (!hasBudget || ck.spentByUser(r, func(o *request) bool { return o.sent <= r.closed }) < r.userBudget()):
				kind = "a user is stopped for what others have spent"
			case hasBudget && r.delivered > 0 && ck.spentByUser(r, func(o *request) bool { return ck.chargedAt(o)+step < r.sent }) >= r.userBudget():
				kind = "a user avoids a budget that is spent"
			default:
				continue
			}
			ck.violate(violation{kind: kind, detail: fmt.Sprintf("%v is from %+v", r, r.sender())}, r)
		}
	}
}

// spentByUser adds up the tokens of the selected requests that have the same client, user and proxy Pod as r.
func (ck *checker) spentByUser(r *request, counts func(*request) bool) (tokens int) {
	for o := range ck.requests {
		if o.Name == r.Name && o.pod == r.pod && o.sender().user == r.sender().user && counts(o) {
			for _, line := range ck.world.log.lines[o.number] {
				tokens += int(line.InputTokens + line.OutputTokens)
			}
		}
	}
	return tokens
}
