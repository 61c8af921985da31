package cluster

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// CanList reports whether the API server serves a built-in kind, and this client may list it in the namespace. If not,
// a watch of the kind would never sync. live must not be a cached reader.
func CanList(ctx context.Context, live client.Reader, list client.ObjectList, namespace string) (bool, error) {
	switch err := live.List(ctx, list, client.InNamespace(namespace), client.Limit(1)); {
	case err == nil:
		return true, nil
	case meta.IsNoMatchError(err), apierrors.IsNotFound(err), apierrors.IsForbidden(err):
		return false, nil
	default:
		return false, fmt.Errorf("check whether the cluster serves the %T: %w", list, err)
	}
}
