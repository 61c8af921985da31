package weights

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/action"
)

// With weights.hostPath, a rollout would stop a replica and then occupy its GPUs for a whole download. Each node on
// which the model serves therefore gets a download Job first, and the commit stays pending until those Jobs have
// succeeded. That happens only once. On a node that joins later, or that lacks the files for a rollback, the Pod's init
// container downloads the files.

// maxNodeJobs is how many nodes download the weights at the same time. More Jobs would mostly run into the Hugging Face
// Hub's rate limit.
const maxNodeJobs = 10

// nodeState is the reason and the message that the WeightsReady condition would have for the download on one node.
type nodeState struct {
	reason, message string
	// rank selects the node to report. It is highest for a Job that has failed, is blocked or is waiting for Kueue,
	// lower for a download in progress, and lowest for a Job that is starting.
	rank int
}

// downloadToNodes runs a download Job for the pending commit on each node on which the model serves, and makes the
// commit available to Pods once all of these nodes have the files. Until then, it returns the state of the node that is
// most important to report, such as a node with a failure.
func downloadToNodes(in *Input, record *workloadv1alpha1.WeightsStatus, out *Output) nodeState {
	var serving []string
	if record.HostPath != "" {
		serving = servingNodes(in.Pods)
	}
	missing := slices.DeleteFunc(slices.Clone(serving), func(node string) bool { return slices.Contains(record.Nodes, node) })
	out.add(deleteNodeJobs(in, missing), time.Time{})

	var shown nodeState
	free, before := maxNodeJobs-len(in.NodeJobs), *record
	for _, node := range missing {
		on := onNode(in, node, len(serving)-len(missing), len(serving))
		own := before
		var a attempt
		if on.Job == nil {
			free--
		}
		if on.Job != nil || free >= 0 {
			a = runJob(on, &own, out)
		}
		if record.LastJobTime == nil || record.LastJobTime.Before(own.LastJobTime) {
			record.LastJobTime = own.LastJobTime
		}
		if a.phase == succeeded {
			record.Nodes = slices.Concat([]string{node}, record.Nodes)
			continue
		}
		record.Failures = max(record.Failures, own.Failures)
		if state := describeNode(on, &own, &a); state.rank > shown.rank {
			shown = state
		}
	}
	if shown.reason == "" {
		record.Commit, record.PendingCommit, record.Failures = record.PendingCommit, "", 0
	}
	return shown
}

func describeNode(on *Input, record *workloadv1alpha1.WeightsStatus, a *attempt) nodeState {
	reason, message := describe(on, record, a)
	if on.JobPod != nil && strings.HasPrefix(on.JobPod.Status.Reason, "OutOf") {
		// This Pod bypasses the scheduler, so the kubelet rejects it if it does not fit. The engines may have requested
		// the whole node.
		message += ". To make the Job fit alongside the engines, lower the requests in weights.jobPod.resources"
	}
	state := nodeState{reason: reason, message: message, rank: 1}
	switch {
	case a.phase == failed, a.phase == blocked, a.phase == queued:
		state.rank = 3
	case a.isFetching():
		state.rank = 2
	}
	return state
}

// servingNodes returns the sorted names of the nodes on which Pods have loaded the model. It omits the nodes of other
// Pods, because a rollout loses nothing there, and the node may be gone.
func servingNodes(pods []*corev1.Pod) (nodes []string) {
	for _, pod := range pods {
		isLoaded := podstate.IsReady(pod) || podstate.HasLostReadiness(pod)
		if isLoaded && pod.DeletionTimestamp == nil && pod.Spec.NodeName != "" {
			nodes = append(nodes, pod.Spec.NodeName)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// onNode returns a copy of the input for planning one node's download Job. done and total count the model's nodes for
// the status message.
func onNode(in *Input, node string, done, total int) *Input {
	on := *in
	on.node = jobNode{name: node, done: done, total: total}
	on.Observed = weightsjob.Observed{Forbidden: in.Forbidden, ByUser: in.ByUser}
	for i := range in.NodeJobs {
		if o := &in.NodeJobs[i]; o.Job.Spec.Template.Spec.NodeName == node {
			on.Job, on.JobPod, on.Log = o.Job, o.JobPod, o.Log
		}
	}
	return &on
}

// jobNode names the node to which a Job downloads the weights. The total field counts the model's nodes, and the done
// field counts the ones that already have the files. The model's main Job has the zero jobNode.
type jobNode struct {
	name        string
	done, total int
}

func (in *Input) jobName() string { return weightsjob.NameOnNode(in.Owner, in.node.name) }

// deleteNodeJobs deletes the per-node download Jobs, except on the listed nodes. There can be many of these Jobs, so
// they are not kept after they succeed.
func deleteNodeJobs(in *Input, except []string) (actions []action.Action) {
	for i := range in.NodeJobs {
		if job := in.NodeJobs[i].Job; !slices.Contains(except, job.Spec.Template.Spec.NodeName) {
			actions = append(actions, deleteJob(job)...)
		}
	}
	return actions
}

// pinToNode assigns a Job's Pod directly to a node. It bypasses the scheduler, so that neither a cordon nor another
// role's node selector keeps the Job off a node on which the model runs.
func pinToNode(pod *corev1.PodSpec, node string) {
	pod.NodeName, pod.NodeSelector, pod.Affinity = node, nil, nil
}

func (out *Output) add(actions []action.Action, requeueAt time.Time) {
	out.Actions = append(out.Actions, actions...)
	if out.RequeueAt.IsZero() || !requeueAt.IsZero() && requeueAt.Before(out.RequeueAt) {
		out.RequeueAt = requeueAt
	}
}
