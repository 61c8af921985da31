package discovery

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	statuspb "google.golang.org/genproto/googleapis/rpc/status"
)

var node = &corev3.Node{Id: "ai/llm/pod-0"}

// player is a data plane in either variant of the protocol.
type player interface {
	// subscribe requests resources by name, or all of a type.
	subscribe(typeURL string, names ...string)
	// receive returns a summary of the next response, or nothing. In the delta variant, it has +ADDED and -REMOVED.
	receive() string
	// answer acknowledges the last response of a type, or refuses it with a reason.
	answer(typeURL, refusal string)
	end() string
}

// variants runs a test with both variants, and with a clock that advances while all are waiting.
func variants(t *testing.T, test func(t *testing.T, f *fixture, connect func() player)) {
	t.Run("delta", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			f := newFixture(t)
			test(t, f, func() player { return &deltaPlayer{deltaClient: f.delta(9), nonces: map[string]string{}} })
		})
	})
	t.Run("state of the world", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			f := newFixture(t)
			test(t, f, func() player {
				return &fullPlayer{fullClient: f.full(9), nonces: map[string]string{}, names: map[string][]string{}}
			})
		})
	})
}

// accept acknowledges everything and returns the summaries.
func accept(p player) []string {
	var all []string
	for r := p.receive(); r != ""; r = p.receive() {
		all = append(all, r)
		p.answer(typeOf(r), "")
	}
	return all
}

// all subscribes to all types that the tests publish.
func all(p player) player {
	for _, typeURL := range []string{clusters, endpoints, listeners, routes} {
		p.subscribe(typeURL)
	}
	return p
}

// typeOf returns the type URL of a summary.
func typeOf(summary string) string {
	name, _, _ := strings.Cut(summary, " ")
	return map[string]string{"Cluster": clusters, "ClusterLoadAssignment": endpoints, "Listener": listeners, "RouteConfiguration": routes, "VirtualHost": resource.VirtualHostType, "Secret": resource.SecretType}[name]
}

func expect(t *testing.T, what string, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("%s:\ngot  %q\nwant %q", what, got, want)
	}
}

type deltaPlayer struct {
	deltaClient
	nonces map[string]string
}

func (p *deltaPlayer) subscribe(typeURL string, names ...string) {
	p.requests <- &discoveryv3.DeltaDiscoveryRequest{Node: node, TypeUrl: typeURL, ResourceNamesSubscribe: names}
	synctest.Wait()
}

func (p *deltaPlayer) receive() string {
	r := p.read()
	if r == nil {
		return ""
	}
	p.nonces[r.GetTypeUrl()] = r.GetNonce()
	summary := []string{shortType(r.GetTypeUrl())}
	for _, added := range r.GetResources() {
		summary = append(summary, "+"+added.GetName())
	}
	for _, removed := range r.GetRemovedResources() {
		summary = append(summary, "-"+removed)
	}
	return strings.Join(summary, " ")
}

func (p *deltaPlayer) answer(typeURL, refusal string) {
	r := &discoveryv3.DeltaDiscoveryRequest{TypeUrl: typeURL, ResponseNonce: p.nonces[typeURL]}
	if refusal != "" {
		r.ErrorDetail = &statuspb.Status{Message: refusal}
	}
	p.requests <- r
	synctest.Wait()
}

type fullPlayer struct {
	fullClient
	nonces map[string]string
	names  map[string][]string
}

func (p *fullPlayer) subscribe(typeURL string, names ...string) {
	p.names[typeURL] = names
	p.requests <- &discoveryv3.DiscoveryRequest{Node: node, TypeUrl: typeURL, ResourceNames: names, ResponseNonce: p.nonces[typeURL]}
	synctest.Wait()
}

func (p *fullPlayer) receive() string {
	r := p.read()
	if r == nil {
		return ""
	}
	p.nonces[r.GetTypeUrl()] = r.GetNonce()
	summary := []string{shortType(r.GetTypeUrl())}
	for _, body := range r.GetResources() {
		m, err := body.UnmarshalNew()
		if err != nil {
			p.t.Fatal(err)
		}
		switch m := m.(type) {
		case interface{ GetName() string }:
			summary = append(summary, m.GetName())
		case interface{ GetClusterName() string }:
			summary = append(summary, m.GetClusterName())
		}
	}
	return strings.Join(summary, " ")
}

func (p *fullPlayer) answer(typeURL, refusal string) {
	r := &discoveryv3.DiscoveryRequest{TypeUrl: typeURL, ResourceNames: p.names[typeURL], ResponseNonce: p.nonces[typeURL]}
	if refusal != "" {
		r.ErrorDetail = &statuspb.Status{Message: refusal}
	}
	p.requests <- r
	synctest.Wait()
}
