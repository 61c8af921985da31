package infra

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/plan/names"
)

// applyService applies a Gateway's Service under the same name as the Gateway's other objects, if the API server accepts that name.
// Kubernetes 1.34 rejects a leading digit by default, so the name then gets a prefix. The Service keeps the prefix after a Kubernetes
// upgrade, because a new Service would have a new address. Other code must therefore find the Service by its labels.
func (r *reconciler) applyService(ctx context.Context, gateway *gatewayv1.Gateway, service *corev1.Service) error {
	prefixed := service.DeepCopy()
	prefixed.Name = prefixedServiceName(service.Name)
	existing := &corev1.Service{}
	if err := r.owned.Get(ctx, client.ObjectKeyFromObject(prefixed), existing); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read Service %s: %w", prefixed.Name, err)
	}
	if !metav1.IsControlledBy(existing, gateway) {
		if err := r.apply(ctx, gateway, service); !isInvalidName(err) {
			return err
		}
	}
	return r.apply(ctx, gateway, prefixed)
}

// prefixedServiceName returns a Service name that starts with a letter. It adds a hash, so that a Gateway named "70b"
// does not take the Service name of a Gateway named "gateway-70b".
func prefixedServiceName(name string) string {
	prefixed, hash := "gateway-"+name, fmt.Sprintf("-%.4x", sha256.Sum256([]byte(name)))
	return prefixed[:min(len(prefixed), names.MaxLength-len(hash))] + hash
}

func isInvalidName(err error) bool {
	status, isStatus := errors.AsType[*apierrors.StatusError](err)
	if !isStatus || !apierrors.IsInvalid(status) || status.ErrStatus.Details == nil {
		return false
	}
	return slices.ContainsFunc(status.ErrStatus.Details.Causes, func(cause metav1.StatusCause) bool { return cause.Field == "metadata.name" })
}
