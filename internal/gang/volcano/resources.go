package volcano

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
)

// addRequests adds to sum the resource requests of a role's required replicas, including entry and worker Pods. It
// computes them in the same way as the scheduler.
func addRequests(sum corev1.ResourceList, role *workloadv1alpha1.Role, required int32) {
	add(sum, podRequests(&role.EntryTemplate), int64(required))
	if role.WorkerReplicas > 0 && role.WorkerTemplate != nil {
		add(sum, podRequests(role.WorkerTemplate), int64(required)*int64(role.WorkerReplicas))
	}
}

func add(sum, each corev1.ResourceList, times int64) {
	for name, quantity := range each {
		total := sum[name]
		quantity.Mul(times)
		total.Add(quantity)
		if !total.IsZero() {
			sum[name] = withoutCachedString(total)
		}
	}
}

// withoutCachedString returns q without its cached string form, so that equal sums are equal as Go values. Negating a
// quantity clears that cache, so q is negated twice.
func withoutCachedString(q resource.Quantity) resource.Quantity {
	q.Neg()
	q.Neg()
	return q
}

func podRequests(t *workloadv1alpha1.PodTemplateSpec) corev1.ResourceList {
	return capacity.RequestList(&corev1.Pod{Spec: t.Spec})
}
