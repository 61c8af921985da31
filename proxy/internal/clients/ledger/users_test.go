package ledger

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
)

var byUser = spending.Query{ByClient: true, ByUser: true}

func member(name string) Client { return Client{policy, "team", name} }

// openWithUsers is open with a monthly budget for each user, and room for so many users.
func openWithUsers(t *testing.T, url string, maxUsers int) *Ledger {
	l := open(t, url, "")
	l.policies[policy].UserBudgets, l.maxUsers = l.policies[policy].Budgets, maxUsers
	return l
}

func (l *Ledger) requestsInBudget(user Client) int64 {
	return l.Spent(noon, policy, spending.Month, l.CountsAs(noon, user)).Requests
}

func (l *Ledger) requestsByUser(t *testing.T) map[string]int64 {
	t.Helper()
	report, err := l.Read(t.Context(), spending.Query{Gateway: gateway, From: "2100-12-01", To: "2100-12-31", ByClient: true, ByUser: true})
	if err != nil {
		t.Fatal(err)
	}
	requests := map[string]int64{}
	for _, r := range report.Rows {
		requests[r.User] += r.Requests
	}
	return requests
}

func TestTheRowsOfUsersAddUpToTheirClient(t *testing.T) {
	t.Parallel()
	for name, url := range map[string]string{"without a store": "", "one server": redis.Start(t).URL, "a cluster": redis.StartCluster(t, 3)[0].URL} {
		t.Run(name, func(t *testing.T) {
			l := openWithUsers(t, url, 2)
			for _, user := range []string{"ada", "", "bob", "cy", "ada", "di"} {
				l.bill(noon, member(user), "ai/chat")
			}
			l.bill(noon, Client{policy, "other", "ada"}, "ai/chat")
			l.bill(noon.AddDate(0, 0, 1), member("ada"), "ai/code")
			l.bill(noon.AddDate(0, 0, 2), member("di"), "ai/code") // A new month has room again.

			l.expect(t, spending.Query{ByClient: true}, "other 1, team 8")
			l.expect(t, byUser, "other ada 1, team 1, team (others) 2, team ada 3, team bob 1, team di 1")
			l.expect(t, spending.Query{ByDay: true, ByClient: true, ByUser: true, ByModel: true},
				"2100-12-30 other ada ai/chat 1, 2100-12-30 team ai/chat 1, 2100-12-30 team (others) ai/chat 2, 2100-12-30 team ada ai/chat 2, "+
					"2100-12-30 team bob ai/chat 1, 2100-12-31 team ada ai/code 1, 2101-01-01 team di ai/code 1")
			l.expect(t, spending.Query{FoundBy: policy, Client: "team", User: "ada", ByModel: true}, "ai/chat 2, ai/code 1")
			for user, want := range map[string]int64{"ada": 3, "bob": 1, "cy": 2, "new": 2} {
				if got := l.requestsInBudget(member(user)); got != want {
					t.Errorf("the budget of %s has %d requests, want %d", user, got, want)
				}
			}
		})
	}
}

// Later releases read these keys.
func TestFormatOfUsersInTheStore(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	l := open(t, server.URL, addUser(t, server, "", "+eval +evalsha "+valkeyerror.UsageAccess))
	user := Client{policy, "https://issuer#a b", "=c d\n%20é"}
	l.bill(noon, user, "ai/chat")
	l.mustSync(t, noon)
	const field = "ai/keys =c%20d%0A%2520%C3%A9 https://issuer#a b"
	for _, want := range []struct {
		key, field, value string
		days              int
	}{
		{"gangway:usage:{ai/llm:2100-12-30}", "ai/keys https://issuer#a b", "\nai/chat 1 10 4 3 0 700000000001\n", 400},
		{"gangway:usage:users:{ai/llm:2100-12-30}", field, "\nai/chat 1 10 4 3 0 700000000001\n", 400},
		{"gangway:usage:users:spent:{ai/keys:2100-12}", field, "\n 1 10 4 3 0 700000000001\n", 3},
		{"gangway:usage:users:roster:{2100-12}", "#ai/keys https://issuer#a b", "1", 31},
	} {
		seconds, _ := strconv.Atoi(server.Do(t, "TTL", want.key))
		value, fields := server.Do(t, "HGET", want.key, want.field), server.Do(t, "HLEN", want.key)
		if value != want.value || fields != "2" || seconds/86400 != want.days {
			t.Errorf("got %q among %s fields for %d s, want %+v", value, fields, seconds, want)
		}
	}
	if got := l.requestsByUser(t); len(got) != 1 || got[user.User] != 1 {
		t.Errorf("got %v", got)
	}
}

