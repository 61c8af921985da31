package observe

import (
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/openapi3"
	"k8s.io/client-go/util/retry"
	"k8s.io/kube-openapi/pkg/validation/spec"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// apiServer is a Source that reads from a cluster. It learns the served APIs from discovery and from the OpenAPI
// document, because users may lack permission to read CRDs.
type apiServer struct {
	client.Client
	discovery discovery.DiscoveryInterface
}

// Cluster returns a Source that reads from an API server.
func Cluster(c client.Client, d discovery.DiscoveryInterface) Source { return apiServer{c, d} }

func (a apiServer) HasKind(kind schema.GroupVersionKind) (bool, error) {
	_, err := a.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if meta.IsNoMatchError(err) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("check whether the cluster has %ss: %w", kind.Kind, err)
	}
	return true, nil
}

// schemaBackoff controls how long to wait for a kind's OpenAPI schema. An API server can serve a new kind for several
// seconds before it publishes the schema.
var schemaBackoff = wait.Backoff{Duration: 250 * time.Millisecond, Steps: 120}

var errNotPublished = errors.New("the API server has not published it; try again")

func (a apiServer) HasSpecField(kind schema.GroupVersionKind, field string) (bool, error) {
	var s *spec.Schema
	err := retry.OnError(schemaBackoff, func(err error) bool { return errors.Is(err, errNotPublished) }, func() (err error) {
		s, err = a.schemaOf(kind)
		if cached, ok := a.discovery.(discovery.CachedDiscoveryInterface); ok && err != nil {
			cached.Invalidate()
		}
		return err
	})
	if err != nil {
		return false, fmt.Errorf("read the schema of %s: %w", kind.GroupVersion(), err)
	}
	return hasProperty(s, "spec", field), nil
}

func (a apiServer) schemaOf(kind schema.GroupVersionKind) (*spec.Schema, error) {
	document, err := openapi3.NewRoot(a.discovery.OpenAPIV3()).GVSpec(kind.GroupVersion())
	if _, missing := errors.AsType[*openapi3.GroupVersionNotFoundError](err); missing {
		return nil, errNotPublished
	}
	if err != nil {
		return nil, err
	}
	for _, s := range document.Components.Schemas {
		var kinds []schema.GroupVersionKind
		if err := s.Extensions.GetObject("x-kubernetes-group-version-kind", &kinds); err == nil && len(kinds) == 1 && kinds[0] == kind {
			return s, nil
		}
	}
	return nil, errNotPublished
}

func hasProperty(s *spec.Schema, path ...string) bool {
	for _, name := range path {
		property, ok := s.Properties[name]
		if !ok {
			return false
		}
		s = &property
	}
	return true
}
