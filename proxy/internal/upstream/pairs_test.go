package upstream

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// paired returns a Cluster whose servers have names such as "pa1" for addresses: p or d for the role, the group, the revision, and
// anything. One that ends with "-" is draining.
func paired(protocol string, last *Cluster, names ...string) *Cluster {
	roles := &balancing.PrefillDecode{Protocol: protocol}
	for _, name := range names {
		role := map[byte]string{'p': balancing.Prefill, 'd': balancing.Decode}[name[0]]
		roles.Servers = append(roles.Servers, balancing.Server{Address: name, Role: role, Group: name[1:2], Revision: name[2:3], Draining: strings.HasSuffix(name, "-")})
	}
	return cluster(routing.Cluster{Model: true, Balancing: balancing.Settings{PrefillDecode: roles}}, last)
}

var pairSeries = prefilldecode.NewMetrics(promauto.With(nil)).Series("llm", "llm")

// chatFor returns the Delivery of a chat.
func chatFor(t testing.TB, c *Cluster, text []byte) *Delivery {
	t.Helper()
	p, err := payload.Scan(text, "")
	if err != nil {
		t.Fatal(err)
	}
	call, a := &responsewatch.Call{Operation: inference.Of(http.MethodPost, "/v1/chat/completions")}, &Delivery{cluster: c}
	r := (&http.Request{Body: body.New(http.NoBody, 0, &body.Budget{})}).WithContext(t.Context())
	a.request.Pair, err = (prefilldecode.Model{Settings: c.settings.Balancing.PrefillDecode, Series: pairSeries}).Begin(call, r, p)
	if err != nil {
		t.Fatal(err)
	}
	a.request.Prompt = prefix.Of(&call.Operation, nil, p)
	return a
}

// picks counts the pairs of 24 requests that stay open.
func picks(t *testing.T, c *Cluster, session string) map[string]int {
	t.Helper()
	counts := map[string]int{}
	for range 24 {
		a := chatFor(t, c, []byte("{}"))
		a.request.Session = affinity.Hash(session)
		switch l, err := a.sender().pick(0); {
		case err != nil:
			counts["none"]++
		case l.prefill == nil:
			counts[l.Address]++
		default:
			counts[l.prefill.Address+"+"+l.Address]++
			l.prefill.release()
		}
	}
	return counts
}

func TestWhichServersAreAPair(t *testing.T) {
	for name, c := range map[string]struct{ servers, session, vLLM, sgLang string }{
		"one group each":                  {servers: "pa1 da1 pb1 db1", vLLM: "pa1+da1 pb1+db1"},
		"one revision":                    {servers: "pa1 pa2 da1 da2 da3", vLLM: "pa1+da1 pa2+da2"},
		"two if a group has no such pair": {servers: "pa2 da1 pb1 db1", vLLM: "pa2+da1 pb1+db1"},
		"or only one that drains":         {servers: "pa1- pa2 da1", vLLM: "pa2+da1"},
		"groups that lack a role":         {servers: "pa1 db1 pc1 dc1", vLLM: "pc1+dc1"},
		"no group with both":              {servers: "pa1 db1", vLLM: "db1", sgLang: "none"},
		"no decode":                       {servers: "pa1", vLLM: "none"},
		"prefill drains":                  {servers: "pa1- da1", vLLM: "da1", sgLang: "pa1-+da1"},
		"decode drains":                   {servers: "pa1 da1- pb1 db1", vLLM: "pb1+db1"},
		"the only pair drains":            {servers: "pa1 da1- db1", vLLM: "db1", sgLang: "pa1+da1-"},
		"a session":                       {servers: "pa1 da1 da1x pb1 db1", session: "da1x", vLLM: "pa1+da1x"},
		"a session without prefill":       {servers: "da1 pb1 db1", session: "da1", vLLM: "da1", sgLang: "pb1+db1"},
	} {
		if c.sgLang == "" {
			c.sgLang = c.vLLM
		}
		for protocol, want := range map[string]string{balancing.VLLM: c.vLLM, balancing.SGLang: c.sgLang} {
			counts := picks(t, paired(protocol, nil, strings.Fields(c.servers)...), c.session)
			if got := strings.Join(slices.Sorted(maps.Keys(counts)), " "); got != want {
				t.Errorf("%s, %s: got %s, want %s", name, protocol, got, want)
			}
		}
	}
}

func TestDecodeServersOfUnequalGroupsGetEqualLoad(t *testing.T) {
	counts := picks(t, paired(balancing.VLLM, nil, "pa1", "da1", "pb1", "db1x", "db1y", "db1z"), "")
	if want := map[string]int{"pa1+da1": 6, "pb1+db1x": 6, "pb1+db1y": 6, "pb1+db1z": 6}; !maps.Equal(counts, want) {
		t.Errorf("got %v, want %v", counts, want)
	}
}

func TestOnlyVLLMCanSpareItsLastPrefillServer(t *testing.T) { synctest.Test(t, testLastPrefillServer) }

func testLastPrefillServer(t *testing.T) {
	for protocol, want := range map[string]string{balancing.VLLM: "da1", balancing.SGLang: "pa1+da1"} {
		c := paired(protocol, nil, "pa1", "da1")
		for range balancing.DefaultOutliers.Failures {
			l, _ := chatFor(t, c, []byte("{}")).sender().pick(0)
			if l.prefill == nil {
				t.Fatal("one client that gives up has ejected the server")
			}
			awaitFirstToken(l.prefill)
			l.prefill.Stalled()
		}
		// The next version of the Cluster knows it too.
		if counts := picks(t, paired(protocol, c, "pa1", "da1", "pb1"), ""); counts[want] != 24 {
			t.Errorf("%s: got %v, want %s", protocol, counts, want)
		}
	}
}
