package tokenlimit

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/modelmetrics"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// These tests have the clock of synctest, for which sleeping takes no time.

const admitted, waits, usedUp, reserved = "admitted", "waits", "is used up", "is reserved"

// oneAtATime is a limit that a single reservation fills.
var oneAtATime = tokenpolicy.Config{TokensPerHour: 100, ReservedOutputTokens: 4096, Scope: tokenpolicy.ScopeModel}

func clientOf(policy string, c tokenpolicy.Config) account.Account {
	config, _ := json.Marshal(c)
	return account.Account{Policy: account.NewPolicies(nil).Of(&routing.Filter{Policy: "TokenPolicy/ai/" + policy, Config: config})}
}

type bed struct {
	*testing.T
	link *Middleware
	// cluster and queued describe the backend of the next requests.
	cluster string
	queued  bool
}

// run gives a test a Middleware in which 80 requests can wait.
func run(t *testing.T, test func(*bed)) {
	synctest.Test(t, func(t *testing.T) {
		test(&bed{T: t, link: New("", "", Capacity{Requests: 80, Bytes: 80_000}, logr.Discard(), nil), cluster: "Service/a/chat"})
	})
}

type call struct {
	*admission
	leave context.CancelFunc
	done  chan struct{}
	err   error
}

// send returns when a chat has passed the link, was refused, or waits.
func (b *bed) send(accounts ...account.Account) *call {
	ctx, cancel := context.WithCancel(b.Context())
	r := httptest.NewRequestWithContext(ctx, http.MethodPost, "/v1/chat/completions", nil)
	req := &request.Request{Config: &request.Config{}}
	req.Config.Latest = func() *request.Config { return req.Config }
	req.Begin(r)
	req.SetTarget(r.Method, r.URL.Path)
	req.Attempt = &request.Attempt{Destination: &routing.Destination{Cluster: b.cluster}}
	req.Client.Accounts = accounts
	req.Usage = &request.Usage{Series: modelmetrics.New(nil).Open(b.cluster, ""), Estimate: usage.OfSize(req.Operation(), 40)}
	c := &call{admission: b.link.newAdmission(req, b.queued), leave: cancel, done: make(chan struct{})}
	go func() {
		defer close(c.done)
		c.err = c.arrive(r)
	}()
	synctest.Wait()
	return c
}

func (b *bed) expect(c *call, want string) *call {
	b.Helper()
	synctest.Wait()
	got := waits
	select {
	case <-c.done:
		got = admitted
		if c.err != nil {
			got = c.err.Error()
		}
	default:
	}
	if !strings.Contains(got, want) {
		b.Fatalf("got %q, want %q", got, want)
	}
	return c
}

func TestManyShortPromptsWaitForEachOthersReservations(t *testing.T) {
	run(t, func(b *bed) {
		alice := clientOf("p", tokenpolicy.Config{TokensPerMinute: 100_000, ReservedOutputTokens: 4096})
		var calls []*call
		for range 100 {
			calls = append(calls, b.send(alice))
		}
		b.expect(calls[24], waits)
		time.Sleep(3 * time.Second) // The limit refills meanwhile.
		b.expect(calls[24], admitted)
		for _, c := range calls {
			b.expect(c, admitted).Settle(18)
		}
	})
}

func TestALimitIsCalledUsedUpOnlyWhenItIs(t *testing.T) {
	run(t, func(b *bed) {
		alice := clientOf("p", oneAtATime)
		open, second := b.send(alice), b.send(alice)
		time.Sleep(29 * time.Second)
		b.expect(second, waits)
		third, fourth := b.send(alice), b.send(alice)
		time.Sleep(time.Second)
		b.expect(second, reserved)
		open.Settle(200)
		for _, c := range []*call{third, fourth, b.send(alice)} {
			b.expect(c, usedUp)
		}
	})
}

func TestAHigherPriorityGoesFirstAndGetsAPlaceInAFullLine(t *testing.T) {
	run(t, func(b *bed) {
		config := oneAtATime
		config.OnLimit, config.QueueLength, config.QueueSeconds = tokenpolicy.Queue, 2, 60
		config.Clients = map[string]tokenpolicy.Terms{"chat": {Priority: new(int32(1))}}
		batch, chat := clientOf("p", config), clientOf("p", config)
		chat.Client = "chat"
		open, older, newer, urgent := b.send(batch), b.send(batch), b.send(batch), b.send(chat)
		b.expect(newer, reserved)
		open.Settle(1)
		b.expect(older, waits)
		b.expect(urgent, admitted).Settle(1)
		b.expect(older, admitted)
	})
}

func TestARequestThatWaitsForOneLimitHoldsNothingOfAnother(t *testing.T) {
	run(t, func(b *bed) {
		common, own := clientOf("common", oneAtATime), clientOf("own", oneAtATime)
		open, both := b.send(own), b.send(common, own)
		other := b.expect(b.send(common), admitted)
		open.Settle(1)
		b.expect(both, waits)
		other.Settle(1)
		b.expect(both, admitted)
	})
}

func TestAClientThatLeavesPassesOnItsTurn(t *testing.T) {
	run(t, func(b *bed) {
		alice := clientOf("p", oneAtATime)
		open, impatient, next := b.send(alice), b.send(alice), b.send(alice)
		impatient.leave()
		b.expect(impatient, context.Canceled.Error())
		open.Settle(1)
		b.expect(next, admitted)
	})
}

func TestBehindAQueueARequestReservesAndCountsOnce(t *testing.T) {
	run(t, func(b *bed) {
		config := oneAtATime
		config.RequestsPerMinute, b.queued = 3, true
		alice := clientOf("p", config)
		first, second := b.send(alice), b.expect(b.send(alice), admitted)
		if got := [...]bool{second.Reserve(), second.Reserve(), first.Reserve()}; got != [...]bool{true, true, false} {
			b.Errorf("two parts of a request, and another request, got %v", got)
		}
		b.expect(b.send(alice), admitted)
		b.expect(b.send(alice), "3 requests per minute "+usedUp)
	})
}

func TestALimitOfOneIsSingular(t *testing.T) {
	run(t, func(b *bed) {
		alice := clientOf("p", tokenpolicy.Config{RequestsPerMinute: 1})
		b.expect(b.send(alice), admitted)
		b.expect(b.send(alice), "1 request per minute "+usedUp)
	})
}

func TestReservationsAreNoReasonToWarn(t *testing.T) {
	run(t, func(b *bed) {
		config := oneAtATime
		config.OnLimit = tokenpolicy.Warn
		alice := clientOf("p", config)
		b.send(alice)
		second := b.expect(b.send(alice), admitted)
		second.Settle(200)
		third := b.expect(b.send(alice), admitted)
		if second.req.Log.Limit != "" || third.req.Log.Limit == "" {
			b.Errorf("the log has %q while the limit is reserved, and %q when it is used up", second.req.Log.Limit, third.req.Log.Limit)
		}
	})
}

func TestTheTeamWithTheMostWaitingRequestsMakesRoom(t *testing.T) {
	run(t, func(b *bed) {
		client := clientOf("p", oneAtATime)
		newest := b.send(client)
		for range 80 {
			newest = b.expect(b.send(client), waits)
		}
		b.expect(b.send(client), reserved)

		b.cluster = "Service/b/chat"
		b.expect(b.send(client), admitted)
		b.expect(b.send(client), waits)
		b.expect(newest, reserved)
	})
}
