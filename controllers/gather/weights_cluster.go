package gather

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

// maxNodesWithPods limits the requests for one Job. On further nodes, the Job does not know whether GPUs are free.
const maxNodesWithPods = 32

// quotaReader is a reader of downloads that also watches quotas.
type quotaReader interface {
	IsQuotaFull(ctx context.Context, namespace string) bool
}

// addCluster reads what a download needs only before it starts: the nodes for its Job, or why that Job is late. The plan
// can do without any of it, so an error is only logged.
func (r weightsReader) addCluster(ctx context.Context, o *weightsjob.Observed, spec *workloadv1alpha1.WeightsSpec, namespace string, mayNeedJob bool) {
	if o.Job == nil {
		r.addNodes(ctx, o, spec, namespace, mayNeedJob)
		return
	}
	if quotas, ok := r.downloads.(quotaReader); ok {
		o.QuotaIsFull = quotas.IsQuotaFull(ctx, o.Job.Namespace)
	}
	hasStarted := o.Job.Status.Succeeded+o.Job.Status.Failed > 0 || o.JobPod != nil && o.JobPod.Status.Phase != corev1.PodPending
	if hasStarted || time.Since(o.Job.CreationTimestamp.Time) < weightsjob.StartGrace/2 {
		return
	}
	if weightsjob.IsUnbound(o.Claim) {
		o.ClaimWarning = r.lastWarning(ctx, o.Claim)
	}
	if o.JobPod != nil {
		o.Warning = r.lastWarning(ctx, o.JobPod)
	} else {
		o.Warning = r.lastWarning(ctx, o.Job)
	}
}

func (r weightsReader) addNodes(ctx context.Context, o *weightsjob.Observed, spec *workloadv1alpha1.WeightsSpec, namespace string, mayNeedJob bool) {
	budget := 0
	switch {
	case weightsjob.BindsToANode(o.Claim):
		budget, namespace = maxNodesWithPods, metav1.NamespaceAll
	case mayNeedJob && (spec.ClaimName == "" || weightsjob.IsShared(o.Claim)): // It does not matter which GPUs are free.
	default:
		return
	}
	dra, err := nodeinventory.ReadDevices(ctx, r.live, namespace)
	if err != nil {
		log.FromContext(ctx).V(1).Info("The DRA devices for a download cannot be read", "error", err)
	}
	o.SetNodes(r.readNodes(ctx, dra, budget))
	o.PerNode.DRA = dra
}

// readNodes also reads the Pods of as many nodes with GPUs as the budget allows.
func (r weightsReader) readNodes(ctx context.Context, dra *capacity.DRA, budget int) (nodes []weightsjob.Node) {
	var all corev1.NodeList
	r.list(ctx, &all, fromWatchCache())
	for i := range all.Items {
		node := weightsjob.Node{Node: &all.Items[i]}
		if budget > 0 && capacity.HasDevices(dra, node.Node) {
			budget--
			var pods corev1.PodList
			node.KnowsPods = r.list(ctx, &pods, fromWatchCache(), client.MatchingFields{"spec.nodeName": node.Name})
			node.Pods = pods.Items
		}
		nodes = append(nodes, node)
	}
	return nodes
}

// lastWarning returns the message of the latest warning among the Events of an object, or "".
func (r weightsReader) lastWarning(ctx context.Context, about client.Object) string {
	var events corev1.EventList
	r.list(ctx, &events, client.InNamespace(about.GetNamespace()),
		client.MatchingFields{"involvedObject.uid": string(about.GetUID()), "type": corev1.EventTypeWarning})
	if len(events.Items) == 0 {
		return ""
	}
	return slices.MaxFunc(events.Items, func(a, b corev1.Event) int { return a.LastTimestamp.Compare(b.LastTimestamp.Time) }).Message
}

func (r weightsReader) list(ctx context.Context, into client.ObjectList, options ...client.ListOption) (ok bool) {
	err := r.live.List(ctx, into, options...)
	if err != nil {
		log.FromContext(ctx).V(1).Info("The surroundings of a download cannot be read", "error", err)
	}
	return err == nil
}

func fromWatchCache() client.ListOption {
	return &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}}
}
