package routing

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	typev3 "github.com/envoyproxy/go-control-plane/envoy/type/v3"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// Route handles the requests that match it. Exactly one of Redirect, Response and Forward is set.
type Route struct {
	Name     string
	Redirect *Redirect
	Response *Response
	Forward  *Forward
	// ResponseHeaders are the header changes for a Redirect or a Response.
	ResponseHeaders HeaderChanges
	// CORS is the Route's cross-origin policy. It is nil if other origins have no access.
	CORS *CORS
	// Filters refers to the filters that the Route's policies configure.
	Filters []FilterRef
	// Closed names a policy of the Route that cannot be enforced, so that the Route must reject requests. It is empty
	// otherwise.
	Closed string

	matcher
}

// Response is a fixed response that the proxy returns without contacting a backend.
type Response struct {
	Status int
	Body   string
}

// Forward is a Route's action that sends requests to one of its backend clusters.
type Forward struct {
	// Path and Host rewrite the request. If Host is empty, the request keeps its own host.
	Path PathChange
	Host string
	// Timeout limits the time until the response is complete. Zero means no limit.
	Timeout time.Duration
	// TimeoutField names the field in the HTTPRoute's timeouts that Timeout comes from: request or backendRequest.
	TimeoutField string
	// Session is the route rule's session persistence. If it has no name, each cluster's own session settings apply.
	Session balancing.Session
	// Retry is the retry policy, or nil if the route does not configure retries.
	Retry *Retry
	// UnknownClusterStatus is the HTTP status to return if the backend cluster does not exist.
	UnknownClusterStatus int
	Mirrors              []Mirror

	destinations []Destination
	weight       uint64
}

// Destination is a backend cluster that receives a weighted part of a Route's requests.
type Destination struct {
	Cluster string
	// RequestHeaders and ResponseHeaders combine the header changes of the Route and the Destination.
	RequestHeaders, ResponseHeaders HeaderChanges
	// Picker is the endpoint picker that selects the server. If it is nil, the proxy's own load balancer does, by
	// default choosing the server with the fewest open requests.
	Picker *Picker

	weight uint64
}

// Mirror sends copies of a fraction of a Route's requests to another backend cluster.
type Mirror struct {
	Cluster string

	hostSuffix             string
	numerator, denominator uint32
}

// defaultTimeout matches Envoy's default route timeout.
const defaultTimeout = 15 * time.Second

func compileRoute(r *routev3.Route, o options) (*Route, error) {
	if err := check(r); err != nil {
		return nil, err
	}
	m, err := compileMatch(r.GetMatch())
	if err != nil {
		return nil, err
	}
	request, response, err := compileHeaders(r)
	if err != nil {
		return nil, err
	}
	c := &Route{Name: r.GetName(), ResponseHeaders: response, matcher: m}
	c.Filters, c.Closed = filterRefs(r.GetMetadata()), gangwayMetadata(r.GetMetadata(), "closed").GetStringValue()
	c.CORS, err = compileCORS(r.GetTypedPerFilterConfig())
	if err != nil {
		return nil, err
	}
	switch a := r.GetAction().(type) {
	case *routev3.Route_Redirect:
		c.Redirect, err = compileRedirect(r.GetMatch(), a.Redirect)
	case *routev3.Route_DirectResponse:
		if a.DirectResponse.GetBody().GetFilename() != "" {
			return nil, errors.New("direct_response.body has a filename; use inline_string")
		}
		c.Response = &Response{Status: int(a.DirectResponse.GetStatus()), Body: dataSource(a.DirectResponse.GetBody())}
	case *routev3.Route_Route:
		c.Forward, err = compileForward(r.GetMatch(), a.Route)
		if err == nil {
			c.Forward.changeHeaders(request, response, o)
			err = readSettings(r.GetMetadata(), "session", &c.Forward.Session)
			c.Forward.TimeoutField = cmp.Or(gangwayMetadata(r.GetMetadata(), "timeout").GetStringValue(), "request")
		}
	default:
		err = errors.New("the route has no action; use route, redirect or direct_response")
	}
	if err != nil {
		return nil, err
	}
	return c, nil
}

// changeHeaders merges the Route's header changes into the header changes of each destination.
func (f *Forward) changeHeaders(request, response HeaderChanges, o options) {
	for i := range f.destinations {
		d := &f.destinations[i]
		if o.mostSpecificWins {
			d.RequestHeaders, d.ResponseHeaders = slices.Concat(request, d.RequestHeaders), slices.Concat(response, d.ResponseHeaders)
		} else {
			d.RequestHeaders, d.ResponseHeaders = slices.Concat(d.RequestHeaders, request), slices.Concat(d.ResponseHeaders, response)
		}
	}
}

