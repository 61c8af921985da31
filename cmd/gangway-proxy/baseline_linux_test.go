package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"math"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

var (
	baseline = flag.String("baseline", "", "the commit for BenchmarkAgainstBaseline; the default is the last release")
	pairs    = flag.Int("pairs", 6, "how many pairs of processes BenchmarkAgainstBaseline compares; four times as many halve its error")
)

// openStreams is the number of streams with which the memory is compared.
const openStreams = 2000

// setups are the configurations that are compared. No request has to wait in their queues.
var setups = []struct {
	name   string
	change func(*ir.Snapshot)
}{
	{"service", func(s *ir.Snapshot) { s.Backends[0].Model = false }},
	{"model", nil},
	{"alias", plainAlias},
	{"fallback", aliasWithFallback},
	{"keys", guardChat},
	{"keys-on-a-shared-host", func(s *ir.Snapshot) {
		guardChat(s)
		shareHost(s)
	}},
	{"price", withPrice(`"input":"1","cachedInput":"1"`)},
	{"cached-price", withPrice(`"input":"1","cachedInput":"0.1"`)},
	{"user", withUser},
	{"queue", withSlots(2 * openStreams)},
	{"keys-and-queue", func(s *ir.Snapshot) {
		guardChat(s)
		withSlots(2 * openStreams)(s)
	}},
}

// withPrice is guardChat with a budget, and with a price that is given as members of JSON.
func withPrice(members string) func(*ir.Snapshot) {
	return func(s *ir.Snapshot) {
		guardChat(s)
		s.Filters[len(s.Filters)-1].Config = fmt.Appendf(nil,
			`{"apiKeys":true,"spending":{"gateway":"ai/llm","budget":{"per":"Month","cost":"1000000"},"prices":{%q:{%s}}}}`, spending.ModelOf(s.Backends[0].Name), members)
	}
}

// withUser is withPrice for a key with a user, who has a budget too.
func withUser(s *ir.Snapshot) {
	withPrice(`"input":"1"`)(s)
	f, keys := &s.Filters[len(s.Filters)-1], tokenpolicy.Keys{}
	keys.Add("alice", tokenpolicy.Key{Hash: tokenpolicy.Hash(apiKey), User: "ada@example.com"})
	f.Secret, _ = json.Marshal(keys)
	f.Config = bytes.Replace(f.Config, []byte(`"budget":`), []byte(`"userBudgets":{"budget":{"per":"Day","cost":"1000000"}},"budget":`), 1)
}

// shareHost lets the model of a chat select its route among 20.
func shareHost(s *ir.Snapshot) {
	host := &s.Tables[0].Hosts[0]
	var routes []*ir.Route
	for i := range 20 {
		route, name := *host.Routes[0], strings.Repeat("other-", i)+"llm"
		route.Name = "ai/" + name + "/0/0"
		route.Match.Headers = []ir.NamedValue{{Name: "x-gateway-model-name", Value: ir.Value{Kind: ir.Exact, Value: name}}}
		routes = append(routes, &route)
	}
	host.Routes = append(routes, host.Routes[1:]...)
}

// workload is one thing that is measured, in so many rounds for each process.
type workload struct {
	name, unit     string
	warmUp, rounds int
	measure        func(*contender, *testing.B) float64
}

var workloads = []workload{
	{name: "request", unit: "µs", warmUp: 2, rounds: 20, measure: func(c *contender, b *testing.B) float64 {
		return c.cpuPer(b, 8, 50, func(c *client, n int) error { return c.chat("", n) })
	}},
	{name: "100KB-request", unit: "µs", warmUp: 1, rounds: 10, measure: func(c *contender, b *testing.B) float64 {
		return c.cpuPer(b, 4, 15, func(c *client, n int) error {
			c.body = longChat
			return c.chat("", n)
		})
	}},
	{name: "responses-request", unit: "µs", warmUp: 1, rounds: 10, measure: func(c *contender, b *testing.B) float64 {
		return c.cpuPer(b, 4, 30, func(c *client, n int) error {
			c.path, c.body = "/v1/responses", agentRequest
			return c.chat("", n)
		})
	}},
	{name: "event", unit: "µs", rounds: 8, measure: func(c *contender, b *testing.B) float64 {
		return c.cpuPer(b, 10, pacedEvents, func(c *client, n int) error {
			c.prepareChat(true)
			return c.receive("?paced", n*len(countedEvent))
		})
	}},
	{name: "event-backlog", unit: "µs", warmUp: 1, rounds: 10, measure: func(c *contender, b *testing.B) float64 {
		return c.cpuPer(b, 4, 2, func(c *client, n int) error { return c.chat("0s", n) }) / countedEvents
	}},
	{name: "first-token", unit: "µs", rounds: 2, measure: (*contender).firstToken},
	{name: "open-streams", unit: "MiB", rounds: 1, measure: func(c *contender, b *testing.B) float64 {
		return c.memoryWith(b, openStreams)
	}},
}

var longChat = strings.Replace(prompt, "What is", strings.Repeat("A ship has a bridge to the pier. ", 3000)+"What is", 1)

// agentRequest is like a request from a coding agent: it has about 40 KB, and half of that describes tools.
var agentRequest = strings.Replace(prompt, `"messages":`, `"store":false,"instructions":"`+strings.Repeat("Run the tests. ", 1400)+`","tools":[`+
	strings.Repeat(agentTool+",", 19)+agentTool+`],"input":`, 1)

