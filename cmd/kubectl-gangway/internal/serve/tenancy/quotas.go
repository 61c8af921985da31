package tenancy

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/client-go/rest"
	resourcehelper "k8s.io/component-helpers/resource"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/download/weightsfetch"
	"github.com/gangway-serving/gangway/internal/naming"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/state"
)

// exceededQuota begins the reason for which the API server refuses a Pod that a quota has no room for.
const exceededQuota = "exceeded quota"

// Quotas are those of a model's namespace. A quota that the user may not read, or that has a scope, is left to the API server.
type Quotas struct {
	all []corev1.ResourceQuota
	// pod has the resources with which each Pod of the model counts.
	pod corev1.Pod
}

// ReadQuotas returns the quotas for a model whose weights have fileBytes. c must be a client for config.
func ReadQuotas(ctx context.Context, config *rest.Config, c client.Client, ms *workloadv1alpha1.ModelServing, fileBytes int64) (q Quotas, err error) {
	var list corev1.ResourceQuotaList
	if err := c.List(ctx, &list, client.InNamespace(ms.Namespace)); err != nil && !apierrors.IsForbidden(err) {
		return q, fmt.Errorf("read the quotas: %w", err)
	}
	q.all = slices.DeleteFunc(list.Items, func(quota corev1.ResourceQuota) bool {
		return len(quota.Spec.Scopes) > 0 || quota.Spec.ScopeSelector != nil
	})
	if len(q.all) > 0 {
		q.pod, err = countedPod(ctx, config, c, weightsfetch.WithExpectedBytes(ms, fileBytes))
	}
	return q, err
}

// check returns a Refusal if a quota has no room for all Pods of the model, once its old Pods are gone.
func (q Quotas) check(ctx context.Context, c client.Reader, change Change) error {
	ms := change.Model
	var existing corev1.PodList
	if len(q.all) > 0 && change.Exists {
		switch err := c.List(ctx, &existing, client.InNamespace(ms.Namespace), client.MatchingLabels{naming.LabelModelServing: ms.Name}); {
		case apierrors.IsForbidden(err):
			return nil
		case err != nil:
			return fmt.Errorf("read the model's Pods: %w", err)
		}
	}
	// A Pod that has ended has nothing left to release.
	existing.Items = slices.DeleteFunc(existing.Items, func(pod corev1.Pod) bool { return (&state.Pod{Pod: &pod}).IsFinished() })
	count := int(ptr.Deref(ms.Spec.Replicas, 1) * (1 + ms.Spec.Template.Roles[0].WorkerReplicas))
	need, released := q.needOf(count), usage(existing.Items)
	for _, quota := range q.all {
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

// LackBeside says what a quota lacks for some Pods of the model beside all Pods that exist, as in a surge. It returns "" if no
// quota lacks anything.
func (q Quotas) LackBeside(pods int) string {
	for _, quota := range q.all {
		if name, left := lack(quota.Status, q.needOf(pods), nil); name != "" {
			return fmt.Sprintf("quota %s has %s of %s left", quota.Name, &left, name)
		}
	}
	return ""
}

// needOf returns what a number of the model's Pods take.
func (q Quotas) needOf(pods int) corev1.ResourceList {
	need := usage([]corev1.Pod{q.pod})
	for name, amount := range need {
		amount.Mul(int64(pods))
		need[name] = amount
	}
	return need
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
