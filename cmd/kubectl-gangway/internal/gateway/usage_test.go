package gateway

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// newYearsEve is still December in UTC.
var newYearsEve = time.Date(2027, time.January, 1, 0, 30, 0, 0, time.FixedZone("CET", 3600))

// invalidQuery is an answer with status 400.
type invalidQuery adminapi.Error

// usageCommand returns a function that runs the command against an admin API with some Gateways.
func usageCommand(t testing.TB, gateways []string, answer func(spending.Query) any) func(out io.Writer, line string) int {
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		var summary adminapi.Page[adminapi.Gateway]
		for _, name := range gateways {
			summary.Items = append(summary.Items, adminapi.Gateway{Name: name})
		}
		var response any = summary
		if q, err := adminapi.ParseUsageQuery(r.URL.Query()); err == nil && r.URL.Path == adminapi.UsagePath {
			response = answer(q)
		}
		if _, isInvalid := response.(invalidQuery); isInvalid {
			w.WriteHeader(http.StatusBadRequest)
		}
		if _, fails := response.(adminapi.Error); fails {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		_ = json.NewEncoder(w).Encode(response)
	}))
	t.Cleanup(api.Close)
	file := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(file, []byte(token), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("KUBECONFIG", os.DevNull)
	return func(out io.Writer, line string) int {
		o := cli.NewOptions(genericiooptions.IOStreams{Out: out, ErrOut: out})
		o.Clock = clocktesting.NewFakePassiveClock(newYearsEve)
		root := &cobra.Command{SilenceErrors: true, SilenceUsage: true}
		o.AddFlags(root)
		root.AddCommand(NewUsage(o))
		args := append(strings.Fields(line), "--server="+api.URL, "--admin-url="+api.URL, "--admin-token-file="+file, "--gangway-namespace=gangway")
		return cli.Execute(t.Context(), root, args, out)
	}
}

// answerFor sums up rows as a data plane does.
func answerFor(q spending.Query, all ...spending.Row) (usage adminapi.Usage) {
	keep := func(isAsked bool, name string) string { return map[bool]string{true: name}[isAsked] }
	for _, r := range all {
		if q.From <= r.Day && r.Day <= q.To {
			r.Day, r.Policy, r.Client, r.Model = keep(q.ByDay, r.Day), keep(q.ByClient, r.Policy), keep(q.ByClient, r.Client), keep(q.ByModel, r.Model)
			r.User = keep(q.ByUser, r.User)
			usage.Rows = append(usage.Rows, r)
		}
	}
	usage.Report = spending.Merge(usage.Report)
	usage.Stored = true
	return usage
}

