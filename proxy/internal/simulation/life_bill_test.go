package simulation

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
)

// prices contains the token prices of the models when PricesCache is set. The provider has no price.
var prices = spending.Prices{modelName: priceTimes(1), canaryName: priceTimes(2), spareName: priceTimes(3), retiredName: priceTimes(4)}

func priceTimes(n int64) spending.Price {
	return spending.Price{Input: spending.Money{Units: 10 * n}, CachedInput: spending.Money{Units: n}, Output: spending.Money{Units: 40 * n}}
}

// bill is the number of input and output tokens of a request.
type bill struct{ input, output int64 }

// ledger contains the usage of each client and user for each model, as kubectl gangway usage shows it.
type ledger map[ledgerKey]spending.Row

type ledgerKey struct{ client, user, model string }

func (l ledger) add(key ledgerKey, r spending.Row) {
	sum := l[key]
	sum.Add(r)
	l[key] = sum
}

func (w *world) readLedger() ledger {
	today, all := time.Now().UTC().Format(time.DateOnly), ledger{}
	query := adminapi.UsageValues(spending.Query{Gateway: gatewayName, From: today, To: today, ByClient: true, ByUser: true, ByModel: true})
	for _, p := range slices.Concat(w.dataPlanes[:], w.restart.replaced) {
		response := httptest.NewRecorder()
		p.ServeUsage(response, httptest.NewRequest(http.MethodGet, adminapi.UsagePath+"?"+query.Encode(), http.NoBody))
		var usage adminapi.Usage
		if err := json.Unmarshal(response.Body.Bytes(), &usage); err != nil {
			panic(response.Body.String())
		}
		for _, row := range usage.Rows {
			all.add(ledgerKey{row.Client, row.User, row.Model}, row)
		}
	}
	return all
}

// work returns the tokens that the engines process for a complete response to the call. A prompt counts once, however
// many choices it has.
func (c *call) work() bill {
	input := 0
	for _, p := range readPrompts(gjson.ParseBytes(c.body()).Map(), c.tokens) {
		input += p.tokens()
	}
	return bill{int64(input / c.choices()), int64(c.allTokens())}
}

func (ck *checker) usageIsBilledExactly() {
	for r := range ck.requests {
		lines := ck.world.log.lines[r.number]
		if len(lines) != 1 {
			ck.violate(violation{kind: "a request is not in the access log once", detail: fmt.Sprintf("%v has %d lines", r, len(lines))}, r)
			continue
		}
		if problem := ck.billingError(r, &lines[0]); problem != "" {
			ck.violate(violation{kind: problem, detail: fmt.Sprintf("%v asks for %+v, and engines have generated %d tokens", r, r.work(), r.generated())}, r)
		}
	}
}

// generated returns how many tokens the engines have generated for the request. It excludes the one-token call with
// which the proxy frees a prefill server's blocks after the decode server has rejected the request.
func (r *request) generated() (tokens int64) {
	for _, j := range r.jobs {
		for _, s := range j.sequences {
			if isRelease := s.outputTokens == 1 && r.tokens > 1; !isRelease {
				tokens += int64(s.generated)
			}
		}
	}
	return tokens
}

// billingError describes what is wrong with a request's token counts in the access log, or returns "" if they are
// correct.
func (ck *checker) billingError(r *request, line *accesslog.Record) string {
	billed, work := bill{line.InputTokens, line.OutputTokens}, r.work()
	isWhole := !billOfPartialResponse.Applies(r.result.outcome != completed || len(r.result.flaws) > 0 || r.InBackground)
	// An engine can generate a few more tokens before it notices that its client has disconnected.
	isWhatEnginesDid := billed.input == work.input && billed.output <= r.generated() || billed == bill{} && r.generated() == 0
	// vLLM's usage for a prompt list includes the cached tokens of only one prompt, so the cached tokens of the other
	// prompts can only be estimated.
	usageLacksCache := billOfListCache.Applies(r.Prompts > 1 && ck.PricesCache)
	switch {
	case isWhole && (billed != work || line.Estimated && !usageLacksCache):
		return "an answer does not cost its usage"
	case !line.Estimated && !isWhatEnginesDid:
		return "an estimate is not marked"
	case r.result.outcome == refused && r.delivered == 0 && billed != bill{}:
		return "a refusal costs tokens although no engine has worked"
	case r.result.outcome == refused && billed.output > r.generated():
		return "an error costs output that no engine has generated"
	case ck.priceOf(line).DependsOnCache() && r.losesItsCache(line):
		return "a chat does not cost the cached tokens that its engine has reported"
	}
	return ""
}

// losesItsCache reports whether the access log lacks the cached token count that the engine reported. It checks each
// streaming chat with one choice that a model's engine has begun to serve, even if the client then canceled it.
func (r *request) losesItsCache(line *accesslog.Record) bool {
	hasBegun := line.InputTokens > 0 && line.OutputTokens > 0 && r.jobs != nil && !r.lastEngine().isProvider
	if r.api() != chatAPI || !r.Stream || r.sequences() > 1 || !hasBegun {
		return false
	}
	// With prefill and decode, the log has the prefill server's cached tokens.
	return line.Estimated || !billOfPairCache.Applies(r.deployment.PrefillDecode) && line.CachedTokens != int64(r.lastJob().sequences[0].cached)
}

// chargedAt returns when a request must count toward its budgets. That is normally when it ends for its client. But if
// the client disconnects after prefill, the request stays in flight until the decode server has fetched the prompt, and
// docs/billing.md lets requests in flight exceed a budget.
func (r *record) chargedAt(attempt *request) time.Duration {
	ended := attempt.closed
	for _, line := range r.world.log.lines[attempt.number] {
		if attempt.result.outcome == givenUp && line.Prefill != "" {
			ended = max(ended, attempt.sent+time.Duration(line.Duration*float64(time.Second)))
		}
	}
	return ended
}

// priceOf returns the price of the model or the provider that an access log line names.
func (s *setup) priceOf(line *accesslog.Record) spending.Price {
	return s.Prices[path.Base(spending.ModelOf(line.Cluster))]
}

// rowOf returns what a request should add to the usage totals. The values come from its access log line, unless the
// fetch of a background response has corrected them.
func (ck *checker) rowOf(r *request, line accesslog.Record) (row spending.Row) {
	if r.InBackground && r.result.outcome == completed {
		line.InputTokens, line.OutputTokens, line.Estimated = r.work().input, r.work().output, false
	}
	row.Input, row.Cached, row.Output = line.InputTokens, line.CachedTokens, line.OutputTokens
	row.Requests = min(1, row.Tokens())
	row.Cost = ck.priceOf(&line).Cost(row.Input, row.Cached, 0, row.Output)
	if line.Estimated {
		row.Estimated = row.Totals
	}
	return row
}

func (ck *checker) ledgerHasEachRequestOnce() {
	logged := ledger{}
	for r := range ck.requests {
		for _, line := range ck.world.log.lines[r.number] {
			logged.add(ledgerKey{r.Name, r.sender().user, spending.ModelOf(line.Cluster)}, ck.rowOf(r, line))
		}
	}
	either := maps.Clone(logged)
	maps.Copy(either, ck.ledger)
	for key := range either {
		if got, want := ck.ledger[key], logged[key]; got != want {
			detail := fmt.Sprintf("the user %q of %s has used %+v of %s, but its requests have cost %+v", key.user, key.client, got, key.model, want)
			ck.violate(violation{kind: "the usage differs from the access log", detail: detail}, nil)
		}
	}
}