func compileForward(m *routev3.RouteMatch, a *routev3.RouteAction) (*Forward, error) {
	f := &Forward{
		Host:                 a.GetHostRewriteLiteral(),
		Timeout:              defaultTimeout,
		UnknownClusterStatus: 503,
	}
	switch a.GetClusterNotFoundResponseCode() {
	case routev3.RouteAction_NOT_FOUND:
		f.UnknownClusterStatus = 404
	case routev3.RouteAction_INTERNAL_SERVER_ERROR:
		f.UnknownClusterStatus = 500
	}
	if a.GetTimeout() != nil {
		f.Timeout = a.GetTimeout().AsDuration()
	}
	var err error
	f.Retry, err = compileRetry(a.GetRetryPolicy())
	if err != nil {
		return nil, err
	}
	f.Path, err = compilePathChange(m, a.GetPrefixRewrite(), "", a.GetRegexRewrite())
	if err != nil {
		return nil, err
	}
	for _, p := range a.GetRequestMirrorPolicies() {
		mirror := Mirror{Cluster: p.GetCluster(), numerator: 1, denominator: 1}
		if !p.GetDisableShadowHostSuffixAppend() {
			mirror.hostSuffix = "-shadow"
		}
		if share := p.GetRuntimeFraction().GetDefaultValue(); share != nil {
			mirror.numerator, mirror.denominator = share.GetNumerator(), denominators[share.GetDenominator()]
		}
		f.Mirrors = append(f.Mirrors, mirror)
	}
	if a.GetCluster() != "" {
		f.destinations, f.weight = []Destination{{Cluster: a.GetCluster(), weight: 1}}, 1
		return f, nil
	}
	for i, w := range a.GetWeightedClusters().GetClusters() {
		d := Destination{Cluster: w.GetName(), weight: uint64(w.GetWeight().GetValue())}
		d.RequestHeaders, d.ResponseHeaders, err = compileHeaders(w)
		if err != nil {
			return nil, fmt.Errorf("weighted_clusters.clusters[%d]: %w", i, err)
		}
		d.Picker, err = compilePicker(w.GetTypedPerFilterConfig())
		if err != nil {
			return nil, fmt.Errorf("weighted_clusters.clusters[%d]: %w", i, err)
		}
		f.destinations, f.weight = append(f.destinations, d), f.weight+d.weight
	}
	if f.weight == 0 {
		return nil, errors.New("weighted_clusters have no weight; set the weight of at least one")
	}
	return f, nil
}

// Destinations returns all destinations of the Forward. The caller must not modify the slice.
func (f *Forward) Destinations() []Destination { return f.destinations }

// Destination picks a destination at random, in proportion to the weights.
func (f *Forward) Destination() *Destination {
	if len(f.destinations) == 1 {
		return &f.destinations[0]
	}
	n := rand.Uint64N(f.weight)
	for i := range f.destinations {
		if n < f.destinations[i].weight {
			return &f.destinations[i]
		}
		n -= f.destinations[i].weight
	}
	panic("routing: the weights of the clusters changed")
}

// Reserves returns the destinations with a traffic weight of zero. They can serve as fallbacks for requests that
// another destination has failed.
func (f *Forward) Reserves() []*Destination {
	var reserves []*Destination
	for i := range f.destinations {
		if f.destinations[i].weight == 0 {
			reserves = append(reserves, &f.destinations[i])
		}
	}
	return reserves
}

var denominators = map[typev3.FractionalPercent_DenominatorType]uint32{
	typev3.FractionalPercent_HUNDRED:      100,
	typev3.FractionalPercent_TEN_THOUSAND: 10_000,
	typev3.FractionalPercent_MILLION:      1_000_000,
}

// Applies decides at random, according to the Mirror's fraction, whether to mirror a request.
func (m *Mirror) Applies() bool {
	return m.numerator >= m.denominator || rand.Uint32N(m.denominator) < m.numerator
}

// Host returns the host for a mirrored request. It appends "-shadow" to the original host name, unless that is
// disabled.
func (m *Mirror) Host(original string) string {
	name := Hostname(original)
	return name + m.hostSuffix + strings.TrimPrefix(original, name)
}

func dataSource(d *corev3.DataSource) string {
	if s := d.GetInlineString(); s != "" {
		return s
	}
	return string(d.GetInlineBytes())
}
