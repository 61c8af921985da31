package nodeinventory

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/capacity/dra/celselector"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

// Catalog lists the cluster's DRA devices and their classes. In a cluster without DRA, it makes at most one List
// request and returns an empty Catalog.
func Catalog(ctx context.Context, c client.Reader) (*dra.Catalog, error) {
	catalog, err := readCatalog(ctx, c, false)
	if isNotServed(err) {
		return dra.NewCatalog(nil, nil, celselector.Compile), nil
	}
	return catalog, err
}

// ReadDevices lists the cluster's DRA devices, and the claims and templates in a namespace, or in all namespaces if namespace is "".
// It does not read Pods, and skips the claims if the cluster has no devices and none of the given Pods has a claim. It returns nil if
// the cluster does not serve the DRA API.
func ReadDevices(ctx context.Context, c client.Reader, namespace string, pods ...corev1.Pod) (*capacity.DRA, error) {
	return readDRA(ctx, claimsOfNamespace{c, namespace}, "", pods, capacity.DRAObjects{UnreadPods: capacity.Unread{Any: true}})
}

// claimsOfNamespace restricts lists of claims and templates to one namespace, because a large cluster has thousands of claims.
type claimsOfNamespace struct {
	client.Reader
	namespace string
}

func (n claimsOfNamespace) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	switch list.(type) {
	case *resourcev1.ResourceClaimList, *resourcev1.ResourceClaimTemplateList:
		opts = append(opts, client.InNamespace(n.namespace))
	}
	return n.Reader.List(ctx, list, opts...)
}

// ClaimSpecs lists only the ResourceClaims and their templates, which is enough for DRA.Requests. It omits objects that
// cannot be read.
func ClaimSpecs(ctx context.Context, c client.Reader, namespace string) *capacity.DRA {
	objects := capacity.DRAObjects{Catalog: &dra.Catalog{IsDenied: true}}
	readClaims(ctx, c, namespace, &objects)
	return capacity.NewDRA(objects, nil)
}

func readClaims(ctx context.Context, c client.Reader, namespace string, into *capacity.DRAObjects) {
	var claims resourcev1.ResourceClaimList
	var templates resourcev1.ResourceClaimTemplateList
	into.UnreadClaims, into.UnreadTemplates = listWidest(ctx, c, &claims, namespace), listWidest(ctx, c, &templates, namespace)
	for i := range claims.Items {
		claims.Items[i].ManagedFields = nil
	}
	into.Claims, into.Templates = claims.Items, templates.Items
}

func isNotServed(err error) bool { return meta.IsNoMatchError(err) || apierrors.IsNotFound(err) }

// readCatalog builds a catalog of the cluster's DRA devices. It lists DeviceClasses only if there are ResourceSlices,
// or if needsClasses is true.
func readCatalog(ctx context.Context, c client.Reader, needsClasses bool) (*dra.Catalog, error) {
	var all resourcev1.ResourceSliceList
	var classes resourcev1.DeviceClassList
	err := c.List(ctx, &all)
	if err == nil && (needsClasses || len(all.Items) > 0) {
		err = c.List(ctx, &classes)
	}
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, fmt.Errorf("list ResourceSlices and DeviceClasses: %w", err)
	}
	catalog := dra.NewCatalog(all.Items, classes.Items, celselector.Compile)
	catalog.IsDenied = err != nil
	if len(catalog.Devices) > 0 {
		// Older clusters do not serve this kind. A taint rule can only make devices unavailable, so the estimate stays
		// valid without the rules.
		var rules resourcev1.DeviceTaintRuleList
		listWidest(ctx, c, &rules, "")
		catalog.Taint(rules.Items)
	}
	return catalog, nil
}

// readDRA reads the cluster's DRA devices and claims, and combines them with the objects argument, which the caller has
// partly filled in. It returns nil if the cluster does not serve the DRA API.
func readDRA(ctx context.Context, c client.Reader, namespace string, pods []corev1.Pod, objects capacity.DRAObjects) (*capacity.DRA, error) {
	hasClaims := slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return podstate.UsesClaims(&pod) })
	catalog, err := readCatalog(ctx, c, hasClaims)
	switch {
	case isNotServed(err):
		return nil, nil
	case err != nil:
		return nil, err
	}
	objects.Catalog, objects.IsUnused = catalog, !hasClaims && !catalog.IsDenied && len(catalog.Devices) == 0
	if objects.IsUnused {
		return capacity.NewDRA(objects, nil), nil
	}
	// A temporary error must not be mistaken for a missing permission, or model swapping would act on devices that only seem free.
	reader := &rulesReader{Reader: c}
	readClaims(ctx, reader, namespace, &objects)
	if reader.err != nil {
		return nil, fmt.Errorf("list ResourceClaims and their templates: %w", reader.err)
	}
	return capacity.NewDRA(objects, pods), nil
}
