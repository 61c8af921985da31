package ledger

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
)

const gateway, policy = "ai/llm", "ai/keys"

var (
	alice = Client{FoundBy: policy, Name: "alice"}
	// noon is far ahead, since a Ledger also looks at the real clock when it is read or closed.
	noon = time.Date(2100, time.December, 30, 12, 0, 0, 0, time.UTC)
	// one is a request whose cost carries into the units.
	one = spending.Totals{Requests: 1, Input: 10, Cached: 4, Output: 3, Cost: spending.Money{Picos: 700_000_000_001}}
)

func times(n int) (sum spending.Totals) {
	for range n {
		sum = sum.Plus(one)
	}
	return sum
}

// open returns a Ledger with a monthly budget, which talks to its store only when the test says so.
func open(t testing.TB, url, credentials string) *Ledger {
	l := New(url, credentials, logr.Discard())
	l.policies = map[string]*spending.Rules{policy: {Budgets: spending.Budgets{Budget: &spending.Limit{Per: spending.Month, Tokens: 1}}}}
	if l.store != nil {
		t.Cleanup(l.store.Close)
	}
	return l
}

func (l *Ledger) bill(at time.Time, c Client, model string) {
	l.Enter(billOfOne(at, c, model))
}

func billOfOne(at time.Time, c Client, model string) *Bill {
	price := spending.Price{CachedInput: spending.Money{Units: 100_000, Picos: 1e6}, Output: spending.Money{Units: 99_999, Picos: 999_999e6}}
	return &Bill{
		Arrived: at, Model: model, Tokens: usage.Tokens{Input: one.Input, Cached: one.Cached, Output: one.Output},
		Usage: Charge{gateway, c, price}, Budgets: []Charge{{policy, c, price}},
	}
}

func (l *Ledger) mustSync(t testing.TB, now time.Time) {
	t.Helper()
	if err := l.sync(now); err != nil {
		t.Fatal(err)
	}
}

// rows returns the requests of each row, and checks its other numbers.
func (l *Ledger) rows(t *testing.T, q spending.Query) string {
	t.Helper()
	q.Gateway, q.From, q.To = gateway, "2100-12-01", "2101-01-31"
	report, err := l.Read(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}
	var rows []string
	for _, r := range report.Rows {
		rows = append(rows, strings.Join(strings.Fields(fmt.Sprint(r.Day, " ", r.Client, " ", r.User, " ", r.Model, " ", r.Requests)), " "))
		if r.Totals != times(int(r.Requests)) {
			t.Errorf("got %+v", r)
		}
	}
	return strings.Join(rows, ", ")
}

func (l *Ledger) expect(t *testing.T, q spending.Query, want string) {
	t.Helper()
	if got := l.rows(t, q); got != want {
		t.Errorf("%+v: got %q, want %q", q, got, want)
	}
}

func (l *Ledger) expectSpent(t *testing.T, at time.Time, per spending.Period, requests int) {
	t.Helper()
	if got := l.Spent(at, policy, per, alice); got != times(requests) {
		t.Errorf("%s of %s: got %+v, want %d requests", per, at, got, requests)
	}
}

func keys(t *testing.T, server *redis.Server) string {
	return server.Do(t, "EVAL", `local all = redis.call('KEYS', '*'); table.sort(all); return table.concat(all, ' ')`, 0)
}

func TestTheTurnOfADayAndOfAMonth(t *testing.T) {
	t.Parallel()
	for name, url := range map[string]string{"without a store": "", "one server": redis.Start(t).URL, "a cluster": redis.StartCluster(t, 3)[0].URL} {
		t.Run(name, func(t *testing.T) {
			l, newYear := open(t, url, ""), time.Date(2101, time.January, 1, 0, 0, 0, 0, time.UTC)
			l.bill(noon, alice, "ai/chat")
			l.bill(newYear, alice, "ai/chat")
			l.mustSync(t, newYear)
			l.bill(newYear.Add(-time.Nanosecond), alice, "ai/chat") // It has arrived in the old year.
			l.bill(newYear, Client{FoundBy: policy, Name: "bob"}, "ai/cha")
			l.Enter(&Bill{Arrived: noon, Model: "ai/chat", Usage: Charge{Owner: "ai/other", Client: alice}})
			l.mustSync(t, newYear)

			l.expect(t, spending.Query{ByDay: true, ByClient: true, ByModel: true},
				"2100-12-30 alice ai/chat 1, 2100-12-31 alice ai/chat 1, 2101-01-01 alice ai/chat 1, 2101-01-01 bob ai/cha 1")
			l.expect(t, spending.Query{ByDay: true}, "2100-12-30 1, 2100-12-31 1, 2101-01-01 2")
			l.expect(t, spending.Query{ByClient: true}, "alice 3, bob 1")
			l.expect(t, spending.Query{ByModel: true}, "ai/cha 1, ai/chat 3")
			l.expectSpent(t, noon, spending.Month, 2)
			l.expectSpent(t, noon.AddDate(0, 0, 1), spending.Day, 1)
			l.expectSpent(t, newYear, spending.Month, 1)
		})
	}
}

