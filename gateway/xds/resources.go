// Package xds converts a Gateway's configuration from gateway/ir into the xDS resources for its proxy Pods. Envoy, the
// gRPC xDS client and gangway-proxy read the same resources.
package xds

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"strings"
	"sync"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/types/known/anypb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

const (
	// ProxyUserAgent is the user agent name in the xDS node of gangway-proxy.
	ProxyUserAgent = "gangway-proxy"
	// BaselineFeature is an xDS client feature that gangway-proxy announces since the oldest supported release, which
	// conditions.OutdatedProxyNote names.
	BaselineFeature = "gangway.dev/max-output-tokens"
	// VirtualHostsFeature is the xDS client feature of proxies that request VirtualHosts as separate resources (VHDS).
	VirtualHostsFeature = "dev.gangway.virtual-hosts"
)

// Resources are the xDS resources for one Gateway's proxy Pods. They must not be modified.
type Resources struct {
	// Version is a hash of the content.
	Version string
	// Sets contains the resources by type URL. VirtualHosts are separate resources, so that a change to one host does
	// not affect the others.
	Sets map[string]*Set
	// Invalid maps the name of each invalid ir.Route to the reason. Such a route responds with status 500, or is
	// omitted if its match is invalid.
	Invalid map[string]error

	clusters  *collection[upstream]
	endpoints *collection[ir.Endpoints]
	secrets   *collection[ir.Secret]
	listeners *collection[ir.Listener]
	tables    *collection[ir.RouteTable]
	hosts     *collection[host]
	filters   *collection[ir.Filter]
	envoy     *envoyCache

	// variants caches the result of For. It maps each proxy variant to a function that computes the variant's Sets
	// once.
	variants sync.Map
}

// inlineHosts returns a copy of sets in which the VirtualHosts are embedded in their RouteConfigurations.
func inlineHosts(sets map[string]*Set) (map[string]*Set, error) {
	hosts := map[string][][]byte{}
	for _, h := range sets[resource.VirtualHostType].Resources {
		table := h.Name[:strings.LastIndexByte(h.Name, '/')]
		hosts[table] = append(hosts[table], h.Resource.Value)
	}
	var tables []*discoveryv3.Resource
	for _, t := range sets[resource.RouteType].Resources {
		body, err := pack(routeConfiguration(t.Name))
		if err != nil {
			return nil, err
		}
		body.Value = appendMessages(body.Value, virtualHostsField, hosts[t.Name])
		tables = append(tables, newResource(t.Name, body))
	}
	sets = maps.Clone(sets)
	sets[resource.RouteType], sets[resource.VirtualHostType] = NewSet(tables...), NewSet()
	return sets, nil
}

// Set contains the xDS resources of one type.
type Set struct {
	// Version is a hash of the content.
	Version   string
	Resources []*discoveryv3.Resource
	byName    func() map[string]*discoveryv3.Resource
}

// NewSet returns a Set of the given resources. The resources must have distinct names, and their versions must be
// hashes of their content.
func NewSet(resources ...*discoveryv3.Resource) *Set {
	hash := sha256.New()
	for _, r := range resources {
		hash.Write([]byte(r.Version))
	}
	return &Set{Version: version(hash.Sum(nil)), Resources: resources, byName: sync.OnceValue(func() map[string]*discoveryv3.Resource {
		byName := make(map[string]*discoveryv3.Resource, len(resources))
		for _, r := range resources {
			byName[r.Name] = r
		}
		return byName
	})}
}

// Get returns the resource with the given name, or nil. The Set can be nil.
func (s *Set) Get(name string) *discoveryv3.Resource {
	if s == nil {
		return nil
	}
	return s.byName()[name]
}

func newResource(name string, body *anypb.Any) *discoveryv3.Resource {
	hash := sha256.Sum256(body.Value)
	return &discoveryv3.Resource{Name: name, Version: version(hash[:]), Resource: body}
}

func version(hash []byte) string { return fmt.Sprintf("%x", hash[:8]) }
