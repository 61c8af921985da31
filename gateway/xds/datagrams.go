package xds

import (
	"fmt"

	xdscorev3 "github.com/cncf/xds/go/xds/core/v3"
	matcherv3 "github.com/cncf/xds/go/xds/type/matcher/v3"
	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	udpproxyv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/udp/udp_proxy/v3"
	networkv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/matching/common_inputs/network/v3"
	fractionv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/matching/input_matchers/runtime_fraction/v3"
	typev3 "github.com/envoyproxy/go-control-plane/envoy/type/v3"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// maxDatagram is the maximum size of a UDP datagram, in bytes. Envoy's default is 1500 bytes.
const maxDatagram = 65535

// udpListener returns the listener that forwards a port's datagrams. Datagrams that go to invalidBackend are dropped.
func udpListener(l *ir.Listener) (*listenerv3.Listener, error) {
	out := &listenerv3.Listener{Name: fmt.Sprintf("port-%d-udp", l.Port), Address: socketAddress("0.0.0.0", l.Port)}
	out.Address.GetSocketAddress().Protocol = corev3.SocketAddress_UDP
	buffer := &corev3.UdpSocketConfig{MaxRxDatagramSize: wrapperspb.UInt64(maxDatagram)}
	out.UdpListenerConfig = &listenerv3.UdpListenerConfig{DownstreamSocketConfig: buffer}
	var backends []ir.WeightedBackend
	if len(l.Chains) > 0 {
		backends = l.Chains[0].Backends
	}
	matcher, err := sessionMatcher(backends)
	if err != nil {
		return nil, err
	}
	config, err := pack(&udpproxyv3.UdpProxyConfig{
		StatPrefix: out.Name, RouteSpecifier: &udpproxyv3.UdpProxyConfig_Matcher{Matcher: matcher}, UpstreamSocketConfig: buffer,
	})
	out.ListenerFilters = []*listenerv3.ListenerFilter{{
		Name: "envoy.filters.udp_listener.udp_proxy", ConfigType: &listenerv3.ListenerFilter_TypedConfig{TypedConfig: config},
	}}
	return out, err
}

// sessionMatcher returns a matcher that selects a backend for a UDP session by weight. Envoy does not support weights
// for UDP, so a hash of the client's port is compared with the first backend's fraction of the total weight, then with
// the fraction of the first two backends, and so on.
func sessionMatcher(backends []ir.WeightedBackend) (*matcherv3.Matcher, error) {
	total, sum, last := totalWeight(backends), uint64(0), invalidBackend
	var matchers []*matcherv3.Matcher_MatcherList_FieldMatcher
	for i := range backends {
		b := &backends[i]
		if b.Weight == 0 {
			continue
		}
		if sum += uint64(b.Weight); sum == total {
			last = clusterName(b)
			break
		}
		predicate, err := clientFraction(sum, total)
		if err != nil {
			return nil, err
		}
		action, err := toCluster(clusterName(b))
		if err != nil {
			return nil, err
		}
		matchers = append(matchers, &matcherv3.Matcher_MatcherList_FieldMatcher{Predicate: predicate, OnMatch: action})
	}
	action, err := toCluster(last)
	out := &matcherv3.Matcher{OnNoMatch: action}
	if len(matchers) > 0 {
		out.MatcherType = &matcherv3.Matcher_MatcherList_{MatcherList: &matcherv3.Matcher_MatcherList{Matchers: matchers}}
	}
	return out, err
}

// clientFraction returns a predicate that matches the fraction part/total of clients, based on their source port.
func clientFraction(part, total uint64) (*matcherv3.Matcher_MatcherList_Predicate, error) {
	input, err := extension("envoy.matching.inputs.source_port", &networkv3.SourcePortInput{})
	if err != nil {
		return nil, err
	}
	fraction, err := extension("envoy.matching.matchers.runtime_fraction", &fractionv3.RuntimeFraction{
		RuntimeFraction: &corev3.RuntimeFractionalPercent{DefaultValue: &typev3.FractionalPercent{
			Numerator: uint32(part * 1_000_000 / total), Denominator: typev3.FractionalPercent_MILLION,
		}},
	})
	return &matcherv3.Matcher_MatcherList_Predicate{MatchType: &matcherv3.Matcher_MatcherList_Predicate_SinglePredicate_{
		SinglePredicate: &matcherv3.Matcher_MatcherList_Predicate_SinglePredicate{
			Input: input, Matcher: &matcherv3.Matcher_MatcherList_Predicate_SinglePredicate_CustomMatch{CustomMatch: fraction},
		},
	}}, err
}

func toCluster(name string) (*matcherv3.Matcher_OnMatch, error) {
	route, err := extension("route", &udpproxyv3.Route{Cluster: name})
	return &matcherv3.Matcher_OnMatch{OnMatch: &matcherv3.Matcher_OnMatch_Action{Action: route}}, err
}

func extension(name string, m message) (*xdscorev3.TypedExtensionConfig, error) {
	config, err := pack(m)
	return &xdscorev3.TypedExtensionConfig{Name: name, TypedConfig: config}, err
}
