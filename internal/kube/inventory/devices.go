package inventory

import (
	"context"
	"fmt"

	resourcev1 "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/devices"
	"github.com/gangway-serving/gangway/internal/devices/celselector"
)

// Catalog lists the cluster's DRA devices and their classes. A cluster without DRA costs at most one empty list, and has an empty Catalog.
func Catalog(ctx context.Context, c client.Reader) (*devices.Catalog, error) {
	catalog, err := readCatalog(ctx, c, false)
	if isNotServed(err) {
		return devices.NewCatalog(nil, nil, celselector.Compile), nil
	}
	return catalog, err
}

func isNotServed(err error) bool { return meta.IsNoMatchError(err) || apierrors.IsNotFound(err) }

// readCatalog lists the classes only if there are slices, or if the caller needs them anyway.
func readCatalog(ctx context.Context, c client.Reader, needsClasses bool) (*devices.Catalog, error) {
	var slices resourcev1.ResourceSliceList
	var classes resourcev1.DeviceClassList
	err := c.List(ctx, &slices)
	if err == nil && (needsClasses || len(slices.Items) > 0) {
		err = c.List(ctx, &classes)
	}
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, fmt.Errorf("list ResourceSlices and DeviceClasses: %w", err)
	}
	catalog := devices.NewCatalog(slices.Items, classes.Items, celselector.Compile)
	catalog.IsDenied = err != nil
	if len(catalog.Devices) > 0 {
		// Older clusters do not serve this kind. A rule can only take devices away, so the estimate stays valid without it.
		var rules resourcev1.DeviceTaintRuleList
		listWidest(ctx, c, &rules, "")
		catalog.Taint(rules.Items)
	}
	return catalog, nil
}