// Later releases read these keys and values.
func TestFormatInTheStore(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	l := open(t, server.URL, "")
	hostile := Client{FoundBy: policy, Name: "https://issuer#a b\nai/chat 9 {x}"}
	for _, model := range []string{"ai/chat", "AIService/ai/gpt", "ai/chat"} {
		l.bill(noon, hostile, model)
		l.mustSync(t, noon)
	}
	const day, month = "gangway:usage:{ai/llm:2100-12-30}", "gangway:usage:spent:{ai/keys:2100-12}"
	for key, want := range map[string]struct {
		value string
		ttl   time.Duration
	}{
		day:   {"\nai/chat 2 20 8 6 1 400000000002\nAIService/ai/gpt 1 10 4 3 0 700000000001\n", (400*24 + 12) * time.Hour},
		month: {"\n 3 30 12 9 2 100000000003\n", (3*24 + 12) * time.Hour},
	} {
		seconds, _ := strconv.Atoi(server.Do(t, "TTL", key))
		got, ttl := server.Do(t, "HGET", key, policy+" "+hostile.Name), (time.Duration(seconds) * time.Second).Round(time.Hour)
		if got != want.value || ttl != want.ttl {
			t.Errorf("%s: got %q for %s, want %+v", key, got, ttl, want)
		}
	}
	report, err := l.Read(t.Context(), spending.Query{Gateway: gateway, From: "2100-12-30", To: "2100-12-30", ByClient: true})
	if want := (spending.Row{Policy: policy, Client: hostile.Name, Totals: times(3)}); err != nil || len(report.Rows) != 1 || report.Rows[0] != want {
		t.Errorf("got %+v, %v", report, err)
	}
}

func TestDataPlanesThatStopLeaveOnlyTheSums(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	for range 20 {
		l := open(t, server.URL, "")
		l.bill(noon, alice, "ai/chat")
		l.Close()
	}
	const want = "gangway:usage:spent:{ai/keys:2100-12-30} gangway:usage:spent:{ai/keys:2100-12} gangway:usage:{ai/llm:2100-12-30}"
	if got := keys(t, server); got != want {
		t.Errorf("got the keys %s", got)
	}
	l := open(t, server.URL, "")
	l.mustSync(t, noon)
	l.expectSpent(t, noon, spending.Month, 20)

	// What a data plane leaves when it is killed expires.
	l.bill(noon, alice, "ai/chat")
	l.mustSync(t, noon)
	s := l.sheets[usagePage(gateway, noon)]
	if seconds, _ := strconv.Atoi(server.Do(t, "TTL", s.key()+":"+s.writer)); seconds <= 0 || seconds > 24*3600 {
		t.Errorf("its totals stay for %d s", seconds)
	}

	for day := range 4 {
		l.mustSync(t, noon.AddDate(0, 0, day))
	}
	if l.clientMemory != 0 || keys(t, server) != want {
		t.Errorf("days later it has %d bytes, and the store %s", l.clientMemory, keys(t, server))
	}
	l.expect(t, spending.Query{}, "21")
}

// relay passes connections to a server. While it is deaf, it ends a connection instead of passing an answer.
type relay struct {
	url  string
	deaf atomic.Bool
}

func startRelay(t *testing.T, server *redis.Server) *relay {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	r := &relay{url: "redis://" + listener.Addr().String() + "?timeout=1m"}
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go r.pass(client, "127.0.0.1:"+server.Port)
		}
	}()
	return r
}

