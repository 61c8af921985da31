package xds

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	mutationv3 "github.com/envoyproxy/go-control-plane/envoy/config/common/mutation_rules/v3"
	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	luav3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/lua/v3"
	hcmv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/http_connection_manager/v3"
	earlymutationv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/http/early_header_mutation/header_mutation/v3"
	xffv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/http/original_ip_detection/xff/v3"
	matcherv3 "github.com/envoyproxy/go-control-plane/envoy/type/matcher/v3"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

// These are prefixes of xDS client features. Each is followed by the value of an Envoy Pod's trustedHops or
// trustedRanges parameter. As with gangway-proxy's flags, a change takes effect with new Pods.
const (
	trustedHopsFeature   = "dev.gangway.trusted-hops="
	trustedRangesFeature = "dev.gangway.trusted-ranges="
)

// trust specifies which proxies in front of Envoy are trusted to report the client's address. The zero value does not
// trust any proxy.
type trust struct {
	hops uint32
	// ranges lists the address ranges of trusted proxies, separated by commas. If it is empty, hops applies to all
	// peers.
	ranges string
}

func trustOf(features []string) (t trust) {
	for _, f := range features {
		if text, found := strings.CutPrefix(f, trustedHopsFeature); found {
			hops, _ := strconv.ParseUint(text, 10, 8) // The text is empty if the parameter is not set.
			t.hops = uint32(hops)
		}
		if text, found := strings.CutPrefix(f, trustedRangesFeature); found && !isReference(text) {
			t.ranges = text
		}
	}
	return t
}

// isReference reports whether a parameter's value is an unexpanded $(NAME). Kubernetes leaves the reference as it is if
// the container does not define that variable.
func isReference(text string) bool { return strings.HasPrefix(text, "$(") }

// cidrs returns the trusted ranges in a form that Envoy can use to select a filter chain. The result has no duplicates.
// A range that covers all addresses is split in two, because it would clash with the filter chain for other peers.
func (t trust) cidrs() ([]*corev3.CidrRange, error) {
	var prefixes []netip.Prefix
	for text := range strings.SplitSeq(t.ranges, ",") {
		p, err := netip.ParsePrefix(text)
		if err != nil {
			return nil, fmt.Errorf("read the trusted ranges of the data plane: %w", err)
		}
		switch {
		case p.Bits() > 0:
			prefixes = append(prefixes, p.Masked())
		case p.Addr().Is4():
			prefixes = append(prefixes, netip.MustParsePrefix("0.0.0.0/1"), netip.MustParsePrefix("128.0.0.0/1"))
		default:
			prefixes = append(prefixes, netip.MustParsePrefix("::/1"), netip.MustParsePrefix("8000::/1"))
		}
	}
	slices.SortFunc(prefixes, netip.Prefix.Compare)
	var cidrs []*corev3.CidrRange
	for _, p := range slices.Compact(prefixes) {
		cidrs = append(cidrs, &corev3.CidrRange{AddressPrefix: p.Addr().String(), PrefixLen: wrapperspb.UInt32(uint32(p.Bits()))})
	}
	return cidrs, nil
}

// describeClients configures a listener to send X-Forwarded-* headers that identify the client to backends, as
// gangway-proxy does. If only some peers are trusted, each HTTP filter chain gets a copy for those peers.
func describeClients(l *listenerv3.Listener, t trust) error {
	var errs []error
	describe := func(chain *listenerv3.FilterChain, t trust) {
		errs = append(errs, edit(chain.GetFilters()[0].GetTypedConfig(), func(m *hcmv3.HttpConnectionManager) error { return describeClient(m, t) }))
	}
	for _, chain := range l.GetFilterChains() {
		isHTTP := chain.GetFilters()[0].GetTypedConfig().MessageIs((*hcmv3.HttpConnectionManager)(nil))
		if t.ranges == "" || !isHTTP {
			describe(chain, t)
			continue
		}
		cidrs, err := t.cidrs()
		if err != nil {
			return err
		}
		forProxies := proto.CloneOf(chain)
		forProxies.FilterChainMatch = &listenerv3.FilterChainMatch{ServerNames: chain.GetFilterChainMatch().GetServerNames(), SourcePrefixRanges: cidrs}
		l.FilterChains = append(l.FilterChains, forProxies)
		describe(forProxies, t)
		describe(chain, trust{})
	}
	return errors.Join(errs...)
}