func TestDataPlanesAgreeOnTheNamedUsers(t *testing.T) {
	t.Parallel()
	const maxUsers, names = 10, 25
	server := redis.Start(t)
	network := startRelay(t, server)
	for seed := range uint64(20) {
		server.Do(t, "FLUSHALL")
		random, billed := rand.New(rand.NewPCG(seed, 0)), map[string]int64{}
		planes := []*Ledger{openWithUsers(t, network.url, maxUsers), openWithUsers(t, network.url, maxUsers)}
		for range 150 {
			i := random.IntN(len(planes))
			switch l, dice := planes[i], random.IntN(100); {
			case dice < 80:
				// A data plane that has more new names than room cannot know which of them another data plane has registered.
				user := l.CountsAs(noon, member(strconv.Itoa(random.IntN(names))))
				l.bill(noon, user, "ai/chat")
				billed[user.User]++
			case dice < 97:
				network.deaf.Store(dice >= 92)
				_ = l.sync(noon)
				network.deaf.Store(false)
			default:
				l.Close()
				planes[i] = openWithUsers(t, network.url, maxUsers)
			}
		}
		for _, l := range planes {
			l.Close()
		}
		got, want := openWithUsers(t, server.URL, maxUsers).requestsByUser(t), map[string]int64{}
		for user, requests := range billed {
			if got[user] == 0 {
				user = spending.OtherUsers
			}
			want[user] += requests
		}
		if len(got) != maxUsers+1 || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("seed %d: got %v, want %v", seed, got, want)
		}
	}
}

func TestAFloodOfNamesIsBoundedAndTheClientIsExact(t *testing.T) {
	t.Parallel()
	const names = 100_000
	server := redis.Start(t)
	planes := []*Ledger{openWithUsers(t, server.URL, spending.MaxUsers), openWithUsers(t, server.URL, spending.MaxUsers)}
	for i := range names {
		l := planes[i%2]
		l.bill(noon, member(strconv.Itoa(i)), "ai/chat")
		if i%7001 == 0 || i >= names-2 {
			l.mustSync(t, noon)
		}
	}
	for _, l := range planes {
		const sheets, longestRow = 3, rowSize + len("team"+spending.OtherUsers)
		spent := l.sheets[budgetPage(policy, spending.Month, noon).forClient(member("0"))].spent
		if len(l.roster(noon).users) != spending.MaxUsers || len(spent) > spending.MaxUsers+1 || l.clientMemory+l.userMemory > sheets*longestRow*spending.MaxUsers {
			t.Errorf("a data plane has %d names, %d budgets and %d bytes", len(l.roster(noon).users), len(spent), l.clientMemory+l.userMemory)
		}
	}
	got := planes[0].requestsByUser(t)
	if len(got) != spending.MaxUsers+1 || got[spending.OtherUsers] != names-spending.MaxUsers || planes[1].requestsInBudget(member("new")) != names-spending.MaxUsers {
		t.Errorf("got %d rows, and %d requests of the other users", len(got), got[spending.OtherUsers])
	}
	planes[0].expect(t, spending.Query{ByClient: true}, fmt.Sprint("team ", names))
}

func TestUsersLeaveRoomForClientsWhileTheStoreIsDown(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	l := open(t, server.URL, "")
	l.maxMemory = 100 * rowSize
	server.Kill()
	for i := range 1000 {
		l.bill(noon, member(strconv.Itoa(i)), "ai/chat")
	}
	l.bill(noon, alice, "ai/chat")
	if l.sync(noon) == nil || l.clientMemory+l.userMemory > l.maxMemory {
		t.Errorf("it has %d bytes", l.clientMemory+l.userMemory)
	}
	server.Restart(t)
	l.expect(t, spending.Query{ByClient: true}, "alice 1, team 1000")
	if got := l.requestsByUser(t); got["0"] != 1 || got[""] != 1 || got[spending.OtherUsers] == 0 {
		t.Errorf("got %v", got)
	}
}

func TestUsersAreSentAgainToAStoreThatHasLostThem(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	l := openWithUsers(t, server.URL, 2)
	l.bill(noon, member("ada"), "ai/chat")
	l.mustSync(t, noon)
	server.Do(t, "FLUSHALL")
	l.bill(noon, member("bob"), "ai/chat")
	l.expect(t, byUser, "team ada 1, team bob 1")
	l.mustSync(t, noon)

	other := openWithUsers(t, server.URL, 2)
	other.bill(noon, member("cy"), "ai/chat")
	other.bill(noon, member("ada"), "ai/chat")
	other.expect(t, byUser, "team (others) 1, team ada 2, team bob 1")
}

func TestAFetchCorrectsTheUserWhoWasCharged(t *testing.T) {
	t.Parallel()
	url := redis.Start(t).URL
	creator := openWithUsers(t, url, 1)
	for _, user := range []string{"named", "late"} {
		b := billOfOne(noon, member(user), "ai/chat")
		b.Tokens, b.Estimated = usage.Tokens{Input: 2, Output: 4096}, true
		creator.Enter(b)
		creator.Keep(user, b)
	}
	creator.Close()
	for _, user := range []string{"late", "named"} {
		fetcher := openWithUsers(t, url, 1)
		fetcher.Correct(user, reported)
		fetcher.mustSync(t, noon)
		if got := fetcher.Spent(noon, policy, spending.Month, fetcher.CountsAs(noon, member(user))); got != one {
			t.Errorf("the budget of %s has %+v", user, got)
		}
	}
	open(t, url, "").expect(t, byUser, "team (others) 1, team named 1")
}

