package manifest

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

func (c *Choices) chooseScheduler(cluster Cluster) {
	switch {
	case c.Scheduler != "":
	case c.QueueName != "":
		c.Scheduler, c.SchedulerReason = corev1.DefaultSchedulerName, "Kueue admits the Pods, and the default scheduler places them."
	case cluster.HasVolcano && !c.volcanoCanSchedule(cluster):
		c.Scheduler, c.SchedulerReason = corev1.DefaultSchedulerName, cluster.VolcanoIgnoresClaims+"."
	case cluster.HasVolcano:
		c.Scheduler, c.SchedulerReason = podmeta.SchedulerVolcano, "Volcano is installed in the cluster."
	default:
		c.Scheduler, c.SchedulerReason = corev1.DefaultSchedulerName, "Volcano is not installed in the cluster."
	}
	if c.Scheduler == podmeta.SchedulerVolcano && !c.volcanoCanSchedule(cluster) {
		c.Notes = append(c.Notes, cluster.VolcanoIgnoresClaims)
	}
	c.chooseGang(cluster)
}

// volcanoCanSchedule reports whether Volcano can be relied on to allocate the Pods' GPUs.
func (c *Choices) volcanoCanSchedule(cluster Cluster) bool {
	if !c.Layout.Pool.UsesDRA() || cluster.VolcanoIgnoresClaims == "" {
		return true
	}
	// If it is not certain that Volcano ignores DRA claims, an existing model that uses Volcano with DRA keeps Volcano,
	// because switching the scheduler would drop its gang scheduling.
	return !cluster.IsVolcanoCertain && c.existingMechanism() == sizing.DRA && c.existing.Spec.SchedulerName == podmeta.SchedulerVolcano
}

// chooseGang enables Kubernetes' own gang scheduling for a multi-node replica that uses the default scheduler. If Kueue
// admits the Pods, or the cluster lacks that API, it adds a note about how the Pods are scheduled instead.
func (c *Choices) chooseGang(cluster Cluster) {
	switch pods := c.Layout.Nodes; {
	case pods <= 1 || c.Scheduler != corev1.DefaultSchedulerName:
	case c.QueueName != "":
		c.note("Kueue admits the %d Pods together, but it grants quota and not nodes; to reserve nodes for all of them, use Kueue's topology-aware scheduling", pods)
	case cluster.HasKubernetesGangs:
		c.HasGang = true
	case cluster.HasVolcano && !c.volcanoCanSchedule(cluster):
		c.note("the %d Pods are scheduled individually, so some can hold GPUs while the others wait, because %s; "+
			"if Volcano does allocate claims, add --scheduler=volcano", pods, cluster.VolcanoIgnoresClaims)
	default:
		c.note("the %d Pods are scheduled individually, so some can hold GPUs while the others wait; with Volcano, they would be scheduled together or not at all", pods)
	}
}
