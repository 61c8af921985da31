package ledger

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
)

// reported are the tokens of the request one.
var reported = billOfOne(noon, alice, "").Tokens

// create bills a response in the background, whose estimate has too little input and too much output.
func (l *Ledger) create(at time.Time, id string) {
	b := billOfOne(at, alice, "ai/chat")
	b.Tokens, b.Estimated = usage.Tokens{Input: 2, Output: 4096}, true
	l.Enter(b)
	l.Keep(id, b)
}

func (l *Ledger) expectEstimates(t *testing.T, requests int64) {
	t.Helper()
	report, err := l.Read(t.Context(), spending.Query{Gateway: gateway, From: "2100-12-01", To: "2101-01-31"})
	if err != nil || len(report.Rows) != 1 || report.Rows[0].Estimated.Requests != requests || report.Rows[0].Estimated.Output != 4096*requests {
		t.Errorf("got %+v and the error %v, want %d estimates", report.Rows, err, requests)
	}
}

func TestFetchesOfAllDataPlanesCorrectTheDayOfTheCreationOnce(t *testing.T) {
	t.Parallel()
	single := redis.Start(t)
	limited := addUser(t, single, "", "+eval +evalsha "+valkeyerror.UsageAccess)
	for url, credentials := range map[string]string{single.URL: limited, redis.StartCluster(t, 3)[0].URL: ""} {
		creator, planes := open(t, url, credentials), []*Ledger{open(t, url, credentials), open(t, url, credentials)}
		creator.create(noon, "a")
		creator.Close()
		planes[0].mustSync(t, noon)
		planes[0].expectEstimates(t, 1)

		nextYear := noon.AddDate(0, 0, 2)
		var fetches sync.WaitGroup
		for i := range 6 {
			fetches.Go(func() { planes[i%2].Correct("a", reported) })
		}
		fetches.Wait()
		for _, l := range planes {
			l.Correct("unknown", reported)
			l.mustSync(t, nextYear)
			l.expectSpent(t, nextYear, spending.Month, 0)
		}
		for _, l := range planes {
			l.expect(t, spending.Query{ByDay: true}, "2100-12-30 1")
			l.expectEstimates(t, 0)
			l.mustSync(t, noon)
			l.expectSpent(t, noon, spending.Month, 1)
		}
	}
}

func TestWithoutAStoreADataPlaneCorrectsItsOwnRecentBills(t *testing.T) {
	t.Parallel()
	l := open(t, "", "")
	l.Correct("a", reported)
	l.create(noon, "a")
	l.expectEstimates(t, 1)
	l.Correct("a", reported)
	l.Correct("a", reported)
	l.expect(t, spending.Query{}, "1")
	l.expectSpent(t, noon, spending.Day, 1)

	for i := range maxBackground + 1 {
		l.create(noon, fmt.Sprint(i))
	}
	l.Correct("0", reported)
	l.Correct(fmt.Sprint(maxBackground/2), reported)
	l.expectEstimates(t, maxBackground)
}

func TestACorrectionOutlastsAnOutageAndALostAnswer(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	network := startRelay(t, server)
	creator, fetcher := open(t, network.url, ""), open(t, network.url, "")
	server.Kill()
	creator.create(noon, "a")
	fetcher.Correct("a", reported)
	fetcher.Correct("a", reported)
	server.Restart(t)
	for _, l := range []*Ledger{fetcher, creator, fetcher} {
		l.mustSync(t, noon)
	}
	fetcher.expect(t, spending.Query{}, "1")

	network.deaf.Store(true)
	creator.create(noon, "b")
	fetcher.Correct("b", reported)
	network.deaf.Store(false)
	if server.Do(t, "HEXISTS", backgroundKey("b"), "claim") != "1" {
		t.Fatal("the commands have not reached the store")
	}
	fetcher.mustSync(t, noon.Add(catchUpTime))
	creator.mustSync(t, noon)
	creator.Correct("b", reported)
	creator.expect(t, spending.Query{}, "2")
	if creator.background.hasWaiting() || fetcher.background.hasWaiting() {
		t.Error("commands still wait")
	}
}

func TestAnIDThatIsUsedAgainRefundsNothingOfTheEarlierResponse(t *testing.T) {
	t.Parallel()
	for _, url := range []string{"", redis.Start(t).URL} {
		l := open(t, url, "")
		l.create(noon, "a")
		l.Keep("a", billOfOne(noon, alice, "ai/chat"))
		l.Correct("a", reported)
		l.expectEstimates(t, 1)
		l.create(noon.Add(time.Second), "a")
		l.Correct("a", reported)
		l.expectEstimates(t, 1)
	}
}

// Later releases read these keys and values.
func TestFormatOfACorrection(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	const charge = `"client":{"foundBy":"ai/keys","name":"alice"},"price":{"input":"1","cachedInput":"1","cacheWrite":"2","output":"3"}`
	server.Do(t, "HSET", "gangway:usage:background:{ca978112ca1bbdcafac231b39a23dc4d}", "bill",
		`{"arrived":"2100-12-30T12:00:00Z","model":"m","usage":{"owner":"ai/llm",`+charge+`},"budgets":[{"owner":"ai/keys",`+charge+`}],`+
			`"tokens":{"input":2,"output":100,"cached":0,"cacheWrite":0},"estimated":true}`)
	l := open(t, server.URL, "")
	l.create(noon, "b")
	l.Correct("a", usage.Tokens{Input: 10, CacheWrite: 5, Output: 1})
	l.mustSync(t, noon)
	for key, want := range map[string]string{
		"{ai/llm:2100-12-30}":              "m 0 8 0 0 0 0",
		"refunded:{ai/llm:2100-12-30}":     "m 0 0 0 99 0 284000000",
		"refunded:spent:{ai/keys:2100-12}": " 0 0 0 99 0 284000000",
		"estimated:{ai/llm:2100-12-30}":    "ai/chat 1 2 0 4096 409 599999995904",
		"corrected:{ai/llm:2100-12-30}":    "m 1 2 0 100 0 302000000",
		"cache-writes:{ai/llm:2100-12-30}": "m 0 5 0 0 0 0",
	} {
		if got := server.Do(t, "HGET", "gangway:usage:"+key, "ai/keys alice"); !strings.Contains(got, "\n"+want+"\n") {
			t.Errorf("%s: got %q, want the line %q", key, got, want)
		}
	}
}