// describeClient configures the forwarding headers for one HTTP connection manager. It trusts all of the manager's
// peers, or none of them if t is the zero value.
func describeClient(m *hcmv3.HttpConnectionManager, t trust) error {
	// Remove the x-envoy- headers, because Envoy obeys some of them, and logs x-envoy-original-path.
	mutations := []*mutationv3.HeaderMutation{removeHeader("forwarded"), removeHeaders("x-envoy-")}
	var trustErr error
	if t == (trust{}) {
		mutations = append(mutations, removeHeader("x-real-ip"), removeHeaders("x-forwarded-"))
	} else {
		trustErr = trustProxies(m, t)
	}
	// Envoy adds X-Forwarded-For and X-Forwarded-Proto itself, after these mutations.
	mutations = append(mutations, addIfAbsent("x-forwarded-host", "%REQ(:AUTHORITY)%"))
	config, err := pack(&earlymutationv3.HeaderMutation{Mutations: mutations})
	m.EarlyHeaderMutationExtensions = []*corev3.TypedExtensionConfig{{Name: "envoy.http.early_header_mutation.header_mutation", TypedConfig: config}}
	return errors.Join(trustErr, err)
}

// trimForwardedFor is a Lua filter that removes the addresses before the client's address from X-Forwarded-For, because
// the client itself supplied them. Envoy has no setting for this.
const trimForwardedFor = `function envoy_on_request(request)
  local client = request:streamInfo():downstreamRemoteAddress():match("^%[?(.-)%]?:%d+$")
  local believed, last
  for hop in (request:headers():get("x-forwarded-for") or ""):gmatch("[^,%s]+") do
    if hop == client then
      believed = {hop}
    elseif believed then
      table.insert(believed, hop)
    end
    last = hop
  end
  -- A proxy can spell the client's address in another way than Envoy.
  request:headers():replace("x-forwarded-for", table.concat(believed or {client, last}, ", "))
end
`

// trustProxies configures Envoy to take the client's address from X-Forwarded-For.
func trustProxies(m *hcmv3.HttpConnectionManager, t trust) error {
	m.XffNumTrustedHops = t.hops
	if t.hops == 0 {
		cidrs, err := t.cidrs()
		if err != nil {
			return err
		}
		config, err := pack(&xffv3.XffConfig{XffTrustedCidrs: &xffv3.XffTrustedCidrs{Cidrs: cidrs}, SkipXffAppend: wrapperspb.Bool(false)})
		if err != nil {
			return err
		}
		// Envoy does not accept UseRemoteAddress together with an IP detection extension.
		m.UseRemoteAddress = nil
		m.OriginalIpDetectionExtensions = []*corev3.TypedExtensionConfig{{Name: "envoy.http.original_ip_detection.xff", TypedConfig: config}}
	}
	return prependFilter(m, "envoy.filters.http.lua", &luav3.Lua{
		DefaultSourceCode: &corev3.DataSource{Specifier: &corev3.DataSource_InlineString{InlineString: trimForwardedFor}},
	})
}

func removeHeader(name string) *mutationv3.HeaderMutation {
	return &mutationv3.HeaderMutation{Action: &mutationv3.HeaderMutation_Remove{Remove: name}}
}

func removeHeaders(prefix string) *mutationv3.HeaderMutation {
	return &mutationv3.HeaderMutation{Action: &mutationv3.HeaderMutation_RemoveOnMatch_{RemoveOnMatch: &mutationv3.HeaderMutation_RemoveOnMatch{
		KeyMatcher: &matcherv3.StringMatcher{MatchPattern: &matcherv3.StringMatcher_Prefix{Prefix: prefix}},
	}}}
}

func addIfAbsent(name, format string) *mutationv3.HeaderMutation {
	return &mutationv3.HeaderMutation{Action: &mutationv3.HeaderMutation_Append{Append: &corev3.HeaderValueOption{
		Header: &corev3.HeaderValue{Key: name, Value: format}, AppendAction: corev3.HeaderValueOption_ADD_IF_ABSENT,
	}}}
}
