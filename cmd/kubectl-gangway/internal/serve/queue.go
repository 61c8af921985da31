package serve

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/capacitycheck"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/kueueflavors"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/namespacecheck"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

// readQueue reads the ResourceFlavors of the model's Kueue queue, if the model has a queue.
func (r *runner) readQueue(ctx context.Context, m *model.Model, c *manifest.Cluster) (err error) {
	name := manifest.QueueName(m, *c, r.desired)
	if name == "" {
		return nil
	}
	c.Queue, err = kueueflavors.Read(ctx, r.client, client.ObjectKey{Namespace: c.Namespace, Name: name})
	// If Kueue is not installed, the admission webhook reports that later.
	if errors.As(err, &c.UnreadableQueue) || meta.IsNoMatchError(err) {
		return nil
	}
	return err
}

// checkKueue returns admission's warnings about the model's queue, or an error if --queue is set and would have no effect.
func (r *runner) checkKueue(ctx context.Context, d decision) (warnings []string, _ error) {
	if d.QueueName == "" {
		return nil, nil
	}
	config, err := r.Config.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	warnings, err = namespacecheck.QueueWarnings(ctx, config, r.client, d.object)
	if i := slices.IndexFunc(warnings, kueue.CannotAdmit); i >= 0 && d.Queue != nil {
		return nil, fmt.Errorf("--queue=%s cannot be used: %s", d.QueueName, warnings[i])
	}
	return warnings, err
}

// noteKueue runs checkKueue for --dry-run. It prints warnings and errors as notes, so that the manifest is still
// printed. It includes the warnings that applying the manifest to an existing model would cause.
func (r *runner) noteKueue(ctx context.Context, d decision) {
	warnings, err := r.checkKueue(ctx, d)
	if err == nil && d.QueueName != "" {
		var ofUpdate []string
		ofUpdate, err = r.updateWarnings(ctx, d)
		warnings = append(warnings, slices.DeleteFunc(ofUpdate, func(text string) bool { return slices.Contains(warnings, text) })...)
	}
	if err != nil {
		warnings = append(warnings, err.Error())
	}
	r.printNotes(warnings)
}

func (r *runner) updateWarnings(ctx context.Context, d decision) ([]string, error) {
	config, err := r.Config.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	return namespacecheck.QueueWarningsOf(config, r.client, func(dryRun client.Client) error {
		_, _, err := r.writeModel(ctx, d, dryRun)
		return err
	})
}

// keepAffinity keeps an existing model's node affinity if nothing else would change and --overwrite is not set. Otherwise, repeating a
// serve command would fail after the queue's flavors have changed.
func (r *runner) keepAffinity(d *decision, before, after *workloadv1alpha1.ModelServing) {
	if r.overwrite || d.Hardware.Queue == nil || len(before.Spec.Template.Roles) != 1 {
		return
	}
	kept := after.DeepCopy()
	kept.Spec.Template.Roles[0].EntryTemplate.Spec.Affinity = before.Spec.Template.Roles[0].EntryTemplate.Spec.Affinity
	if !equality.Semantic.DeepEqual(kept.Spec, after.Spec) && len(compare(before, kept)) == 0 {
		after.Spec = kept.Spec
		d.Notes = append(d.Notes, "the model's node affinity no longer matches the queue's flavors; to update it, add --overwrite")
	}
}

// withQueue adjusts the input of the capacity check for Kueue. It gives the Pods the tolerations and node labels of
// their flavors, and records whether the queue lacks quota for a replica or for the surge. The before argument is nil
// for a new model.
func (r *runner) withQueue(ctx context.Context, d decision, before *workloadv1alpha1.ModelServing, change capacitycheck.Change) (capacitycheck.Change, error) {
	queue, assigned := d.Hardware.Queue, d.Hardware.Assigned
	if queue == nil {
		return change, nil
	}
	change.Demands.AtEnd.Pods = asAdmitted(change.Demands.AtEnd.Pods, assigned)
	change.Demands.AtFirst.Pods = asAdmitted(change.Demands.AtFirst.Pods, assigned)
	if before == nil {
		return change, nil
	}
	used, err := queue.ReadUsage(ctx, r.client, before)
	if err != nil {
		return change, ifAllowed("the model's Workloads", err)
	}
	requests := d.ReplicaRequests()
	switch {
	case len(used) == 0: // The model has no quota to lose.
	case kueueflavors.Replicas(assigned, requests, kueueflavors.Borrowed, nil) == 0:
		change.QuotaForReplica = d.DescribeQuota(nil)
	case change.QuotaForSurge == "" && len(change.Surge()) > 0 && kueueflavors.Replicas(assigned, requests, kueueflavors.Borrowed, used) == 0:
		change.QuotaForSurge = d.DescribeQuota(used) + ", including what the old Pods use"
	}
	return change, nil
}

func asAdmitted(pods []*corev1.Pod, assigned []kueueflavors.Assignment) (admitted []*corev1.Pod) {
	for _, pod := range pods {
		admitted = append(admitted, kueueflavors.Apply(pod, assigned))
	}
	return admitted
}
