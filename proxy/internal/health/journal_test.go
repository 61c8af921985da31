package health

import (
	"context"
	"net/http"
	"regexp"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/prometheus/client_golang/prometheus/testutil"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestEachEjectionAndReturnHasOneLine(t *testing.T) {
	const ejection, back = `"A server is ejected" "backend"="llm" "server"="0" `, `"A server returns" "backend"="llm" "server"="0" `
	withModel(t, 2, func(m *model) {
		lines, config := make(chan string, 10), m.config
		config.Name, config.Journal = "llm", NewJournal(nil)
		config.Journal.Log = funcr.New(func(_, line string) { lines <- line }, funcr.Options{})
		m.Configure(config)
		server := m.members[0].Server
		expect := func(reason Reason, line string) {
			t.Helper()
			synctest.Wait()
			if len(lines) != 1 || !regexp.MustCompile(line).MatchString(<-lines) {
				m.t.Fatalf("the log lacks the line %s, or has others too", line)
			}
			m.mu.Lock()
			defer m.mu.Unlock()
			if server.Reason() != reason {
				t.Errorf("the reason is %q, want %q", server.Reason(), reason)
			}
			if reason != "" && testutil.ToFloat64(config.Journal.reasons.WithLabelValues(string(reason))) != 1 {
				t.Errorf("the metric does not count one ejection for %s", reason)
			}
		}

		for _, c := range []*Call{ask(m, "0"), ask(m, "0")} {
			c.Broke(context.Background(), errRefusedConnection)
		}
		expect("unavailable", ejection+`"reason"="unavailable" "probeAfter"="1s"`)
		time.Sleep(time.Second)
		ask(m, "0").Responded(&http.Response{StatusCode: http.StatusOK})
		expect("", back+`"reason"="unavailable" "because"="it has answered a request"`)

		patient := ask(m, "0")
		giveUp(ask(m, "0"), time.Second)
		expect("silent", ejection+`"reason"="silent"`)
		patient.Worked()
		expect("", back+`"reason"="silent" "because"="its engine works"`)

		checks := Checks{Servers: []*Server{server}, Settings: balancing.HealthCheck{
			Path: "/health", Interval: time.Second, Timeout: time.Second, HealthyThreshold: 1, UnhealthyThreshold: 1,
		}}
		m.StartChecks(checks)
		defer m.StopChecks(checks, Checks{})
		time.Sleep(time.Minute)
		expect("path_check", ejection+`"reason"="path_check"`)
		m.lineOf(server).set(func(l *line) { l.answer = func(*http.Request) (int, string) { return http.StatusOK, "" } })
		time.Sleep(time.Minute)
		expect("", back+`"reason"="path_check"`)
	})
}
