package localwebhooks

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
)

// reader gives the webhooks the manager's view of a cluster, as far as the source can provide it.
type reader struct {
	// ctx is used instead of the webhooks' own contexts, whose short deadlines suit a manager with a cache inside the
	// cluster.
	ctx    context.Context
	source memoryclient.Source
	// namespace is the namespace of the object in the admission request.
	namespace string
}

// errUnknown is a Forbidden error that keeps the webhooks from reporting a queue, priority class or
// PersistentVolumeClaim as missing when there is no cluster. Manifest files with models rarely contain these objects,
// and the webhooks do not warn about objects that they may not read.
var errUnknown = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("it is not among the files"))

func (r *reader) Get(_ context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	kind, err := apiutil.GVKForObject(into, memoryclient.Scheme())
	if err != nil {
		return err
	}
	if kind.Group == apiextensionsv1.GroupName {
		return r.getCRD(key.Name, into)
	}
	err = r.source.Get(r.ctx, key, into, opts...)
	isOfScheduler := kind.Group == volcano.API.GangKind().Group || kind.Group == kueue.GroupVersion.Group
	if apierrors.IsNotFound(err) && isOfScheduler && memoryclient.IsOffline(r.source) {
		return errUnknown
	}
	return err
}

func (r *reader) List(_ context.Context, list client.ObjectList, opts ...client.ListOption) error {
	options := (&client.ListOptions{}).ApplyOptions(opts)
	err := r.source.List(r.ctx, list, options)
	if apierrors.IsForbidden(err) && options.Namespace == "" {
		// Fall back to the request's namespace, because most conflicts are with the user's own models.
		return r.source.List(r.ctx, list, options, client.InNamespace(r.namespace))
	}
	if claims, isClaims := list.(*corev1.PersistentVolumeClaimList); isClaims && len(claims.Items) == 0 && memoryclient.IsOffline(r.source) {
		return errUnknown
	}
	return err
}

// optionalKinds maps each API group whose CRDs the webhooks look for to a representative kind in that group.
var optionalKinds = map[string]schema.GroupVersionKind{
	gatewayv1.GroupName:          schema.GroupVersion(gatewayv1.GroupVersion).WithKind("Gateway"),
	volcano.API.GangKind().Group: volcano.API.GangKind(),
	kueue.GroupVersion.Group:     kueue.API.GangKind(),
}

// getCRD synthesizes a CRD from the APIs that the source serves, because users often lack permission to read CRDs, and
// manifest files do not contain them.
func (r *reader) getCRD(name string, into client.Object) error {
	kind, isKnown := optionalKinds[schema.ParseGroupResource(name).Group]
	if !isKnown {
		return fmt.Errorf("the kind of the CRD %s is not known", name)
	}
	isServed, err := r.source.HasKind(kind)
	if err != nil {
		return err
	}
	if !isServed {
		return apierrors.NewNotFound(apiextensionsv1.Resource("customresourcedefinitions"), name)
	}
	crd, wantsSchema := into.(*apiextensionsv1.CustomResourceDefinition)
	if !wantsSchema {
		return nil
	}
	// The webhooks read only Volcano's schema, and only the fields that reveal its features.
	spec := apiextensionsv1.JSONSchemaProps{Properties: map[string]apiextensionsv1.JSONSchemaProps{}}
	_, err = volcano.DetectSupport(func(field string) (bool, error) {
		hasField, err := r.source.HasSpecField(kind, field)
		if hasField {
			spec.Properties[field] = apiextensionsv1.JSONSchemaProps{}
		}
		return hasField, err
	})
	root := &apiextensionsv1.JSONSchemaProps{Properties: map[string]apiextensionsv1.JSONSchemaProps{"spec": spec}}
	crd.Spec.Versions = []apiextensionsv1.CustomResourceDefinitionVersion{
		{Name: kind.Version, Served: true, Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: root}},
	}
	crd.Status.Conditions = []apiextensionsv1.CustomResourceDefinitionCondition{{Type: apiextensionsv1.Established, Status: apiextensionsv1.ConditionTrue}}
	return err
}
