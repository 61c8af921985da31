package xds

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/ext_proc/v3"
	sessionv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/stateful_session/v3"
	cookiev3 "github.com/envoyproxy/go-control-plane/envoy/extensions/http/stateful_session/cookie/v3"
	headerv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/http/stateful_session/header/v3"
	httptypev3 "github.com/envoyproxy/go-control-plane/envoy/type/http/v3"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

const sessionFilter = "envoy.filters.http.stateful_session"

// maxBufferedBodySize is the limit for buffering a request body, and matches gangway-proxy. Envoy buffers a body for
// retries and for plugins, by default only up to 1 MiB.
const maxBufferedBodySize = 32 << 20

// affinity contains the hashing and session settings of a BackendLBPolicy, which Envoy configures in routes instead of
// in backend clusters.
type affinity struct {
	hashKey, hashHeader string
	session             balancing.Session
}

// affinities returns the affinity of each backend that uses hashing or sessions, by backend name.
func affinities(backends []upstream) map[string]affinity {
	all := map[string]affinity{}
	for i := range backends {
		if s := backends[i].Balancing; s != nil && (s.HashKey != "" || s.Session.Name != "") {
			all[backends[i].Name] = affinity{s.HashKey, s.HashHeader, s.Session}
		}
	}
	return all
}

// matchEscapedQuery makes exact matches on query parameters accept any percent-encoding of the value, because Envoy
// does not decode query parameters before matching.
func matchEscapedQuery(m *routev3.RouteMatch) {
	for _, q := range m.GetQueryParameters() {
		if value := q.GetStringMatch().GetExact(); value != "" {
			q.QueryParameterMatchSpecifier = &routev3.QueryParameterMatcher_StringMatch{
				StringMatch: stringMatch(ir.Value{Kind: ir.Regex, Value: spellings(value)}),
			}
		}
	}
}

// spellings returns a regular expression that matches every query string encoding of the value.
func spellings(value string) string {
	var expression strings.Builder
	for _, r := range value {
		expression.WriteString("(?:(?i:")
		for _, b := range []byte(string(r)) {
			fmt.Fprintf(&expression, "%%%02X", b)
		}
		expression.WriteString(")")
		switch r {
		case '%', '+': // These characters have a special meaning unless they are escaped.
		case ' ':
			expression.WriteString(`|\+`)
		default:
			expression.WriteString("|" + regexp.QuoteMeta(string(r)))
		}
		expression.WriteString(")")
	}
	return expression.String()
}

// tuneAction adds gangway-proxy's default retries, and the backends' affinities, to a route's action. action is nil if
// the route does not forward requests.
func tuneAction(action *routev3.RouteAction, r *ir.Route, byBackend map[string]affinity) error {
	if action == nil {
		return nil
	}
	if action.GetRetryPolicy() == nil {
		var err error
		// These failures are safe to retry, because no server has processed the request.
		if action.RetryPolicy, err = retryPolicy("connect-failure,refused-stream", connectAttempts-1); err != nil {
			return err
		}
	}
	var errs []error
	for _, c := range action.GetWeightedClusters().GetClusters() {
		a := byBackend[c.GetName()]
		if p := a.hashPolicy(); p != nil && !slices.ContainsFunc(action.GetHashPolicy(), func(other *routev3.RouteAction_HashPolicy) bool { return proto.Equal(p, other) }) {
			action.HashPolicy = append(action.HashPolicy, p)
		}
		errs = append(errs, setSession(c, cmp.Or(r.Session, &a.session)), edit(c.GetTypedPerFilterConfig()[pickerFilter], func(p *extprocv3.ExtProcPerRoute) error {
			// The default is the backend cluster's name, which is not a valid hostname.
			p.GetOverrides().GetGrpcService().GetEnvoyGrpc().Authority = "endpoint-picker"
			return nil
		}))
	}
	return errors.Join(errs...)
}

// hashPolicy returns the route's hash policy for the affinity, or nil if the backend does not use consistent hashing.
func (a *affinity) hashPolicy() *routev3.RouteAction_HashPolicy {
	switch a.hashKey {
	case "":
		return nil
	case balancing.KeySourceIP:
		return &routev3.RouteAction_HashPolicy{PolicySpecifier: &routev3.RouteAction_HashPolicy_ConnectionProperties_{
			ConnectionProperties: &routev3.RouteAction_HashPolicy_ConnectionProperties{SourceIp: true},
		}}
	default:
		return &routev3.RouteAction_HashPolicy{PolicySpecifier: &routev3.RouteAction_HashPolicy_Header_{
			Header: &routev3.RouteAction_HashPolicy_Header{HeaderName: cmp.Or(a.hashHeader, ":authority")},
		}}
	}
}

func setSession(c *routev3.WeightedCluster_ClusterWeight, s *balancing.Session) error {
	if s.Name == "" {
		return nil
	}
	name, state := "envoy.http.stateful_session.header", message(&headerv3.HeaderBasedSessionState{Name: s.Name})
	if !s.Header {
		cookie := &httptypev3.Cookie{Name: s.Name, Path: cmp.Or(s.Path, "/")}
		if s.Permanent {
			cookie.Ttl = durationpb.New(s.Lifetime)
		}
		name, state = "envoy.http.stateful_session.cookie", &cookiev3.CookieBasedSessionState{Cookie: cookie}
	}
	config, err := pack(state)
	if err != nil {
		return err
	}
	if c.TypedPerFilterConfig == nil {
		c.TypedPerFilterConfig = map[string]*anypb.Any{}
	}
	c.TypedPerFilterConfig[sessionFilter], err = pack(&sessionv3.StatefulSessionPerRoute{Override: &sessionv3.StatefulSessionPerRoute_StatefulSession{
		StatefulSession: &sessionv3.StatefulSession{SessionState: &corev3.TypedExtensionConfig{Name: name, TypedConfig: config}},
	}})
	return err
}
