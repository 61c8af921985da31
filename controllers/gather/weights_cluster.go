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
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

// maxNodesWithPods is the maximum number of nodes whose Pods are listed to place one download Job, which limits the API
// requests. For any further node, it is unknown whether GPUs are free.
const maxNodesWithPods = 32

// quotaReader is an optional interface of the Downloads reader. It reports whether a namespace has reached its quota of
// Jobs or Pods.
type quotaReader interface {
	IsQuotaFull(ctx context.Context, namespace string) bool
}

// addCluster adds the cluster state that affects a download Job. Before the Job exists, that is the candidate nodes.
// Afterwards, it is whether the quota is full and why the Job is slow to start. The planner can do without all of this,
// so errors are only logged.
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
	case mayNeedJob && (spec.ClaimName == "" || weightsjob.IsShared(o.Claim)): // The nodes are needed, but it does not matter which GPUs are free.
	default:
		return
	}
	dra, err := nodeinventory.ReadDevices(ctx, r.live, namespace)
	if err != nil {
		log.FromContext(ctx).V(1).Info("The DRA devices for a download cannot be read", "error", err)
	}
	o.Nodes, o.DRA = r.readNodes(ctx, dra, budget), dra
}

// readNodes returns all Nodes. For Nodes with GPUs, it also reads the Pods that run on them. The budget argument is the
// maximum number of Nodes whose Pods are read.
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

// lastWarning returns the message of the latest Warning Event about an object, or "" if there is none. It ignores
// FailedScheduling Events, which remain after a Pod is scheduled. Until then, the PodScheduled condition has the reason.
func (r weightsReader) lastWarning(ctx context.Context, about client.Object) string {
	var events corev1.EventList
	r.list(ctx, &events, client.InNamespace(about.GetNamespace()),
		client.MatchingFields{"involvedObject.uid": string(about.GetUID()), "type": corev1.EventTypeWarning})
	warnings := slices.DeleteFunc(events.Items, func(e corev1.Event) bool { return e.Reason == "FailedScheduling" })
	if len(warnings) == 0 {
		return ""
	}
	return slices.MaxFunc(warnings, func(a, b corev1.Event) int { return podstate.LastSeen(&a).Compare(podstate.LastSeen(&b)) }).Message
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