func TestUsageOutput(t *testing.T) {
	row := func(day, client, model, cost string) spending.Row {
		amount, err := spending.ParseMoney(cost)
		if err != nil {
			t.Fatal(err)
		}
		return spending.Row{Day: day, Policy: "ai/keys", Client: client, Model: model, Requests: 1, Input: 100, Cached: 40, Output: 20, Cost: amount}
	}
	stopped := row("2026-12-31", "alice", "ai/small", "0.1")
	stopped.Estimated, stopped.CacheWrite = stopped.Totals, 30
	run := usageCommand(t, []string{"ai/llm", "lab/no-store", "lab/down", "odd/names"}, func(q spending.Query) any {
		switch q.Gateway {
		case "ai/llm":
			usage := answerFor(q, row("2026-11-30", "alice", "ai/coder", "1"), row("2026-12-01", "alice", "ai/coder", "144.905"),
				stopped, row("2026-12-31", "batch", "ai/coder", "9007199254.000000000001"))
			if q.Budgets {
				usage.Budgets = []spending.Budget{
					{Policy: "ai/keys", FoundBy: "ai/keys", Client: "alice", Per: spending.Month, Cost: spending.Money{Units: 500}, Spent: spending.Totals{Cost: spending.Money{Units: 145}}},
					{Policy: "ai/coder", FoundBy: "ai/keys", Client: "batch", Per: spending.Day, Tokens: 100, Spent: spending.Totals{Input: 120}},
					{Policy: "ai/keys", FoundBy: "ai/keys", Client: "batch", Per: spending.Day, Tokens: 60, OnLimit: "warn", Spent: spending.Totals{Input: 120}},
				}
			}
			return usage
		case "lab/no-store":
			usage := answerFor(q, row("2026-12-31", "", "lab/small", "0.000036"))
			usage.Stored, usage.Since, usage.Problems = false, newYearsEve.Add(-time.Hour), []string{"the counts of data plane b are missing"}
			return usage
		case "odd/names":
			var rows []spending.Row
			for _, name := range []string{"=1+1", "+1", "-x", "@a", " =b", "a;=c", "007", "1e5", "a,\"b\"", "a\n=d", "\x1b[2J", "\u202egnp", "team-1", "Zoë"} {
				rows = append(rows, row("2026-12-01", name, "ai/coder", "0"))
			}
			return answerFor(q, rows...)
		}
		return adminapi.Error{Error: "the store cannot be read"}
	})
	var out bytes.Buffer
	for _, line := range []string{
		"-n ai", "-n ai -o csv", "-n ai --month=2026-11", "-n ai --month=2026-10", "-n ai --by=model", "--gateway=llm --by=day",
		"-n ai --by=day,client,model -o csv", "--gateway=ai/llm --day=2026-12-01 --by=model -o json", "--gateway=no-store", "--gateway=down", "--by=model",
		"-n odd", "-n odd -o csv",
		"--month=2026-13", "--day=2026-02-30", "--month=2026-12 --day=2026-12-01", "--by=team", "--gateway=lm", "-n none",
	} {
		fmt.Fprintln(&out, "$ usage", line)
		fmt.Fprintf(&out, "exit code %d\n\n", run(&out, "usage "+line))
	}
	gangwaytesting.Golden(t, "testdata/usage.txt", out.Bytes())
}

func TestUsageByUser(t *testing.T) {
	used := spending.Totals{Requests: 1, Input: 100, Output: 20, Cost: spending.Money{Units: 5}}
	rowsOf := func(client string, users ...string) (rows []spending.Row) {
		for _, user := range users {
			rows = append(rows, spending.Row{Day: "2026-12-01", Policy: "ai/keys", Client: client, User: user, Model: "ai/chat", Totals: used})
		}
		return rows
	}
	budget := func(client, user string, cost int64) spending.Budget {
		return spending.Budget{Policy: "ai/keys", FoundBy: "ai/keys", Client: client, User: user, Per: spending.Month, Cost: spending.Money{Units: cost}, Spent: used}
	}
	run := usageCommand(t, []string{"ai/llm", "odd/names", "teams/llm", "refusing/llm"}, func(q spending.Query) any {
		switch q.Gateway {
		case "ai/llm":
			usage := answerFor(q, append(rowsOf("research", "", "alice", "bob"), rowsOf("support", "alice")...)...)
			usage.Budgets = []spending.Budget{budget("research", "", 500), budget("research", "alice", 5), budget("support", "alice", 20)}
			return usage
		case "odd/names":
			return answerFor(q, rowsOf("page", "", "(none)", "(total)", spending.OtherUsers, "=1+1", "'=1+1", "a\n=b", `"a\n=b"`, "\x1b[2J", "bob", "bob ", "bob   7", "007",
				"https://issuer#bob ", "Zoë O'Neil")...)
		case "teams/llm":
			return answerFor(q, rowsOf("research", "")...)
		}
		return invalidQuery{Error: `usage cannot be grouped by "user"`}
	})
	var out bytes.Buffer
	for _, line := range []string{
		"-n ai --by=client,user", "-n ai --by=user -o csv", "-n ai --by=day,user,model", "-n ai --by=user -o json",
		"-n odd --by=user", "-n odd --by=user -o csv", "-n teams --by=user", "-n refusing --by=user",
	} {
		fmt.Fprintln(&out, "$ usage", line)
		fmt.Fprintf(&out, "exit code %d\n\n", run(&out, "usage "+line))
	}
	gangwaytesting.Golden(t, "testdata/usage-by-user.txt", out.Bytes())
}

func TestNamesThatASpreadsheetWouldTakeForADateOrATruthValue(t *testing.T) {
	for _, want := range []string{"'true", "'False", "'may-1", "'dec2", "'2-March-26", "may", "marketing-1", "trueup", "dec2a"} {
		if got := asText(strings.TrimPrefix(want, "'")); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