func (r *relay) pass(client net.Conn, address string) {
	defer client.Close()
	server, err := net.Dial("tcp", address)
	if err != nil {
		return
	}
	go func() {
		defer server.Close()
		_, _ = io.Copy(server, client)
	}()
	for buffer := make([]byte, 4096); ; {
		n, err := server.Read(buffer)
		if err != nil || r.deaf.Load() {
			return
		}
		_, _ = client.Write(buffer[:n])
	}
}

func TestLostAnswersAndLostWritesCountOnce(t *testing.T) {
	t.Parallel()
	server, random := redis.Start(t), rand.New(rand.NewPCG(1, 2))
	network := startRelay(t, server)
	planes := []*Ledger{open(t, network.url, ""), open(t, network.url, ""), open(t, network.url, "")}
	reader, billed := open(t, server.URL, ""), 0
	for step := range 400 {
		i := random.IntN(len(planes))
		switch l, dice := planes[i], random.IntN(100); {
		case dice < 45:
			l.bill(noon, alice, fmt.Sprint("ai/m", random.IntN(3)))
			billed++
		case dice < 75:
			_ = l.sync(noon) // It fails once after a restart.
		case dice < 88:
			network.deaf.Store(true)
			_ = l.sync(noon)
			network.deaf.Store(false)
		case dice < 92:
			server.Do(t, "SAVE")
		case dice < 97:
			server.Kill() // It goes back to the last SAVE, as after a failover.
			server.Restart(t)
		default:
			l.Close()
			server.Do(t, "SAVE") // Nobody could mend what this one has written.
			planes[i] = open(t, network.url, "")
		}
		var stored int
		_, _ = fmt.Sscan(server.Do(t, "HGET", budgetPage(policy, spending.Month, noon).key(), alice.field()), &stored) // It can be absent.
		if stored > billed {
			t.Fatalf("step %d: the store has %d of %d requests", step, stored, billed)
		}
	}
	for _, l := range planes {
		l.Close()
	}
	reader.expect(t, spending.Query{}, strconv.Itoa(billed))
	reader.mustSync(t, noon)
	reader.expectSpent(t, noon, spending.Month, billed)
}

func TestEvictedKeys(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	l := open(t, server.URL, "")
	l.bill(noon, alice, "ai/chat")
	l.mustSync(t, noon)
	s := l.sheets[usagePage(gateway, noon)]

	server.Do(t, "DEL", s.key())
	l.mustSync(t, noon.Add(checkInterval))
	open(t, server.URL, "").expect(t, spending.Query{}, "1")

	server.Do(t, "DEL", s.key()+":"+s.writer)
	l.bill(noon, alice, "ai/chat")
	l.mustSync(t, noon)
	l.expect(t, spending.Query{}, "2")
}

func TestAWriteThatArrivesLateChangesNothing(t *testing.T) {
	t.Parallel()
	l := open(t, redis.Start(t).URL, "")
	l.bill(noon, alice, "ai/chat")
	l.bill(noon, alice, "ai/chat")
	s := l.sheets[usagePage(gateway, noon)]
	late := &batch{writer: s.writer, version: 1, keepSums: time.Hour, keepTotals: time.Hour}
	late.add(row{alice, "ai/chat"}, one)
	s.version++
	l.mustSync(t, noon)
	if _, err := l.store.write(s.key(), late); err == nil {
		t.Error("the store has taken it")
	}
	l.Close()
	if r, err := l.store.write(s.key(), late); err != nil || r.result != forgotten {
		t.Errorf("after the end of its writer: got %+v, %v", r, err)
	}
	l.expect(t, spending.Query{}, "2")
}

func TestBudgetsAreSharedAndOutlastTheStore(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	a, b := open(t, server.URL, ""), open(t, server.URL, "")
	a.bill(noon, alice, "ai/chat")
	a.expectSpent(t, noon, spending.Month, 1)
	a.mustSync(t, noon)
	b.bill(noon, alice, "ai/chat")
	b.mustSync(t, noon)
	a.mustSync(t, noon)
	a.expectSpent(t, noon, spending.Month, 2)

	server.Kill()
	a.bill(noon, alice, "ai/chat")
	if a.sync(noon) == nil || b.sync(noon) == nil || a.ValkeyState().Failure != valkeyerror.Unreachable {
		t.Errorf("got %+v", a.ValkeyState())
	}
	if _, err := a.Read(t.Context(), spending.Query{Gateway: gateway, From: "2100-12-30", To: "2100-12-30"}); !errors.Is(err, ErrValkey) {
		t.Errorf("got %v", err)
	}
	server.Restart(t)
	a.mustSync(t, noon)
	a.expectSpent(t, noon, spending.Month, 3) // The store has only the two of this data plane yet.
	b.mustSync(t, noon)
	b.expectSpent(t, noon, spending.Month, 3)
}

