package validating

import (
	"maps"
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// maxRequests is the largest resource quantity that Volcano supports. Volcano counts thousandths of a unit in 64 bits,
// and panics if a gang's requests overflow.
const maxRequests = math.MaxInt64 / 1000

var ruleRequests = newRule(Rule{
	ID: "requests", Effect: Rejects, Field: "spec.template.roles",
	Requirement: "a ServingGroup's total requests for a resource must not exceed 9223372036854775, the maximum that schedulers support",
	Example:     "requests: {cpu: \"9223372036854775807\"}",
	Fix:         "decrease the requests, or the limits, of the resource in the message",
})

func validateRequests(ms *workloadv1alpha1.ModelServing, path *field.Path) field.ErrorList {
	total := corev1.ResourceList{}
	for i := range ms.Spec.Template.Roles {
		r := &ms.Spec.Template.Roles[i]
		replicas := max(int64(ptr.Deref(r.Replicas, 1)), 0)
		addRequests(total, &r.EntryTemplate.Spec, replicas)
		if r.WorkerTemplate != nil {
			addRequests(total, &r.WorkerTemplate.Spec, replicas*max(int64(r.WorkerReplicas), 0))
		}
	}
	var errs field.ErrorList
	for _, name := range slices.Sorted(maps.Keys(total)) {
		if q := total[name]; len(errs) < maxErrors && q.CmpInt64(maxRequests) > 0 {
			errs = append(errs, ruleRequests.invalid(path, q.String(), "decrease the requests for %s", clip(string(name))))
		}
	}
	return errs
}

// addRequests adds the resource requests of all containers in spec, multiplied by pods, to total. A limit without a
// request counts as the request.
func addRequests(total corev1.ResourceList, spec *corev1.PodSpec, pods int64) {
	for _, containers := range [...][]corev1.Container{spec.InitContainers, spec.Containers} {
		for i := range containers {
			r := &containers[i].Resources
			for name, q := range r.Requests {
				addQuantity(total, name, q, pods)
			}
			for name, q := range r.Limits {
				if _, requested := r.Requests[name]; !requested {
					addQuantity(total, name, q, pods)
				}
			}
		}
	}
}

func addQuantity(total corev1.ResourceList, name corev1.ResourceName, q resource.Quantity, times int64) {
	if q.Sign() <= 0 {
		return // The API server rejects negative quantities.
	}
	q = q.DeepCopy()
	q.Mul(times)
	sum := total[name]
	sum.Add(q)
	total[name] = sum
}
