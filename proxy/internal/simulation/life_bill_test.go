package simulation

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// These checks cover the requests whose usage has passed the Gateway, and those that no engine has seen. All others cost an
// estimate, which nothing marks as such.

// bill is a number of tokens.
type bill struct{ input, output int64 }

// ledger has the bill of each client, as kubectl gangway usage shows it.
type ledger map[string]bill

func (l ledger) add(client string, input, output int64) {
	l[client] = bill{l[client].input + input, l[client].output + output}
}

func (w *world) readLedger() ledger {
	today, all := time.Now().UTC().Format(time.DateOnly), ledger{}
	query := adminapi.UsageValues(spending.Query{Gateway: gatewayName, From: today, To: today, ByClient: true})
	for _, p := range w.dataPlanes {
		response := httptest.NewRecorder()
		p.ServeUsage(response, httptest.NewRequest(http.MethodGet, adminapi.UsagePath+"?"+query.Encode(), http.NoBody))
		var usage adminapi.Usage
		if err := json.Unmarshal(response.Body.Bytes(), &usage); err != nil {
			panic(response.Body.String())
		}
		for _, row := range usage.Rows {
			all.add(row.Client, row.Input, row.Output)
		}
	}
	return all
}

// work returns what the engines do for the whole answer to a call. They read a prompt once for all its choices.
func (c *call) work() bill {
	input := 0
	for _, p := range readPrompts(gjson.ParseBytes(c.body()).Map(), c.tokens) {
		input += p.tokens()
	}
	return bill{int64(input / c.choices()), int64(c.allTokens())}
}

func (j *judge) usageIsBilledExactly() {
	for r := range j.requests {
		lines := j.world.log.lines[r.number]
		if len(lines) != 1 {
			j.violate(violation{kind: "a request is not in the access log once", detail: fmt.Sprintf("%v has %d lines", r, len(lines))}, r)
			continue
		}
		billed := bill{lines[0].InputTokens, lines[0].OutputTokens}
		switch {
		case r.result.outcome == answered && len(r.result.flaws) == 0 && billed != r.work():
			detail := fmt.Sprintf("%v costs %+v instead of %+v", r, billed, r.work())
			j.violate(violation{kind: "an answer does not cost its usage", detail: detail}, r)
		case r.result.outcome == refused && r.delivered == 0 && billed != bill{}:
			detail := fmt.Sprintf("%v costs %+v", r, billed)
			j.violate(violation{kind: "a refusal costs tokens although no engine has worked", detail: detail}, r)
		}
	}
}

func (j *judge) ledgerHasEachRequestOnce() {
	logged := ledger{}
	for r := range j.requests {
		for _, line := range j.world.log.lines[r.number] {
			logged.add(r.Name, line.InputTokens, line.OutputTokens)
		}
	}
	for _, c := range j.Clients {
		if got, want := j.ledger[c.Name], logged[c.Name]; got != want {
			detail := fmt.Sprintf("%s has used %+v, but its requests have cost %+v", c.Name, got, want)
			j.violate(violation{kind: "the usage differs from the access log", detail: detail}, nil)
		}
	}
}
