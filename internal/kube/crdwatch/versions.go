// Package crdwatch lets the Gateway's control plane work with whichever CRDs a cluster has, including CRDs that are
// installed or upgraded later.
//
// The code is written for one version of each kind. If the cluster serves another version with the same fields,
// Transport and Mapper make it look like the expected version. They are stateless, so upgrading the CRDs does not
// require a restart: a watch that ends resumes with the version that is served at that time.
package crdwatch

import (
	"bufio"
	"bytes"
	"io"
	"net/http"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

const gatewayAPI = "gateway.networking.k8s.io"

// alternatives maps each resource version that the code expects to the versions that can replace it, in order of
// preference.
var alternatives = map[schema.GroupVersionResource][]string{
	{Group: gatewayAPI, Version: "v1", Resource: "referencegrants"}:    {"v1beta1"},
	{Group: gatewayAPI, Version: "v1", Resource: "backendtlspolicies"}: {"v1alpha3"},
	{Group: gatewayAPI, Version: "v1", Resource: "grpcroutes"}:         {"v1alpha2"},
	{Group: gatewayAPI, Version: "v1", Resource: "tlsroutes"}:          {"v1alpha3", "v1alpha2"},
	{Group: gatewayAPI, Version: "v1", Resource: "tcproutes"}:          {"v1alpha2"},
	{Group: gatewayAPI, Version: "v1", Resource: "udproutes"}:          {"v1alpha2"},

	{Group: "multicluster.x-k8s.io", Version: "v1alpha1", Resource: "serviceimports"}: {"v1beta1"},
}

// resourceOf derives a kind's resource name without discovery, so it also works for kinds that are not served.
func resourceOf(kind schema.GroupVersionKind) schema.GroupVersionResource {
	resource, _ := meta.UnsafeGuessKindToResource(kind)
	resource.Resource = strings.Replace(resource.Resource, "gatewaies", "gateways", 1)
	return resource
}

// Mapper returns a RESTMapper that also maps a kind if only an alternative version is served. Use it as the
// MapperProvider of a manager that uses Transport.
func Mapper(cfg *rest.Config, c *http.Client) (meta.RESTMapper, error) {
	discovered, err := apiutil.NewDynamicRESTMapper(cfg, c)
	return mapper{discovered}, err
}

type mapper struct{ meta.RESTMapper }

func (m mapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	mapping, err := m.RESTMapper.RESTMapping(kind, versions...)
	if !meta.IsNoMatchError(err) || len(versions) != 1 {
		return mapping, err
	}
	known := kind.WithVersion(versions[0])
	for _, version := range alternatives[resourceOf(known)] {
		switch other, err := m.RESTMapper.RESTMapping(kind, version); {
		case err == nil:
			return &meta.RESTMapping{Resource: resourceOf(known), GroupVersionKind: known, Scope: other.Scope}, nil
		case !meta.IsNoMatchError(err):
			return nil, err
		}
	}
	return nil, err
}

// Transport returns a RoundTripper that retries a request with the alternative versions of its resource if the API
// server responds with status 404.
func Transport(next http.RoundTripper) http.RoundTripper { return transport{next} }

type transport struct{ next http.RoundTripper }

// WrappedRoundTripper lets client-go close idle connections.
func (t transport) WrappedRoundTripper() http.RoundTripper { return t.next }

var resourcePath = regexp.MustCompile(`/apis/([^/]+)/([^/]+)/(?:namespaces/[^/]+/)?([^/]+)`)

func (t transport) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(r)
	if err != nil || response.StatusCode != http.StatusNotFound {
		return response, err
	}
	parts := resourcePath.FindStringSubmatch(r.URL.Path)
	if parts == nil {
		return response, nil
	}
	known := schema.GroupVersionResource{Group: parts[1], Version: parts[2], Resource: parts[3]}
	for _, version := range alternatives[known] {
		other, err := t.repeat(r, known.GroupVersion().String(), known.Group+"/"+version)
		if err != nil || other.StatusCode != http.StatusNotFound {
			_ = response.Body.Close()
			return other, err
		}
		_ = other.Body.Close()
	}
	return response, nil
}

func (t transport) repeat(r *http.Request, known, other string) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.URL.Path, r.URL.RawPath = strings.Replace(r.URL.Path, "/apis/"+known+"/", "/apis/"+other+"/", 1), ""
	if original := r.GetBody; original != nil {
		r.GetBody = func() (io.ReadCloser, error) {
			body, err := original()
			return convert(body, known, other), err
		}
		var err error
		if r.Body, err = r.GetBody(); err != nil {
			return nil, err
		}
		r.ContentLength = -1
	}
	response, err := t.next.RoundTrip(r)
	if err == nil {
		response.Body, response.ContentLength = convert(response.Body, other, known), -1
	}
	return response, err
}

// converter is a reader that rewrites apiVersion in JSON input. The input has one document or watch event per line.
// User-supplied text cannot match by accident, because quotes are escaped in strings.
type converter struct {
	io.Closer
	lines    *bufio.Reader
	from, to []byte
	// rest is the unread part of the current line, and err is returned once rest is consumed.
	rest []byte
	err  error
}

func convert(body io.ReadCloser, from, to string) io.ReadCloser {
	field := func(version string) []byte { return []byte(`"apiVersion":"` + version + `"`) }
	return &converter{Closer: body, lines: bufio.NewReader(body), from: field(from), to: field(to)}
}

func (c *converter) Read(p []byte) (int, error) {
	if len(c.rest) == 0 && c.err == nil {
		c.rest, c.err = c.lines.ReadBytes('\n')
		c.rest = bytes.ReplaceAll(c.rest, c.from, c.to)
	}
	if len(c.rest) == 0 {
		return 0, c.err
	}
	n := copy(p, c.rest)
	c.rest = c.rest[n:]
	return n, nil
}