var agentTool = `{"type":"function","name":"run","description":"` + strings.Repeat("It runs a command. ", 45) +
	`","parameters":{"type":"object","properties":{"command":{"type":"string"},"seconds":{"type":"number"}},"required":["command"]}}`

// BenchmarkAgainstBaseline compares the CPU time, the memory and the time to the first token with those of an earlier commit.
func BenchmarkAgainstBaseline(b *testing.B) {
	backend := httptest.NewServer(http.HandlerFunc(respondToWorkload))
	b.Cleanup(backend.Close)
	programs := buildWithCheckout(b, baselineCommit(b))
	for _, load := range workloads {
		for _, setup := range setups {
			b.Run(load.name+"/"+setup.name, func(b *testing.B) {
				load.comparePairs(b, "now/before", func(side int) *contender {
					return startGangway(b, setup.name, programs[side], backend.Listener.Addr(), setup.change)
				})
			})
		}
	}
}

// comparePairs reports the ratio of side 1 to side 0.
//
// Two processes of one program differ by a few percent for all their lives, so it compares several pairs of new processes.
// error is the standard error of their mean ratio: a difference of less than twice that can be chance.
func (load workload) comparePairs(b *testing.B, ratioName string, start func(side int) *contender) {
	var ratios, values []float64
	for pair := range *pairs {
		sides := [2]*contender{start(0), start(1)}
		before, now := load.compare(b, sides, pair%2)
		ratios, values = append(ratios, now/before), append(values, now)
		for _, c := range sides {
			c.stop()
		}
	}
	b.ReportMetric(mean(ratios), ratioName)
	b.ReportMetric(standardError(ratios), "error")
	b.ReportMetric(mean(values), load.unit)
	b.ReportMetric(0, "ns/op")
}

// compare lets two processes take short turns, so that other load on the machine affects both alike. It returns means, because
// a median would leave out the rounds in which a process collects its garbage.
func (load workload) compare(b *testing.B, sides [2]*contender, first int) (before, now float64) {
	var values [2][]float64
	for round := range load.warmUp + load.rounds {
		for turn := range sides {
			side := (first + round + turn) % len(sides)
			values[side] = append(values[side], load.measure(sides[side], b))
		}
	}
	return mean(values[0][load.warmUp:]), mean(values[1][load.warmUp:])
}

func mean(values []float64) float64 {
	var sum float64
	for _, v := range values {
		sum += v
	}
	return sum / float64(len(values))
}

func standardError(values []float64) float64 {
	var squares []float64
	for _, v := range values {
		deviation := v - mean(values)
		squares = append(squares, deviation*deviation)
	}
	return math.Sqrt(mean(squares) / float64(len(values)-1))
}

// baselineCommit returns the commit with which the checkout is compared.
func baselineCommit(b testing.TB) string { return cmp.Or(*baseline, lastRelease(b, "commit")) }

// baselineName returns the version of the baseline if that is the last release, and otherwise its commit.
func baselineName(b testing.TB) string {
	if commit := baselineCommit(b); commit != lastRelease(b, "commit") {
		return commit
	}
	return lastRelease(b, "version")
}

func lastRelease(b testing.TB, part string) string {
	return commandOutput(b, "../../hack/last-release.sh", part)
}

func commandOutput(b testing.TB, program string, args ...string) string {
	cmd := exec.Command(program, args...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		b.Fatalf("%v: %v", cmd, err)
	}
	return strings.TrimSpace(string(out))
}

// buildWithCheckout returns the paths of the data planes of a commit and of the checkout.
func buildWithCheckout(b testing.TB, commit string) [2]string {
	b.Setenv("CGO_ENABLED", "0") // As for the baseline.
	const name = "gangway-proxy"
	before, now := commandOutput(b, "../../hack/build-release.sh", commit, name), b.TempDir()
	commandOutput(b, "go", "build", "-o", now, ".")
	return [2]string{filepath.Join(before, name), filepath.Join(now, name)}
}

// pacedEvents is the length of a stream that is short enough for one round.
const pacedEvents = 100

func respondToWorkload(w http.ResponseWriter, r *http.Request) {
	switch r.URL.RawQuery {
	case "first":
		respondAfterAPrompt(w, r)
	case "paced":
		streamWithUsage(w, r, pacedEvents, time.Millisecond)
	case "1": // A stream that stays open.
		respond(w, r)
	default:
		respondWithUsage(w, r)
	}
}

// respondAfterAPrompt sends the headers at once, as vLLM does, and its only event after a moment.
func respondAfterAPrompt(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	w.Header().Set("Content-Type", "text/event-stream")
	w.(http.Flusher).Flush()
	time.Sleep(time.Millisecond)
	_, _ = io.WriteString(w, countedEvent)
}

// firstToken returns the median of the microseconds from a request to its first event.
func (c *contender) firstToken(b *testing.B) float64 {
	b.Helper()
	clients := c.connect(b, 1)
	defer disconnect(clients)
	clients[0].prepareChat(true)
	var times []float64
	for range 51 {
		start := time.Now()
		if err := clients[0].receive("?first", len(countedEvent)); err != nil {
			b.Fatal(err)
		}
		times = append(times, float64(time.Since(start).Microseconds()))
	}
	return median(times)
}
