// Package scalingadapters finds the RoleScalingAdapters of a ModelServing.
package scalingadapters

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

// FieldManager is the field manager name under which the controller writes the adapters' replica counts to a
// ModelServing.
const FieldManager = "gangway"

// Of returns the RoleScalingAdapters that refer to a ModelServing. A missing CRD is not an error.
func Of(ctx context.Context, from client.Reader, modelServing client.ObjectKey) ([]gangwayv1alpha1.RoleScalingAdapter, error) {
	var list gangwayv1alpha1.RoleScalingAdapterList
	err := from.List(ctx, &list, client.InNamespace(modelServing.Namespace))
	if err != nil && !meta.IsNoMatchError(err) && !apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("list the RoleScalingAdapters: %w", err)
	}
	return slices.DeleteFunc(list.Items, func(a gangwayv1alpha1.RoleScalingAdapter) bool { return a.Spec.ModelServing != modelServing.Name }), nil
}
