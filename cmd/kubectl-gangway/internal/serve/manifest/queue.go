package manifest

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/kueueflavors"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/weightsurl"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/words"
)

// QueueName returns the LocalQueue that Choose will submit a model to, or "". An existing model stays in its queue unless --queue is set,
// so that omitting the flag does not silently remove the model from its quota.
func QueueName(m *model.Model, cluster Cluster, desired Options) string {
	if desired.Queue != nil {
		return *desired.Queue
	}
	// Kueue does not admit a model that Volcano schedules, so such a model's queue label has no effect.
	existing := cluster.modelServing((&Choices{Options: desired, Model: m}).resourceName())
	if existing == nil || existing.Spec.SchedulerName == podmeta.SchedulerVolcano {
		return ""
	}
	return kueue.QueueOf(existing)
}

func (c Cluster) modelServing(name string) *workloadv1alpha1.ModelServing {
	i := slices.IndexFunc(c.ModelServings, func(ms workloadv1alpha1.ModelServing) bool { return ms.Name == name })
	if i < 0 {
		return nil
	}
	return &c.ModelServings[i]
}

func (c *Choices) chooseQueue(cluster Cluster) error {
	c.QueueName, c.Hardware.Queue = QueueName(c.Model, cluster, c.Options), cluster.Queue
	if c.QueueName != "" && c.Scheduler == podmeta.SchedulerVolcano {
		return fmt.Errorf(`--scheduler=volcano cannot be used, because the model is in the Kueue queue %s: remove --scheduler, or add --queue="" to leave the queue`, c.QueueName)
	}
	const effect = "so the model was sized for all nodes, and its Pods stay Pending if Kueue assigns a flavor with unsuitable nodes"
	switch unreadable := cluster.UnreadableQueue; {
	case unreadable == nil:
	case unreadable.IsForbidden:
		c.note("%v, %s; ask an administrator for permission to get localqueues, clusterqueues and resourceflavors, "+
			"or for the nodeLabels of a flavor, and pass those labels to --node-selector", unreadable, effect)
	default:
		c.note("%v, %s; once it exists, run this command again with --overwrite", unreadable, effect)
	}
	return nil
}

// explainQueue extends a sizing error with the flavors that the model's Kueue queue offers.
func (c *Choices) explainQueue(err error) error {
	q := c.Hardware.Queue
	if q == nil || len(q.Groups) == 0 {
		return err
	}
	return fmt.Errorf("%w; the queue %s offers only %s", err, c.QueueName, kueueflavors.Describe(slices.Concat(q.Groups...)))
}

// ReplicaRequests returns the resources that one replica counts against the quota of its Kueue queue.
func (c *Choices) ReplicaRequests() corev1.ResourceList {
	requests, pods := corev1.ResourceList{}, int64(max(1, c.Layout.Nodes))
	for name, text := range c.Requests {
		quantity, _ := resource.ParseQuantity(text) // The flags have been validated.
		quantity.Mul(pods)
		requests[corev1.ResourceName(name)] = quantity
	}
	requests[corev1.ResourcePods] = *resource.NewQuantity(pods, resource.DecimalSI)
	if !c.CPU {
		requests[c.Layout.Pool.QuotaName()] = *resource.NewQuantity(int64(c.Layout.GPUs), resource.DecimalSI)
	}
	return requests
}

// DescribeQuota describes the queue's scarcest resource for the model: how much of it one replica needs, and the quota
// in each of the model's flavors. The used argument is quota that does not count as available.
func (c *Choices) DescribeQuota(used kueueflavors.Usage) string {
	requests, assigned := c.ReplicaRequests(), c.Hardware.Assigned
	replicas := func(name corev1.ResourceName) int {
		return kueueflavors.Replicas(assigned, corev1.ResourceList{name: requests[name]}, kueueflavors.Borrowed, used)
	}
	var scarcest corev1.ResourceName
	for name := range requests {
		if scarcest == "" || cmp.Or(cmp.Compare(replicas(name), replicas(scarcest)), cmp.Compare(scarcest, name)) < 0 {
			scarcest = name
		}
	}
	var quotas []string
	for _, f := range kueueflavors.Of(assigned) {
		if quota, isCovered := f.Quotas[scarcest]; isCovered {
			quotas = append(quotas, fmt.Sprintf("%s in the flavor %s", quota, f.Name))
		}
	}
	request := requests[scarcest]
	return fmt.Sprintf("each replica needs %s %s, and the ClusterQueue %s has %s", &request, scarcest, c.Hardware.Queue.ClusterQueue, words.Join(quotas))
}

