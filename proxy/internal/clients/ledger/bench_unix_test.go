//go:build unix

package ledger

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// BenchmarkMonth reads a month in which each client has used each of 50 models on each day. It also reports the CPU time of
// the store, and the memory that it would need for a year.
func BenchmarkMonth(b *testing.B) {
	const models, days = 50, 31
	for _, clients := range []int{1000, 10_000} {
		b.Run(fmt.Sprint(clients, " clients"), func(b *testing.B) {
			server := redis.Start(b)
			number := func(name string) float64 {
				_, rest, _ := strings.Cut(server.Do(b, "INFO"), "\n"+name+":")
				n, _ := strconv.ParseFloat(strings.Fields(rest)[0], 64)
				return n
			}
			storeCPU := func() float64 { return number("used_cpu_sys") + number("used_cpu_user") }
			empty, l := number("used_memory"), open(b, server.URL, "")
			ofADay := spending.Totals{Requests: 250, Input: 500_000, Cached: 300_000, Output: 80_000, Cost: spending.Money{Units: 1, Picos: 110_000_000_000}}
			for client := range clients {
				for model := range models {
					l.record(billOfOne(noon, Client{FoundBy: policy, Name: fmt.Sprint("team-", client)}, fmt.Sprint("models/model-", model)), charged, ofADay)
				}
				if client%100 == 99 {
					l.mustSync(b, noon)
				}
			}
			l.Close()
			for day := range days {
				if to := usagePage(gateway, noon.AddDate(0, 0, 1-day)); day != 1 {
					server.Do(b, "COPY", usagePage(gateway, noon).key(), to.key())
				}
			}
			size, before := number("used_memory")-empty, storeCPU()
			ownBefore := gangwaytesting.CPUTime()
			for b.Loop() {
				report, err := l.Read(b.Context(), spending.Query{Gateway: gateway, From: "2100-12-01", To: "2100-12-31", ByClient: true, ByModel: true})
				if err != nil || len(report.Rows) != clients*models || report.Rows[0].Requests != days*ofADay.Requests {
					b.Fatalf("got %d rows, %v", len(report.Rows), err)
				}
			}
			gangwaytesting.ReportCPU(b, ownBefore)
			b.ReportMetric((storeCPU()-before)*1000/float64(b.N), "store-cpu-ms/op")
			b.ReportMetric(size/days*365/1e6, "MB/year")
		})
	}
}

// BenchmarkMonthOfUsers reads a month in which each user of a client has used each of 5 models on each day.
func BenchmarkMonthOfUsers(b *testing.B) {
	const models, days = 5, 31
	for _, users := range []int{spending.MaxUsers / 10, spending.MaxUsers} {
		b.Run(fmt.Sprint(users, " users"), func(b *testing.B) {
			server := redis.Start(b)
			l := open(b, server.URL, "")
			for user := range users {
				for model := range models {
					l.bill(noon, member(fmt.Sprintf("user-%d@example.com", user)), fmt.Sprint("models/model-", model))
				}
				if user%100 == 99 {
					l.mustSync(b, noon)
				}
			}
			l.Close()
			q := spending.Query{Gateway: gateway, From: "2100-12-01", To: "2100-12-31", ByClient: true, ByUser: true}
			pagesOf := newSums(q, nil).pagesOf
			for day := range days {
				for i, to := range pagesOf(noon.AddDate(0, 0, 1-day)) {
					if from := pagesOf(noon)[i]; from != to {
						server.Do(b, "COPY", from.key(), to.key())
					}
				}
			}
			before := gangwaytesting.CPUTime()
			for b.Loop() {
				report, err := l.Read(b.Context(), q)
				if err != nil || len(report.Rows) != users || report.Rows[0].Requests != days*models {
					b.Fatalf("got %d rows, %v", len(report.Rows), err)
				}
			}
			gangwaytesting.ReportCPU(b, before)
		})
	}
}
