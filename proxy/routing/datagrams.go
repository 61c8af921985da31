package routing

import (
	"errors"
	"fmt"
	"time"

	matcherv3 "github.com/cncf/xds/go/xds/type/matcher/v3"
	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	udpproxyv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/udp/udp_proxy/v3"
	networkv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/matching/common_inputs/network/v3"
	fractionv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/matching/input_matchers/runtime_fraction/v3"
)

// defaultSessionTimeout matches Envoy's default idle timeout for UDP sessions.
const defaultSessionTimeout = time.Minute

func (l *Listener) compileUDP(source *listenerv3.Listener) (err error) {
	l.Address, err = address(source.GetAddress(), corev3.SocketAddress_UDP)
	if err != nil {
		return err
	}
	if len(source.GetListenerFilters()) != 1 || len(source.GetFilterChains()) > 0 {
		return errors.New("a UDP listener needs one of listener_filters, the UdpProxyConfig, and no filter_chains")
	}
	var p udpproxyv3.UdpProxyConfig
	if err := unpack("listener_filters[0]", source.GetListenerFilters()[0].GetTypedConfig(), &p); err != nil {
		return err
	}
	l.UDP = &Connections{IdleTimeout: defaultSessionTimeout}
	if p.GetIdleTimeout() != nil {
		l.UDP.IdleTimeout = p.GetIdleTimeout().AsDuration()
	}
	if err := l.UDP.match(p.GetMatcher()); err != nil {
		return fmt.Errorf("listener_filters[0].matcher: %w", err)
	}
	return nil
}

// match adds weighted clusters from an xDS matcher that compares a hash of the client's port with ascending cumulative
// fractions. Picking a cluster at random for each session gives the same distribution.
func (c *Connections) match(m *matcherv3.Matcher) error {
	const all = 1_000_000
	sum := uint64(0)
	for i, f := range m.GetMatcherList().GetMatchers() {
		p := f.GetPredicate().GetSinglePredicate()
		var fraction fractionv3.RuntimeFraction
		if err := unpack("input", p.GetInput().GetTypedConfig(), &networkv3.SourcePortInput{}); err != nil {
			return fmt.Errorf("matchers[%d]: %w", i, err)
		}
		if err := unpack("custom_match", p.GetCustomMatch().GetTypedConfig(), &fraction); err != nil {
			return fmt.Errorf("matchers[%d]: %w", i, err)
		}
		share := fraction.GetRuntimeFraction().GetDefaultValue()
		upTo := min(all, uint64(share.GetNumerator())*all/uint64(denominators[share.GetDenominator()]))
		if upTo < sum {
			return fmt.Errorf("matchers[%d] never applies, because the one before has a larger share; remove it", i)
		}
		if err := c.addAction(f.GetOnMatch(), upTo-sum); err != nil {
			return fmt.Errorf("matchers[%d]: %w", i, err)
		}
		sum = upTo
	}
	if err := c.addAction(m.GetOnNoMatch(), all-sum); err != nil {
		return fmt.Errorf("on_no_match: %w", err)
	}
	return nil
}

func (c *Connections) addAction(m *matcherv3.Matcher_OnMatch, weight uint64) error {
	var route udpproxyv3.Route
	err := unpack("action", m.GetAction().GetTypedConfig(), &route)
	c.clusters.add(route.GetCluster(), weight)
	return err
}
