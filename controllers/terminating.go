package controllers

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/controllers/gather"
)

// isTerminating reports whether obj or its Namespace is being deleted. In that case, the garbage collector or the
// namespace controller deletes obj's dependents, so a deleted Pod is not a failure, and a replacement could not be
// created.
func isTerminating(ctx context.Context, cache client.Reader, obj client.Object) (bool, error) {
	if obj.GetDeletionTimestamp() != nil {
		return true, nil
	}
	ns, err := gather.Namespace(ctx, cache, obj.GetNamespace())
	if err != nil {
		return false, err
	}
	return ns.DeletionTimestamp != nil, nil
}
