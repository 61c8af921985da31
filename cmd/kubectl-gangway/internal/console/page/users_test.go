package page

import (
	"fmt"
	"html"
	"net/url"
	"regexp"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

func TestTheUsersOfAClient(t *testing.T) {
	s := &scene{frame: Frame{Kubectl: kubectl, Now: time.Date(2026, 2, 10, 0, 0, 0, 0, time.UTC)}}
	const team = "https://login.example.com#r&d"
	g := adminclient.GatewayUsage{Gateway: "ai/llm"}
	add := func(policy, client, user string, cost int64) {
		used := spending.Totals{Requests: 1, Input: 10, Cost: spending.Money{Units: cost}}
		g.Rows = append(g.Rows, spending.Row{Policy: policy, Client: client, User: user, Totals: used})
		limit := spending.Limit{Per: spending.Month, Cost: spending.Money{Units: 20}}
		g.Budgets = append(g.Budgets, spending.Budget{Policy: policy, FoundBy: policy, Client: client, User: user, Limit: limit, Spent: used})
	}
	for i := range spending.MaxUsers - 3 {
		add("ai/keys", team, fmt.Sprint("user-", i), 1)
	}
	for user, cost := range map[string]int64{"": 30, "<b>eve": 20, "(none)": 10, "a\nb": 5} {
		add("ai/keys", team, user, cost)
	}
	add("ai/keys", "support", "user-9996", 7)
	add("lab/keys", team, "user-9996", 7)
	gateways := []adminclient.GatewayUsage{g}
	usage := Usage{Month: spending.Month.Start(s.frame.Now), Sums: Sums{ByDay: gateways, ByClient: gateways}}
	link, err := url.Parse(html.UnescapeString(regexp.MustCompile(UsersPath + `[^"]*`).FindString(s.html(t, usage.View(s.frame)))))
	if err != nil {
		t.Fatal(err)
	}

	v := Users{Usage: usage, Client: ClientOf(link.Query())}
	s.wantText(t, v.View(s.frame), "Cost 10,062.00 .* Requests 10,001 ", "Budgets &lt;b&gt;eve spent 20.00 of 20 this month .* and 9,992 more with lower utilization",
		`Cost \(none\) .* 30.00 &lt;b&gt;eve .* &#34;\(none\)&#34; .* &#34;a\\nb&#34; .* and 9,951 more with lower usage`)
	v.Filter = "USER-9996"
	s.wantText(t, v.View(s.frame), "Requests 10,001 .* Budgets user-9996 5% 1.00 of 20 this month Users .* Cost user-9996 1 10 0% 0 1.00 [A-Z]")
	s.frame.Now = s.frame.Now.AddDate(0, 1, 0)
	s.wantText(t, v.View(s.frame), "per request Users ") // An earlier month has no budgets.
	v.Filter = "nobody"
	s.wantText(t, v.View(s.frame), "No user matches")
}
