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

// Under hostPath, a rollout would stop a replica and then hold its GPUs for a whole download. So each node on which the
// model serves gets a Job first, and the commit stays pending until those have succeeded. That happens once: a node that
// joins later, or that lacks the files of a rollback, downloads in the init container.

// maxNodeJobs is how many nodes download at once. More would mostly run into the rate limit of the hub.
const maxNodeJobs = 10

// nodeState is what WeightsReady would say about one node.
type nodeState struct {
	reason, message string
	// rank is higher for a failure than for a progress, and for that than for a Job that starts.
	rank int
}

// fillNodes runs the Jobs of the nodes for a pending commit, and releases that when no node lacks it. Until then, it
// returns the state of the node that says the most.
func fillNodes(in *Input, record *workloadv1alpha1.WeightsStatus, out *Output) nodeState {
	var serving []string
	if record.HostPath != "" {
		serving = servingNodes(in.Pods)
	}
	missing := slices.DeleteFunc(slices.Clone(serving), func(node string) bool { return slices.Contains(record.Nodes, node) })
	out.add(deleteNodeJobs(in, missing), time.Time{})

	var shown nodeState
	free, before := maxNodeJobs-len(in.NodeJobs()), *record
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
		// The kubelet rejects a Pod that no scheduler has placed, and the engines may have requested the whole node.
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

// servingNodes leaves out those of Pods that are not Ready. A rollout loses nothing there, and the node may be gone.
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

// onNode returns the input for the Job of one node.
func onNode(in *Input, node string, done, total int) *Input {
	on := *in
	on.node = jobNode{name: node, done: done, total: total}
	on.Observed = weightsjob.Observed{Forbidden: in.Forbidden, ByUser: in.ByUser}
	for i := range in.NodeJobs() {
		if o := &in.NodeJobs()[i]; o.Job.Spec.Template.Spec.NodeName == node {
			on.Job, on.JobPod, on.Log = o.Job, o.JobPod, o.Log
		}
	}
	return &on
}

// jobNode is the node that a Job fills, and how many of the model's nodes need none. It is zero for the model's own Job.
type jobNode struct {
	name        string
	done, total int
}

func (in *Input) jobName() string { return weightsjob.NameOnNode(in.Owner, in.node.name) }

// deleteNodeJobs deletes the Jobs of all nodes but some. They are many, so none stays after it has succeeded.
func deleteNodeJobs(in *Input, except []string) (actions []action.Action) {
	for i := range in.NodeJobs() {
		if job := in.NodeJobs()[i].Job; !slices.Contains(except, job.Spec.Template.Spec.NodeName) {
			actions = append(actions, deleteJob(job)...)
		}
	}
	return actions
}

// pinToNode bypasses the scheduler, so that neither a cordon nor the selector of another role keeps the Job from a node
// on which the model runs.
func pinToNode(pod *corev1.PodSpec, node string) {
	pod.NodeName, pod.NodeSelector, pod.Affinity = node, nil, nil
}

func (out *Output) add(actions []action.Action, requeueAt time.Time) {
	out.Actions = append(out.Actions, actions...)
	if out.RequeueAt.IsZero() || !requeueAt.IsZero() && requeueAt.Before(out.RequeueAt) {
		out.RequeueAt = requeueAt
	}
}
