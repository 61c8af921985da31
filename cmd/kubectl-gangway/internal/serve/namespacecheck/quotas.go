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

// Quotas checks a model's Pods against the ResourceQuotas of its namespace. Quotas that the user may not read are left
// to the API server.
type Quotas struct {
	limits    capacity.Limits
	knowsPods bool
	// pod holds the resources that each of the model's Pods counts against a quota.
	pod corev1.Pod
}

// QuotasOf prepares the quota checks for a model's namespace, using the quotas in found. fileBytes is the size of the
// model's weight files. c must be a client for config.
func QuotasOf(ctx context.Context, config *rest.Config, c client.Client, found nodeinventory.Inventory, ms *workloadv1alpha1.ModelServing, fileBytes int64) (Quotas, error) {
	if !found.Limits.HasQuota(ms.Namespace) {
		return Quotas{}, nil
	}
	pod, err := countedPod(ctx, config, c, initcontainer.WithExpectedBytes(ms, fileBytes))
	return Quotas{limits: found.Limits, knowsPods: found.AllPods || found.Namespace != "", pod: pod}, err
}

// check returns a *Refusal if a quota cannot accommodate all of the model's Pods, even after its old Pods are gone.
func (q Quotas) check(change Change) error {
	ms := change.Model
	self := modelinfo.Of(ms).ID
	q.limits = q.limits.Without(func(pod *corev1.Pod) bool { return change.Exists && capacity.OwnerOf(pod) == self })
	// Current usage is ignored in two cases. A model that uses swapping stays scaled to zero until there is capacity,
	// and Pods that the user cannot see may be the model's own.
	mayGetAll := UsesSwapping(ms) || change.Exists && !q.knowsPods
	count := footprint.CountPods(ms)
	for _, e := range q.exceeded(count) {
		if mayGetAll {
			e.Used = 0
		}
		if e.IsOver() {
			why := fmt.Sprintf("%s, and %s would need %s", e, words.Count(count, "Pod"), capacity.Format(e.Resource, e.Needed))
			return &Refusal{ms.Namespace, why, "ask for a higher quota, or " + remedyFor(string(e.Key))}
		}
	}
	return nil
}

// LackBeside describes the first quota that would be exceeded if the given number of the model's Pods ran in addition
// to all existing Pods, as in a rollout's surge. It returns "" if the Pods fit.
func (q Quotas) LackBeside(pods int) string {
	if all := q.exceeded(pods); len(all) > 0 {
		return all[0].String()
	}
	return ""
}

// exceeded returns the ResourceQuota limits that the given number of additional Pods would exceed. Scheduler queues are
// omitted, because they do not reject Pods.
func (q Quotas) exceeded(pods int) []capacity.Excess {
	all := q.limits.Exceeded(slices.Repeat([]*corev1.Pod{&q.pod}, pods))
	return slices.DeleteFunc(all, func(e capacity.Excess) bool { return e.Kind != capacity.KindQuota })
}
