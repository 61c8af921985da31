package tenancy

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// LackBeside says what a quota lacks for some Pods beside all that exist, as those of a surge. It returns "" if none lacks
// anything, as far as checkQuotas could tell.
func LackBeside(ctx context.Context, c client.Reader, pods []*corev1.Pod) (string, error) {
	if len(pods) == 0 {
		return "", nil
	}
	var quotas corev1.ResourceQuotaList
	if err := c.List(ctx, &quotas, client.InNamespace(pods[0].Namespace)); err != nil && !apierrors.IsForbidden(err) {
		return "", fmt.Errorf("read the quotas: %w", err)
	}
	var further []corev1.Pod
	for _, pod := range pods {
		further = append(further, *pod)
	}
	for _, quota := range quotas.Items {
		if name, left := lack(quota.Status, usage(further), nil); name != "" && isForAllPods(quota.Spec) {
			return fmt.Sprintf("quota %s has %s of %s left", quota.Name, &left, name), nil
		}
	}
	return "", nil
}
