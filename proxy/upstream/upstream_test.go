package upstream

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// serve starts a server that answers with a status, its name and the body of the request, and returns its address.
func serve(t *testing.T, name string, status int) string {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		text, _ := io.ReadAll(r.Body)
		w.WriteHeader(status)
		fmt.Fprint(w, name, string(text))
	}))
	t.Cleanup(s.Close)
	return s.Listener.Addr().String()
}

// tableOf has the model "llm", which takes one request at a time.
func tableOf(addresses ...string) *routing.Table {
	endpoints := &routing.Endpoints{}
	for _, address := range addresses {
		endpoints.Servers = append(endpoints.Servers, routing.Server{Address: address})
	}
	model := &routing.Cluster{Name: "llm", Service: "llm", Model: true, Balancing: balancing.Settings{MaxInflight: 1}}
	return &routing.Table{Clusters: map[string]*routing.Cluster{"llm": model}, Endpoints: map[string]*routing.Endpoints{"llm": endpoints}}
}

func post(t *testing.T, transport http.RoundTripper, path, text string) string {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm.example.com"+path, strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	response, err := transport.RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(answer)
}

func TestTheOperationDecidesWhetherARequestIsRepeated(t *testing.T) {
	loading, ready := serve(t, "loading", http.StatusServiceUnavailable), serve(t, "ready", http.StatusOK)
	for path, want := range map[string]struct {
		answer, last string
		count        int
	}{
		"/v1/completions": {"ready", ready, 2},
		"/v1/files":       {"loading", loading, 1},
	} {
		a := Clusters(tableOf(loading, ready), nil, NewMetrics(nil))["llm"].Attempts()
		a.Preferred = []string{loading, ready}
		answer := post(t, a, path, "")
		if count, last := a.Made(); answer != want.answer || count != want.count || last != want.last {
			t.Errorf("%s: got %q from %s after %d attempts, want %+v", path, answer, last, count, want)
		}
	}
}

func TestAttemptsMoveToALaterVersion(t *testing.T) {
	table, metrics := tableOf(serve(t, "old", http.StatusOK)), NewMetrics(nil)
	before := Clusters(table, nil, metrics)
	if Clusters(table, before, metrics)["llm"] != before["llm"] {
		t.Error("an unchanged Cluster was replaced")
	}
	if got := post(t, before["llm"], "/v1/completions", " prompt"); got != "old prompt" {
		t.Errorf("got %q", got)
	}
	a := before["llm"].Attempts()
	a.MoveTo(Clusters(tableOf(serve(t, "new", http.StatusOK)), before, metrics)["llm"])
	if got := post(t, a, "/v1/completions", " prompt"); got != "new prompt" {
		t.Errorf("got %q after the move", got)
	}
}

func TestAConnectionCountsUntilItIsClosed(t *testing.T) {
	c := Clusters(tableOf(serve(t, "ready", http.StatusOK)), nil, nil)["llm"]
	conn, err := c.Connect(t.Context(), 1)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Connect(t.Context(), 1); !errors.Is(err, ErrOverloaded) {
		t.Errorf("a second connection got %v, want %v", err, ErrOverloaded)
	}
	if err := conn.Close(); err != nil {
		t.Fatal(err)
	}
	if got := post(t, c, "/v1/completions", ""); got != "ready" {
		t.Errorf("got %q", got)
	}
}
