package issuers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"time"

	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

const (
	// connectTimeout is short enough to leave time for trying another endpoint of a Service.
	connectTimeout = 3 * time.Second
	maxRedirects   = 5
)

// dial is a variable so that tests can replace it. Their servers have addresses that no egress.Guard allows.
var dial = egress.DialWithin(connectTimeout)

// transport decides where each HTTP request of a fetch is sent, so that the same rules apply to the issuer, its
// jwks_uri and redirects.
type transport struct {
	// start is the URL at which the fetch begins: the policy's jwksURL, or else the issuer's URL.
	start *url.URL
	// needsTLS is true if all requests must use HTTPS, except for requests to the Service.
	needsTLS bool
	// toService handles the requests for the host in the start URL, and sends them with serviceScheme. It is nil if the
	// policy does not specify a Service.
	toService     http.RoundTripper
	serviceScheme string
	guarded       http.RoundTripper
}

func (f *fetcher) clientFor(ctx context.Context, w *DesiredIssuer) (*http.Client, error) {
	start, err := url.Parse(cmp.Or(w.KeysURL, w.URL))
	if err != nil {
		return nil, fmt.Errorf("%w; correct that URL", err)
	}
	t := &transport{start: start, needsTLS: start.Scheme == "https" || strings.HasPrefix(w.URL, "https:"), serviceScheme: w.Service.Scheme}
	t.guarded = egress.NewTransport(egress.Options{Guard: w.Guard, Proxy: w.Proxy, Authorities: w.Authorities, Dial: dial}, limits())
	if w.Service.Name != "" {
		endpoints, err := f.endpointsOf(ctx, w.Service)
		if err != nil {
			return nil, err
		}
		toEndpoints := func(ctx context.Context, _ string, _ egress.Control) (net.Conn, error) {
			return dialAny(ctx, endpoints)
		}
		withoutProxy := egress.Proxy{Authorities: w.Proxy.Authorities}
		t.toService = egress.NewTransport(egress.Options{Proxy: withoutProxy, Authorities: w.Authorities, Dial: toEndpoints}, limits())
	}
	return &http.Client{Transport: t, CheckRedirect: func(_ *http.Request, before []*http.Request) error {
		if len(before) > maxRedirects {
			return fmt.Errorf("it redirects more than %d times", maxRedirects)
		}
		return nil
	}}, nil
}

// RoundTrip sends a request to the issuer's Service if it is for the start URL's host, and through the egress checks
// otherwise.
func (t *transport) RoundTrip(r *http.Request) (*http.Response, error) {
	switch {
	case t.toService != nil && strings.EqualFold(r.URL.Hostname(), t.start.Hostname()):
		r = r.Clone(r.Context())
		r.URL.Scheme = t.serviceScheme
		// With this header, an issuer that builds its URLs from the request reports the same issuer URL as it does to
		// its users.
		r.Header.Set("X-Forwarded-Proto", t.start.Scheme)
		return t.toService.RoundTrip(r)
	case r.URL.Scheme != "https" && t.needsTLS:
		return nil, errors.New("it leads to a URL without HTTPS")
	}
	return t.guarded.RoundTrip(r)
}

func limits() *http.Transport {
	return &http.Transport{TLSHandshakeTimeout: fetchTimeout, DisableKeepAlives: true, MaxResponseHeaderBytes: 64 << 10}
}

// endpointsOf returns a Service's ready endpoints in random order. Unlike the Service's own address, endpoint addresses
// can be checked against the egress rules.
func (f *fetcher) endpointsOf(ctx context.Context, service policies.IssuerService) (ready []netip.AddrPort, err error) {
	var list discoveryv1.EndpointSliceList
	if err := f.endpoints.List(ctx, &list, client.InNamespace(service.Namespace), client.MatchingLabels{discoveryv1.LabelServiceName: service.Name}); err != nil {
		return nil, fmt.Errorf("read the endpoints of Service %s: %w", service.NamespacedName, err)
	}
	for _, slice := range list.Items {
		for _, port := range slice.Ports {
			if ptr.Deref(port.Name, "") != service.PortName || port.Port == nil {
				continue
			}
			for _, e := range slice.Endpoints {
				address, err := netip.ParseAddr(e.Addresses[0])
				if err == nil && ptr.Deref(e.Conditions.Ready, true) {
					ready = append(ready, netip.AddrPortFrom(address, uint16(*port.Port)))
				}
			}
		}
	}
	if len(ready) == 0 {
		return nil, fmt.Errorf("the Service %s has no ready endpoint; start its Pods, or specify another Service", service.NamespacedName)
	}
	rand.Shuffle(len(ready), func(i, j int) { ready[i], ready[j] = ready[j], ready[i] })
	return ready, nil
}

func dialAny(ctx context.Context, endpoints []netip.AddrPort) (c net.Conn, err error) {
	// A team can write any address into an EndpointSlice. Private addresses are normal for a Service, so they are
	// allowed, but the other egress rules still apply.
	guard := egress.Guard{Private: []netip.Prefix{netip.MustParsePrefix("0.0.0.0/0"), netip.MustParsePrefix("::/0")}}
	const maxAttempts = 3
	for _, endpoint := range endpoints[:min(len(endpoints), maxAttempts)] {
		c, err = dial(ctx, endpoint.String(), guard.Control)
		if err == nil {
			break
		}
	}
	return c, err
}
