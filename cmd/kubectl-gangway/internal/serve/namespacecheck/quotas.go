package namespacecheck

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/footprint"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/internal/words"
)

// Quotas asks the estimate about the quotas of a model's namespace. A quota that the user may not read is left to the API server.
type Quotas struct {
	limits    capacity.Limits
	knowsPods bool
	// pod has the resources with which each Pod of the model counts.
	pod corev1.Pod
}

// QuotasOf returns the quotas for a model whose weights have fileBytes. c must be a client for config.
func QuotasOf(ctx context.Context, config *rest.Config, c client.Client, found nodeinventory.Inventory, ms *workloadv1alpha1.ModelServing, fileBytes int64) (Quotas, error) {
	if !found.Limits.HasQuota(ms.Namespace) {
		return Quotas{}, nil
	}
	pod, err := countedPod(ctx, config, c, initcontainer.WithExpectedBytes(ms, fileBytes))
	return Quotas{limits: found.Limits, knowsPods: found.AllPods || found.Namespace != "", pod: pod}, err
}

// check returns a Refusal if a quota has no room for all Pods of the model, once its old Pods are gone.
func (q Quotas) check(change Change) error {
	ms := change.Model
	self := modelinfo.Of(ms).ID
	q.limits = q.limits.Without(func(pod *corev1.Pod) bool { return change.Exists && capacity.OwnerOf(pod) == self })
	// A model that takes turns sleeps until there is room, and Pods that the user cannot see may be the model's own.
	mayGetAll := UsesSwapping(ms) || change.Exists && !q.knowsPods
	count := footprint.CountPods(ms)
	for _, e := range q.exceeded(count) {
		if mayGetAll {
			e.Used = 0
		}
		if e.IsOver() {
			why := fmt.Sprintf("%s, and %s would need %s", e, words.Count(count, "Pod"), capacity.Format(e.Resource, e.Needed))
			return &Refusal{ms.Namespace, why, "ask for a higher quota, or " + wayPast(string(e.Key))}
		}
	}
	return nil
}

// LackBeside says what a quota lacks for some Pods of the model beside all Pods that exist, as in a surge. It returns "" if no
// quota lacks anything.
func (q Quotas) LackBeside(pods int) string {
	if all := q.exceeded(pods); len(all) > 0 {
		return all[0].String()
	}
	return ""
}

// exceeded leaves out the queues, which refuse no Pod.
func (q Quotas) exceeded(pods int) []capacity.Excess {
	all := q.limits.Exceeded(slices.Repeat([]*corev1.Pod{&q.pod}, pods))
	return slices.DeleteFunc(all, func(e capacity.Excess) bool { return e.Kind != capacity.KindQuota })
}