func TestANewDataPlaneLearnsBudgetsFromAStoreThatTakesNoWrites(t *testing.T) {
	t.Parallel()
	for _, reason := range []valkeyerror.Reason{valkeyerror.OutOfMemory, valkeyerror.ReadOnly} {
		server := redis.Start(t)
		first := open(t, server.URL, "")
		first.bill(noon, alice, "ai/chat")
		first.Close()
		if reason == valkeyerror.OutOfMemory {
			server.Do(t, "CONFIG", "SET", "maxmemory", "1")
		} else {
			server.Do(t, "REPLICAOF", "127.0.0.1", server.Port) // It never gets a copy, and so keeps its data.
		}
		l := open(t, server.URL, "")
		if l.sync(noon) == nil || l.ValkeyState().Failure != reason {
			t.Errorf("got %+v, want %s", l.ValkeyState(), reason)
		}
		l.expectSpent(t, noon, spending.Month, 1)
	}
}

func TestUnlistedClientsLeaveRoomForListedOnes(t *testing.T) {
	t.Parallel()
	l := open(t, "", "")
	l.maxMemory = 100 * rowSize
	for i := range maxBudgetClients + 1 {
		l.bill(noon, Client{FoundBy: policy, Name: "https://issuer#" + strconv.Itoa(i)}, "ai/chat")
	}
	if got := len(l.sheets[budgetPage(policy, spending.Month, noon)].spent); got != maxBudgetClients {
		t.Errorf("it knows what %d clients have spent", got)
	}
	l.bill(noon, alice, "ai/chat")
	l.expectSpent(t, noon, spending.Month, 1)
	if got := l.rows(t, spending.Query{ByClient: true}); !strings.Contains(got, "alice 1,") {
		t.Errorf("got %s", got)
	}
}

func TestMemoryIsBounded(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	l := open(t, server.URL, "")
	l.maxMemory = 100 * rowSize
	server.Kill()
	for i := range 1000 {
		l.bill(noon, Client{FoundBy: policy, Name: strconv.Itoa(i)}, "ai/chat")
	}
	if l.sync(noon) == nil || l.clientMemory > l.maxMemory+4*(rowSize+len(otherClients)) {
		t.Errorf("it has %d bytes", l.clientMemory)
	}
	server.Restart(t)
	l.mustSync(t, noon)
	l.bill(noon, alice, "ai/chat")
	l.expect(t, spending.Query{}, "1001")
	if got := l.rows(t, spending.Query{ByClient: true}); !strings.HasPrefix(got, "(others) 9") || !strings.HasSuffix(got, "alice 1") {
		t.Errorf("got %s", got)
	}
}

func TestWithoutAStoreOldDaysMakeRoom(t *testing.T) {
	t.Parallel()
	l := open(t, "", "")
	l.maxMemory = 3 * rowSize
	for day := range 4 {
		l.bill(noon.AddDate(0, 0, day), alice, "ai/chat")
		l.mustSync(t, noon.AddDate(0, 0, day))
	}
	l.expect(t, spending.Query{ByDay: true}, "2101-01-01 1, 2101-01-02 1")
	if got := l.since.Format(time.DateOnly); got != "2101-01-01" {
		t.Errorf("it has counted since %s", got)
	}
}

func TestCloseWaitsForAStoreThatRestarts(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	network := startRelay(t, server)
	l := open(t, network.url, "")
	l.bill(noon, alice, "ai/chat")
	network.deaf.Store(true)
	closed := make(chan struct{})
	go func() {
		defer close(closed)
		l.Close()
	}()
	gangwaytesting.Eventually(t, "a write has failed", func(context.Context) error {
		return gangwaytesting.Equal(true, strings.Contains(server.Do(t, "INFO", "errorstats"), "NOSCRIPT"))
	})
	network.deaf.Store(false)
	<-closed
	open(t, server.URL, "").expect(t, spending.Query{}, "1")
}

