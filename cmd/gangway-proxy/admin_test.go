package main

import (
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func TestBacklogsSayWhereTheNextRequestGoes(t *testing.T) {
	arrivals := make(chan string, 2)
	var servers []ir.Endpoint
	var address *net.TCPAddr
	for range 2 {
		engine := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost {
				_, _ = io.Copy(io.Discard, r.Body)
				arrivals <- r.Context().Value(http.LocalAddrContextKey).(net.Addr).String()
				<-t.Context().Done()
			}
		}))
		t.Cleanup(engine.Close)
		address = engine.Listener.Addr().(*net.TCPAddr)
		servers = append(servers, ir.Endpoint{Address: address.IP.String(), Port: int32(address.Port)})
	}
	c, listener := newControlPlane(t), gangwaytesting.FreeAddress(t)
	c.change = func(s *ir.Snapshot) { s.Endpoints[0].Addresses = servers }
	p := start(t, c.address)
	backlogs := "http://" + p.admin + adminapi.BacklogsPath + "?backend=llm"
	gangwaytesting.Eventually(t, "the backend is unknown", returns(backlogs, http.StatusNotFound, `there is no backend "llm"`))
	c.publish(t, listener, address)
	gangwaytesting.Eventually(t, "the data plane forwards", returns("http://"+listener, http.StatusOK, ""))
	send := func(prompt string) (server string) {
		go func() {
			body := strings.NewReader(`{"stream":true,"prompt":"` + prompt + `"}`)
			if response, err := http.Post("http://"+listener+"/v1/completions", "application/json", body); err == nil {
				_ = response.Body.Close()
			}
			arrivals <- "no server"
		}()
		return <-arrivals
	}

	const size = 50_000
	busy := send(strings.Repeat("a", size))
	answer, err := gangwaytesting.Get(t.Context(), backlogs)
	var got []adminapi.Backlog
	if err != nil || json.Unmarshal([]byte(answer), &got) != nil || len(got) != 2 {
		t.Fatalf("want two servers in %s: %v", answer, err)
	}
	if got[0].Server != busy {
		slices.Reverse(got)
	}
	if b := got[0]; b.Server != busy || b.Sequences != 1 || b.PromptBytes == 0 || b.LeastBusy {
		t.Errorf("%s has the long prompt, but the backlog is %+v", busy, b)
	}
	if err := gangwaytesting.Equal(adminapi.Backlog{Server: send("Hello"), LeastBusy: true}, got[1]); err != nil {
		t.Error(err)
	}
}
