package tenancy

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	resourcehelper "k8s.io/component-helpers/resource"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/naming"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/state"
)

// checkQuotas leaves a quota that the user may not read, or that has a scope, to the API server.
func checkQuotas(ctx context.Context, c client.Reader, change Change) error {
	ms := change.Model
	var quotas corev1.ResourceQuotaList
	var existing corev1.PodList
	err := c.List(ctx, &quotas, client.InNamespace(ms.Namespace))
	if err == nil && len(quotas.Items) > 0 && change.Exists {
		err = c.List(ctx, &existing, client.InNamespace(ms.Namespace), client.MatchingLabels{naming.LabelModelServing: ms.Name})
	}
	if apierrors.IsForbidden(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("read the quotas: %w", err)
	}
	// A Pod that has ended has nothing left to release.
	existing.Items = slices.DeleteFunc(existing.Items, func(pod corev1.Pod) bool { return (&state.Pod{Pod: &pod}).IsFinished() })
	count := int(ptr.Deref(ms.Spec.Replicas, 1) * (1 + ms.Spec.Template.Roles[0].WorkerReplicas))
	need, released := usage(slices.Repeat([]corev1.Pod{{Spec: *podOf(ms)}}, count)), usage(existing.Items)
	for _, quota := range quotas.Items {
		if !isForAllPods(quota.Spec) {
			continue
		}
		if TakesTurns(ms) {
			quota.Status.Used, released = nil, nil
		}
		if name, left := lack(quota.Status, need, released); name != "" {
			why := fmt.Sprintf("quota %s has %s of %s left, and %s would take %s", quota.Name, &left, name, words.Count(count, "Pod"), new(need[name]))
			return &Refusal{ms.Namespace, why, "have the quota raised, or " + wayPast(string(name))}
		}
	}
	return nil
}

func isForAllPods(quota corev1.ResourceQuotaSpec) bool {
	return len(quota.Scopes) == 0 && quota.ScopeSelector == nil
}

// lack returns the first resource of which a quota has less than is needed, and what it has, once some Pods have released theirs.
func lack(quota corev1.ResourceQuotaStatus, need, released corev1.ResourceList) (corev1.ResourceName, resource.Quantity) {
	for _, name := range slices.Sorted(maps.Keys(quota.Hard)) {
		left := quota.Hard[name].DeepCopy()
		left.Sub(quota.Used[name])
		left.Add(released[name])
		if amount := need[name]; amount.Sign() > 0 && amount.Cmp(left) > 0 {
			return name, left
		}
	}
	return "", resource.Quantity{}
}

// usage returns what Pods take of a quota, under each name that a quota can have for it.
func usage(pods []corev1.Pod) corev1.ResourceList {
	sum := corev1.ResourceList{}
	add := func(amount resource.Quantity, names ...corev1.ResourceName) {
		for _, name := range names {
			total := sum[name]
			total.Add(amount)
			sum[name] = total
		}
	}
	for i := range pods {
		add(resource.MustParse("1"), corev1.ResourcePods, "count/pods")
		for name, amount := range capacity.RequestList(&pods[i]) {
			add(amount, "requests."+name)
			if !capacity.IsGPU(name) {
				add(amount, name)
			}
		}
		for name, amount := range resourcehelper.PodLimits(&pods[i], resourcehelper.PodResourcesOptions{}) {
			if !capacity.IsGPU(name) { // A quota counts only the requests of devices.
				add(amount, "limits."+name)
			}
		}
	}
	return sum
}
