package cluster

import (
	"context"
	"fmt"
	"maps"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// CRDVersion describes whether a cluster serves one version of a custom resource, and with which fields.
type CRDVersion struct {
	// Installed is true if the CRD exists and serves the version, so objects may exist.
	Installed bool
	// Available is true if the CRD is also established and not being deleted, so objects can be created.
	Available bool
	// SpecFields are the sorted names of the fields of the spec, if the version is available.
	SpecFields []string
}

// DetectCRD reads a CRD and returns the state of one of its versions. A missing CRD is not an error. Discovery is no
// substitute, because an API server that is starting up does not list all kinds immediately.
func DetectCRD(ctx context.Context, live client.Reader, name, version string) (CRDVersion, error) {
	crd := &apiextensionsv1.CustomResourceDefinition{}
	switch err := live.Get(ctx, client.ObjectKey{Name: name}, crd); {
	case apierrors.IsNotFound(err):
		return CRDVersion{}, nil
	case err != nil:
		return CRDVersion{}, fmt.Errorf("check whether %s is served: %w", name, err)
	}
	return versionOf(crd, version), nil
}

func versionOf(crd *apiextensionsv1.CustomResourceDefinition, version string) CRDVersion {
	established := slices.ContainsFunc(crd.Status.Conditions, func(c apiextensionsv1.CustomResourceDefinitionCondition) bool {
		return c.Type == apiextensionsv1.Established && c.Status == apiextensionsv1.ConditionTrue
	})
	i := slices.IndexFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool {
		return v.Name == version && v.Served
	})
	if !established || i < 0 || crd.DeletionTimestamp != nil {
		return CRDVersion{Installed: i >= 0}
	}
	v := CRDVersion{Installed: true, Available: true}
	if schema := crd.Spec.Versions[i].Schema; schema != nil && schema.OpenAPIV3Schema != nil {
		v.SpecFields = slices.Sorted(maps.Keys(schema.OpenAPIV3Schema.Properties["spec"].Properties))
	}
	return v
}