func TestANewDataPlaneKnowsWhoSharesABudget(t *testing.T) {
	t.Parallel()
	url := redis.Start(t).URL
	first, next := openWithUsers(t, url, 1), openWithUsers(t, url, 1)
	for _, user := range []string{"ada", "bob", "cy"} {
		first.bill(noon, member(user), "ai/chat")
	}
	first.Close()
	next.mustSync(t, noon)
	if named, late := next.requestsInBudget(member("ada")), next.requestsInBudget(member("di")); named != 1 || late != 2 {
		t.Errorf("the budget of the named user has %d requests, and the shared budget %d", named, late)
	}
}

func TestWithoutAStoreOldNamesGoBeforeOldDays(t *testing.T) {
	t.Parallel()
	l := open(t, "", "")
	l.maxMemory = 100 * rowSize
	for day := range 20 {
		at := noon.AddDate(0, 0, day-20)
		for user := range 5 {
			l.bill(at, member(strconv.Itoa(user)), "ai/chat")
		}
		l.mustSync(t, at)
	}
	l.expect(t, spending.Query{ByClient: true}, "team 100")
	if got := l.requestsByUser(t); got["0"] == 0 || got[spending.OtherUsers] == 0 || 5*got["0"]+got[spending.OtherUsers] != 100 {
		t.Errorf("got %v", got)
	}
}

func TestTheUsersOfOneDayCostNoClientItsHistory(t *testing.T) {
	t.Parallel()
	l := open(t, "", "")
	l.maxMemory = 100 * rowSize
	l.bill(noon.AddDate(0, 0, -1), alice, "ai/chat")
	for user := range 1000 {
		l.bill(noon, member(strconv.Itoa(user)), "ai/chat")
	}
	l.bill(noon, Client{FoundBy: policy, Name: "https://issuer#late"}, "ai/chat")
	l.mustSync(t, noon)
	l.expect(t, spending.Query{ByClient: true}, "alice 1, https://issuer#late 1, team 1000")
}

func TestUsersCountOnceWhileTheMemoryIsFull(t *testing.T) {
	t.Parallel()
	l := openWithUsers(t, "", spending.MaxUsers)
	l.maxMemory = 100 * rowSize
	const clients = 200
	for _, user := range []string{"ada", "bob"} {
		for i := range clients {
			l.bill(noon, Client{policy, "https://issuer#" + strconv.Itoa(i), user}, "ai/chat")
		}
	}
	var requests int64
	for _, n := range l.requestsByUser(t) {
		requests += n
	}
	lastUser := Client{policy, "https://issuer#" + strconv.Itoa(clients-1), "bob"}
	if requests != 2*clients || l.requestsInBudget(lastUser) != 1 || l.userMemory > 2*l.maxMemory {
		t.Errorf("the users have %d requests in %d bytes, and the last user's budget has %d", requests, l.userMemory, l.requestsInBudget(lastUser))
	}
}

func TestALateCorrectionFollowsAForgottenName(t *testing.T) {
	t.Parallel()
	l := open(t, "", "")
	l.maxMemory = 100 * rowSize
	yesterday := noon.AddDate(0, 0, -1)
	b := billOfOne(yesterday, member("ada"), "ai/chat")
	b.Tokens, b.Estimated = usage.Tokens{Input: 2, Output: 4096}, true
	l.Enter(b)
	l.Keep("response", b)
	for user := range 80 {
		l.bill(yesterday, member(strconv.Itoa(user)), "ai/chat")
	}
	l.mustSync(t, noon)
	l.Correct("response", reported)
	l.expect(t, byUser, "team (others) 81")
}

func TestANewDataPlaneReadsNoNamesOfOtherGateways(t *testing.T) {
	t.Parallel()
	url := redis.Start(t).URL
	foreign, own := openWithUsers(t, url, 1), openWithUsers(t, url, 1)
	for _, user := range []string{"ada", "bob"} {
		b := billOfOne(noon, Client{"other/keys", "team", user}, "other/chat")
		b.Usage.Owner, b.Budgets[0].Owner = "other/llm", "other/keys"
		foreign.Enter(b)
	}
	foreign.Close()
	own.mustSync(t, noon)
	if r := own.roster(noon); !r.isRead || len(r.users) > 0 {
		t.Errorf("it has %+v", r)
	}
}

func TestErasedNamesDoNotReturn(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	first, next := openWithUsers(t, server.URL, 2), openWithUsers(t, server.URL, 2)
	first.bill(noon, member("erased"), "ai/chat")
	first.Close()
	next.bill(noon, member("active"), "ai/chat")
	next.mustSync(t, noon)
	server.Do(t, "FLUSHALL")
	next.mustSync(t, noon.Add(checkInterval))
	next.Close()
	for user, want := range map[string]string{"erased": "0", "active": "1"} {
		if got := server.Do(t, "HEXISTS", rosterKey(noon), member(user).field()); got != want {
			t.Errorf("HEXISTS for %s: got %s, want %s", user, got, want)
		}
	}
}
