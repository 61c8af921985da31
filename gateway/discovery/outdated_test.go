package discovery

import (
	"slices"
	"testing"
	"testing/synctest"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"

	"github.com/gangway-serving/gangway/gateway/xds"
)

// outdatedJournal notes whether each Report is about an outdated proxy Pod.
type outdatedJournal struct{ journal }

func (j *outdatedJournal) Report(r Report) { j.add("outdated=%t", r.IsOutdated) }

// The names are spelled out, because released programs send them.
func TestOnlyOutdatedProxyPodsGetNoResources(t *testing.T) {
	of080 := []string{"dev.gangway.virtual-hosts", "gangway.dev/keep-alive", "gangway.dev/filter/token-policy", "gangway.dev/filter/token-policy-cache-isolation"}
	for name, c := range map[string]struct {
		agent      string
		features   []string
		isOutdated bool
	}{
		"no features":    {"gangway-proxy", nil, true},
		"0.1.0":          {"gangway-proxy", []string{"dev.gangway.virtual-hosts"}, true},
		"0.8.0":          {"gangway-proxy", of080, true},
		"0.9.0":          {"gangway-proxy", append([]string{"gangway.dev/max-output-tokens"}, of080...), false},
		"Envoy":          {"envoy", nil, false},
		"a gRPC library": {"gRPC Go", nil, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f, j := newFixture(t), &outdatedJournal{}
				f.Observer = j
				f.publish("a")
				p := &deltaPlayer{f.delta(9), map[string]string{}}
				p.requests <- &discoveryv3.DeltaDiscoveryRequest{
					Node: &corev3.Node{Id: node.GetId(), UserAgentName: c.agent, ClientFeatures: c.features}, TypeUrl: clusters,
				}
				responses := accept(p)
				f.publish("a", "b")
				responses = append(responses, accept(p)...)
				if c.isOutdated {
					expect(t, "the responses", responses, "Cluster")
					expect(t, "the reports", slices.Compact(j.read()), "outdated=true")
				} else {
					expect(t, "the responses", responses, "Cluster +a", "Cluster +b")
					expect(t, "the reports", slices.Compact(j.read()), "outdated=false")
				}
			})
		})
	}
}

func TestAnOutdatedProxyPodLosesItsRoutesBeforeTheirPolicies(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		// Nothing is published, as for a Gateway whose configuration cannot be built.
		p := &deltaPlayer{newFixture(t).delta(9), map[string]string{}}
		for _, typeURL := range slices.Concat(backendTypes, routingTypes) {
			p.requests <- &discoveryv3.DeltaDiscoveryRequest{
				Node: &corev3.Node{Id: node.GetId(), UserAgentName: xds.ProxyUserAgent}, TypeUrl: typeURL,
				ResourceNamesSubscribe: []string{"*"}, InitialResourceVersions: map[string]string{"old": "1"},
			}
			synctest.Wait()
		}
		removals := slices.DeleteFunc(accept(p), func(summary string) bool { return summary == shortType(typeOf(summary)) })
		expect(t, "the removals", removals,
			"VirtualHost -old", "Listener -old", "RouteConfiguration -old", "Cluster -old", "ClusterLoadAssignment -old", "Secret -old")
	})
}
