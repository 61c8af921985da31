package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// fleet is a Gateway with a model of four servers. Its proxy Pods listen on the same port, each at its own loopback address.
type fleet struct {
	t       *testing.T
	control *controlPlane
	port    uint16
	started int
	// conversations holds the text of each conversation so far, and servers holds the server that handled its last turn.
	conversations, servers [32]string
}

func newFleet(t *testing.T) *fleet {
	f, listener := &fleet{t: t, control: newControlPlane(t)}, gangwaytesting.FreeAddress(t)
	f.port = netip.MustParseAddrPort(listener).Port()
	var engines [4]*httptest.Server
	var endpoints []ir.Endpoint
	for i := range engines {
		engines[i] = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			w.Header().Set("Engine", fmt.Sprint(i))
		}))
		t.Cleanup(engines[i].Close)
		address := netip.MustParseAddrPort(engines[i].Listener.Addr().String())
		endpoints = append(endpoints, ir.Endpoint{Address: address.Addr().String(), Port: int32(address.Port())})
	}
	f.control.change = func(s *ir.Snapshot) { s.Endpoints[0].Addresses = endpoints }
	f.control.publish(t, listener, engines[0].Listener.Addr())
	for i := range f.conversations {
		f.conversations[i] = strings.Repeat(fmt.Sprintf("topic %d ", i), 2000+40*i)
	}
	return f
}

// startPod returns when the Pod is Ready.
func (f *fleet) startPod(program string) *contender {
	f.started++
	ip := fmt.Sprint("127.0.0.", f.started)
	c := &contender{name: fmt.Sprint("pod-", f.started), address: fmt.Sprint(ip, ":", f.port), admin: gangwaytesting.FreeAddress(f.t)}
	c.start(f.t, f.t.TempDir(), program,
		"--control-plane="+f.control.address, "--node=ai/llm/"+c.name, "--address="+ip, "--admin-bind-address="+c.admin, "--access-log=off")
	gangwaytesting.Eventually(f.t, c.name+" is Ready", returns("http://"+c.admin+"/readyz", http.StatusOK, "ok"))
	return c
}

// takeTurns continues each conversation through a Pod, and returns how many have changed their server. The order differs between
// Pods, so that a Pod without the index cannot repeat the earlier choices.
func (f *fleet) takeTurns(c *contender) (moved int) {
	for n := range f.conversations {
		i := n * (2*f.started + 1) % len(f.conversations)
		f.conversations[i] += strings.Repeat(" and more", 100)
		body := fmt.Sprintf(`{"model":"llm","messages":[{"role":"user","content":%q}]}`, f.conversations[i])
		r, err := http.NewRequestWithContext(f.t.Context(), http.MethodPost, "http://"+c.address+"/v1/chat/completions", strings.NewReader(body))
		if err != nil {
			f.t.Fatal(err)
		}
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			f.t.Fatal(err)
		}
		_ = response.Body.Close()
		server := response.Header.Get("Engine")
		if server == "" {
			f.t.Fatalf("%s responds with %s", c.name, response.Status)
		}
		if server != f.servers[i] {
			moved++
		}
		f.servers[i] = server
	}
	return moved
}

func (f *fleet) expectNoMoves(c *contender) {
	f.t.Helper()
	if moved := f.takeTurns(c); moved > 0 {
		f.t.Errorf("%s has moved %d of %d conversations", c.name, moved, len(f.conversations))
	}
}

func (c *contender) hasMetric(line string) func(context.Context) error {
	return returns("http://"+c.admin+"/metrics", http.StatusOK, "\n"+line+"\n")
}

// expectHandoff does not wait, because the result must be there when the Pod is Ready.
func (c *contender) expectHandoff(t *testing.T, result string) {
	t.Helper()
	if err := c.hasMetric(fmt.Sprintf("gangway_proxy_prefix_cache_handoffs_total{result=%q} 1", result))(t.Context()); err != nil {
		t.Errorf("%s does not report the result %s: %v", c.name, result, err)
	}
}

func TestConversationsKeepTheirServerWhenProxyPodsAreReplaced(t *testing.T) {
	f, program := newFleet(t), thisProgram(t)
	old := f.startPod(program)
	old.expectHandoff(t, "no_peers")
	f.takeTurns(old)
	// The first new Pod gets no requests, so the second can only learn what the first has copied.
	for range 2 {
		next := f.startPod(program)
		next.expectHandoff(t, "complete")
		old.stop()
		old = next
	}
	f.expectNoMoves(old)
}

func TestAHandoffWorksFromAndToTheLastRelease(t *testing.T) {
	programs, f := buildForUpgradeTest(t), newFleet(t)
	old := f.startPod(programs[0])
	f.takeTurns(old)
	for _, program := range []string{programs[1], programs[0]} {
		next := f.startPod(program)
		next.expectHandoff(t, "complete")
		old.stop()
		old = next
	}
	f.expectNoMoves(old)
}

// thisProgram returns the test binary, which then runs as gangway-proxy. That saves the time of a build.
func thisProgram(t *testing.T) string {
	for _, variable := range gangwaytesting.ProgramEnv()[len(os.Environ()):] {
		name, value, _ := strings.Cut(variable, "=")
		t.Setenv(name, value)
	}
	return os.Args[0]
}