func TestWarningsAboutTheStore(t *testing.T) {
	t.Parallel()
	server := redis.Start(t, "--appendonly", "yes", "--maxmemory-policy", "volatile-lru")
	l := open(t, server.URL, "")
	for i, step := range []struct {
		setting, value string
		want           valkeyerror.Usage
	}{
		{"maxmemory", "0", valkeyerror.Usage{}},
		{"maxmemory", "1gb", valkeyerror.Usage{Evicts: true}},
		{"maxmemory-policy", "noeviction", valkeyerror.Usage{}},
		{"appendonly", "no", valkeyerror.Usage{Volatile: true}},
		{"maxmemory", "1", valkeyerror.Usage{Volatile: true, Failure: valkeyerror.OutOfMemory}},
	} {
		server.Do(t, "CONFIG", "SET", step.setting, step.value)
		_ = l.sync(noon.Add(time.Duration(i) * checkInterval))
		if got := l.ValkeyState(); got != step.want {
			t.Errorf("with %s %s: got %+v, want %+v", step.setting, step.value, got, step.want)
		}
	}
}

func TestAReplicaStandsInForAnAppendOnlyFile(t *testing.T) {
	t.Parallel()
	server := redis.Start(t, "--repl-diskless-sync-delay", "0")
	l, now := open(t, server.URL, ""), noon
	isVolatile := func(want bool) func(context.Context) error {
		return func(context.Context) error {
			now = now.Add(checkInterval)
			err := l.sync(now)
			return errors.Join(err, gangwaytesting.Equal(want, l.ValkeyState().Volatile))
		}
	}
	gangwaytesting.Eventually(t, "the warning", isVolatile(true))
	replica := redis.Start(t, "--replicaof", "127.0.0.1", server.Port)
	gangwaytesting.Eventually(t, "a replica ends the warning", isVolatile(false))
	replica.Kill()
	gangwaytesting.Eventually(t, "the warning is back", isVolatile(true))
}

// addUser returns a directory with the credentials of a new user.
func addUser(t *testing.T, server *redis.Server, prefix, access string) string {
	allow(t, server, "on >secret "+access)
	directory := t.TempDir()
	for name, text := range map[string]string{"username": "gateway", "password": "secret", "prefix": prefix} {
		if err := os.WriteFile(filepath.Join(directory, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return directory
}

func allow(t *testing.T, server *redis.Server, access string) {
	args := []any{"SETUSER", "gateway"}
	for rule := range strings.FieldsSeq(access) {
		args = append(args, rule)
	}
	server.Do(t, "ACL", args...)
}

func limitsWork(t *testing.T, url, credentials string) bool {
	address, _ := valkeyurl.Parse(url)
	limits := ratelimit.OpenValkeyStore(address, credentials, logr.Discard())
	t.Cleanup(limits.Close)
	return limits.Up()
}

func TestAnAccessListForLimitsAndWhatTheStatusAddsToIt(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	credentials := addUser(t, server, "", "~gangway:quota:* +eval +evalsha +get +set +ttl +time")
	l := open(t, server.URL, credentials)
	if l.sync(noon) == nil || l.ValkeyState().Failure != valkeyerror.AccessDenied || !limitsWork(t, server.URL, credentials) {
		t.Errorf("got %+v", l.ValkeyState())
	}
	l.bill(noon, alice, "ai/chat")
	allow(t, server, valkeyerror.UsageAccess)
	l.mustSync(t, noon)
	l.expect(t, spending.Query{}, "1")
	if got := l.ValkeyState(); got != (valkeyerror.Usage{Volatile: true}) {
		t.Errorf("got %+v", got)
	}
}

func TestAUserWithAPrefixAndTheListedCommands(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	credentials := addUser(t, server, "ai/llm:", "~ai/llm:* +"+strings.Join(valkeyerror.Commands, " +"))
	l := open(t, server.URL, credentials)
	l.bill(noon, alice, "ai/chat")
	l.mustSync(t, noon)
	l.expect(t, spending.Query{}, "1")
	if !limitsWork(t, server.URL, credentials) {
		t.Error("limits do not work")
	}
}