// noteFlavors adds a note if the flavor's nodes are only assumed, or if Kueue could assign an unsuitable flavor.
func (c *Choices) noteFlavors() {
	hardware := c.Hardware
	assigned := kueueflavors.Of(hardware.Assigned)
	if len(assigned) == 0 {
		return
	}
	hardware.Tolerated = c.Tolerated()
	switch unsuitable := hardware.UnsuitableFlavors(c.terms); {
	case c.Layout.Pool.IsAssumed:
		c.note("serve assumes that these nodes belong to %s; to use another flavor, pass its labels to --node-selector", kueueflavors.Describe(assigned))
	case len(unsuitable) > 0:
		c.note("Kueue can also assign %s, and a node affinity cannot prevent that; the Pods would then stay Pending, because they need the tolerations of %s; "+
			"pass the keys of those tolerations to --tolerate, or ask an administrator to give the flavors distinct nodeLabels",
			kueueflavors.Describe(unsuitable), kueueflavors.Describe(assigned))
	}
}

// noteQuota adds a note if the queue can never grant the quota that the model needs, or must borrow it. It must run after the requests and
// HasSurge are final.
func (c *Choices) noteQuota() {
	q, assigned := c.Hardware.Queue, c.Hardware.Assigned
	if q == nil {
		return
	}
	pool, requests, replicas := c.Layout.Pool, c.ReplicaRequests(), c.replicas()
	if c.Replicas == nil && c.existing != nil {
		replicas = int(ptr.Deref(c.existing.Spec.Replicas, 1))
	}
	most := kueueflavors.Replicas(assigned, requests, kueueflavors.Borrowed, nil)
	switch {
	case !c.CPU && !pool.UsesDRA() && !q.Covers(pool.Resource):
		c.note("the ClusterQueue %s does not cover %s, and none of its flavors has other suitable GPUs, so Kueue admits the Pods only if its configuration "+
			"transforms or excludes that resource; add the resource to the ClusterQueue, or use another queue", q.ClusterQueue, pool.Resource)
	case most == 0:
		c.note("Kueue cannot admit the model: %s; raise that quota, or use another queue or a smaller model", c.DescribeQuota(nil))
	case most < replicas:
		c.note("Kueue can admit only %d of the %d replicas: %s; raise that quota, or lower --replicas", most, replicas, c.DescribeQuota(nil))
	case most == replicas && c.HasSurge:
		c.note("an update starts an additional replica first, which Kueue cannot admit: %s; before an update, raise that quota or add --allow-downtime",
			c.DescribeQuota(nil))
	case kueueflavors.Replicas(assigned, requests, kueueflavors.Nominal, nil) < replicas:
		c.note("the model needs more than the nominal quota of the ClusterQueue %s in %s, so it runs only while the cohort lends quota, "+
			"and the lender may preempt it", q.ClusterQueue, kueueflavors.Describe(kueueflavors.Of(assigned)))
	}
}

// These constants are rough figures for estimating how long a Pod takes to become Ready.
const (
	// podsReadyTimeout is the default of Kueue's waitForPodsReady.timeout.
	podsReadyTimeout = 30 * time.Minute
	// startupOverhead covers the image pull, and the engine's compilation and warm-up.
	startupOverhead = 10 * time.Minute
	// downloadRate and loadRate are the assumed speeds of downloading and loading the weights, in bytes per second.
	downloadRate, loadRate = 100e6, 400e6
)

// noteSlowStartup warns if Kueue may evict the Pods before they become Ready. A download to a PersistentVolumeClaim
// does not count toward the time, because it finishes before the Pods are created.
func (c *Choices) noteSlowStartup() {
	at := func(rate float64) time.Duration { return time.Duration(c.Model.FileBytes/rate) * time.Second }
	cached := startupOverhead + at(loadRate)
	total, work := cached, "load"
	if c.Claim == "" && c.Source.Scheme != weightsurl.PVC {
		total, work = cached+at(downloadRate), "download and load"
	}
	if c.QueueName == "" || total <= podsReadyTimeout {
		return
	}
	fix := fmt.Sprintf("set waitForPodsReady.timeout to %.0fh in Kueue's configuration", math.Ceil(2*total.Hours()))
	if cached <= podsReadyTimeout && !c.Source.IsOwn() {
		fix = "use --claim to download the weights before the Pods start, or " + fix
	}
	c.note("by default, Kueue evicts Pods that are not Ready within %.0f minutes, and a Pod can need about %.0f minutes to %s %s, "+
		"so the model might never start; %s", podsReadyTimeout.Minutes(), total.Minutes(), work, sizing.Size(c.Model.FileBytes), fix)
}
