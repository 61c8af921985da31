package explain

import (
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/duration"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/internal/badnodemoves"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/swapstartup"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// nodesOfReplicas returns all findings about the nodes on which the given role replicas run.
func (x *explanation) nodesOfReplicas(replicas ...*state.Replica) []Finding {
	findings := x.nodeFindings(podsOf(replicas...))
	for _, r := range replicas {
		if !r.Available {
			findings = append(findings, x.failedStarts(r)...)
		}
	}
	return findings
}

// nodesOfDeployment returns all findings about the nodes on which the given VLLMService Pods run. all must contain
// every Pod of that model.
func (x *explanation) nodesOfDeployment(pods, all []*corev1.Pod) []Finding {
	findings := x.nodeFindings(pods)
	for _, pod := range sorted(pods) {
		p := x.blockers.Pod(pod)
		failures := swapstartup.EngineFailures([]*state.Pod{p})
		if len(failures) > 0 && !p.IsFinished() && anyHasServed(all, pod, appsv1.DefaultDeploymentUniqueLabelKey) {
			findings = append(findings, failingNode(failures[0]))
		}
	}
	return findings
}

// anyHasServed reports whether any of the given Pods is or has been Ready. It considers only the Pods that have the
// same values for the given labels as the Pod in the like argument.
func anyHasServed(pods []*corev1.Pod, like *corev1.Pod, labels ...string) bool {
	return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		differs := func(label string) bool { return pod.Labels[label] != like.Labels[label] }
		return !slices.ContainsFunc(labels, differs) && (&state.Pod{Pod: pod, Ready: podstate.IsReady(pod)}).HasBeenReady()
	})
}

// failedStarts explains why a role replica fails to start on its node. It relies on the replica's record in
// status.failedStarts, because the user may not be able to read the nodes that the manager sees. A revision that has
// never served is explained by nodeOfUnproven instead.
func (x *explanation) failedStarts(r *state.Replica) []Finding {
	record := x.failedStartsOf(r)
	findings, failures := x.pastMoves(&record), swapstartup.EngineFailures(r.Pods)
	if len(failures) == 0 || !x.mayBeTheNode(r, &record) {
		return findings
	}
	failure := badnodemoves.Suspect(record.Nodes, x.ms.Status.AvoidedNodes, failures)
	f, blamesNode := failingNode(failure), !exitlog.IsUnrelatedToNode(errorOf(failure))
	moveIt := "moves " + describeUnit(r.ID) + " of " + r.Group.Name + " to another node"
	switch {
	case !modelinfo.LeavesFailingNodes(&x.ms.Spec):
		if blamesNode {
			f.Advice += "; to have Gangway move the replica automatically, set spec.template.leaveFailingNodes: true"
		}
	case len(record.Nodes) == 0: // The manager does not count failed startups for a role without an engine.
		return findings
	case record.State == workloadv1alpha1.ReasonNoOtherNode:
		f.Next = []Step{{Action: moveIt, WaitsFor: "another Ready node that matches its selectors, tolerations and devices"}}
		f.Advice = adviceFor(errorOf(failure), "add a matching node, or repair this one; to list the nodes, run kubectl gangway gpus -o wide")
	case record.State == workloadv1alpha1.ReasonNoCapacity:
		f.Why = append(f.Why, "Gangway found no free capacity for the replica on other nodes, so the replica restarts in place and keeps its GPUs")
		f.Next = []Step{{Action: moveIt, WaitsFor: "free capacity on another node"}}
		f.Advice = adviceFor(errorOf(failure), x.adviceForCapacity())
	case record.State == workloadv1alpha1.ReasonMoving && modelinfo.HasFailedEnough(&record):
		f.Next = []Step{{Action: moveIt, WaitsFor: "its replacement replica to serve"}}
		f.Advice = adviceFor(errorOf(failure), "if the replacement starts, keep other Pods off the node with kubectl cordon "+f.Names[0])
	case record.State == workloadv1alpha1.ReasonAnotherReplicaMoves:
		f.Next = []Step{{Action: moveIt, WaitsFor: "another replica to finish moving, because only one replica moves at a time"}}
	default:
		when := fmt.Sprintf(" after %d failed startups on the current node, if another node has capacity", modelinfo.MaxFailedStarts)
		f.Next = []Step{{Action: moveIt + when}}
	}
	f.Why = slices.Concat(f.Why, x.rejectedReplacement(), x.swapToOtherNode(failure))
	return append(findings, f)
}

// swapToOtherNode returns a sentence that says when model swapping will find another node for a model with no serving
// replica. It returns nil if swapping does not apply.
func (x *explanation) swapToOtherNode(failure swapstartup.EngineFailure) []string {
	isExhausted := func(r workloadv1alpha1.FailedStartsStatus) bool {
		return len(badnodemoves.Nodes(r.Moves)) >= modelinfo.MaxMoves
	}
	mayMove := modelinfo.LeavesFailingNodes(&x.ms.Spec) && !slices.ContainsFunc(x.ms.Status.FailedStarts, isExhausted)
	isSwappableAndDown := modelinfo.UsesSwapping(x.snapshot.Route.ScaleToZero) && x.plan.Status.ServingReplicas == 0
	if !mayMove || !isSwappableAndDown || exitlog.IsUnrelatedToNode(errorOf(failure)) {
		return nil
	}
	why := "when this model gets a request, Gangway swaps out an idle model on another node if necessary"
	if next := facts.SwapState(&x.snapshot.Route).Failure.NextExclusion; next.After(x.Now) {
		why += ", but not before " + next.Format(time.RFC3339) + ", because its last swap failed too; kubectl gangway restart ends that backoff"
	}
	return []string{why}
}

// rejectedReplacement explains why a replacement replica has no Pods. If a quota rejects other Pods too, failedWrites reports it.
func (x *explanation) rejectedReplacement() []string {
	c := meta.FindStatusCondition(x.ms.Status.Conditions, workloadv1alpha1.ConditionProgressing)
	if c == nil || c.Reason != workloadv1alpha1.ReasonQuotaExceeded || len(x.plan.Sequences) == 0 || len(x.failedWrites()) > 0 {
		return nil
	}
	return []string{"a quota rejects the replacement replica, so no pending Pod requests a node from a node autoscaler: " + c.Message}
}

// adviceForCapacity returns advice for a failing replica that no other node has capacity for. It does not suggest
// deleting the Pod, because a pending Pod could then take its GPUs.
func (x *explanation) adviceForCapacity() string {
	advice := "free up GPUs on another node, or add a node"
	if len(x.plan.Status.StandIns) == 0 {
		advice += "; if you use a node autoscaler, set or raise maxSurge so that a pending replacement replica requests a node"
	}
	return advice + "; to list the free GPUs, run kubectl gangway gpus"
}

func (x *explanation) failedStartsOf(r *state.Replica) workloadv1alpha1.FailedStartsStatus {
	for _, record := range x.ms.Status.FailedStarts {
		if record.Group == r.Group.Name && record.RoleID == r.ID {
			return record
		}
	}
	return workloadv1alpha1.FailedStartsStatus{}
}

// nodeOfUnproven returns a finding about the node of role replicas that fail to start, but are not moved because their
// revision has never served. The revision is the more likely cause, so this finding belongs after the advice to read
// the logs, and is omitted if the replicas fail on several nodes.
func (x *explanation) nodeOfUnproven(replicas ...*state.Replica) []Finding {
	var suspects []swapstartup.EngineFailure
	for _, r := range replicas {
		record := x.failedStartsOf(r)
		if record.State != workloadv1alpha1.ReasonRevisionUnproven && !x.isPartlyProven(r, &record) {
			continue
		}
		if failures := swapstartup.EngineFailures(r.Pods); len(failures) > 0 {
			suspects = append(suspects, badnodemoves.Suspect(record.Nodes, x.ms.Status.AvoidedNodes, failures))
		}
	}
	isElsewhere := func(other swapstartup.EngineFailure) bool {
		return other.Pod.Spec.NodeName != suspects[0].Pod.Spec.NodeName
	}
	if len(suspects) == 0 || slices.ContainsFunc(suspects, isElsewhere) || exitlog.IsUnrelatedToNode(errorOf(suspects[0])) {
		return nil
	}
	f, swap := failingNode(suspects[0]), x.swapToOtherNode(suspects[0])
	f.Why = []string{
		fmt.Sprintf("the engine in Pod %s fails to start on this node", suspects[0].Pod.Name),
		"Gangway does not move the Pod, because its revision has not served on any node yet and may itself be the cause",
		describeError(errorOf(suspects[0])),
	}
	switch {
	case swap != nil:
		f.Why[1] = swap[0]
	case len(x.ms.Status.FailedStarts) == 0:
		f.Why[1] = "Gangway does not move the Pod, because spec.template.leaveFailingNodes is off"
	}
	return []Finding{f}
}

// isPartlyProven reports whether a replica is unavailable, and only a Pod of another role suggests that its revision
// has served. It applies to models without leaveFailingNodes, because their status does not record whether a canary has
// served.
func (x *explanation) isPartlyProven(r *state.Replica, record *workloadv1alpha1.FailedStartsStatus) bool {
	return !modelinfo.LeavesFailingNodes(&x.ms.Spec) && !r.Available && len(r.Pods) > 0 && !x.mayBeTheNode(r, record) &&
		anyHasServed(x.snapshot.Pods, r.Pods[0].Pod, names.LabelRevision, names.LabelEntry)
}

func (x *explanation) mayBeTheNode(r *state.Replica, record *workloadv1alpha1.FailedStartsStatus) bool {
	if isRecorded := record.Group != ""; isRecorded {
		return record.State != workloadv1alpha1.ReasonRevisionUnproven && len(record.Moves) < modelinfo.MaxMoves
	}
	servedLast := names.RevisionHash(x.ms.Name, x.ms.Status.LastServedRevision) == r.Revision
	return servedLast || anyHasServed(x.snapshot.Pods, r.Pods[0].Pod, names.LabelRevision, names.LabelRole, names.LabelEntry)
}

func failingNode(failure swapstartup.EngineFailure) Finding {
	pod, node := failure.Pod, failure.Pod.Spec.NodeName
	return Finding{
		Subject: "Node", Names: []string{node}, State: "failed startups",
		Why: []string{
			fmt.Sprintf("the engine in Pod %s fails to start on this node, although its revision has served before", pod.Name),
			describeError(errorOf(failure)),
		},
		Advice: adviceFor(errorOf(failure), moveByHand(pod.Pod)),
	}
}

// errorOf returns the error that keeps an engine from starting. If a Secret or ConfigMap has gone missing since the
// engine's last exit, it returns that error instead of the exit.
func errorOf(failure swapstartup.EngineFailure) string {
	for _, c := range failure.Pod.Status.ContainerStatuses {
		if waiting := c.State.Waiting; waiting != nil && waiting.Reason == "CreateContainerConfigError" {
			return fmt.Sprintf("%s: %.300s", waiting.Reason, words.Printable(waiting.Message))
		}
	}
	return failure.Exit
}

func describeError(text string) string { return "the last startup on this node failed with " + text }

// adviceFor returns the advice in the aboutNode argument, unless errorText shows that the node is not the cause. In
// that case, it advises fixing the error.
func adviceFor(errorText, aboutNode string) string {
	if exitlog.IsUnrelatedToNode(errorText) {
		return "the error points to the model's configuration or to a service that it depends on, not to the node; fix that error if it persists"
	}
	return aboutNode
}

func (x *explanation) failsToStart(pod *corev1.Pod) bool {
	return len(swapstartup.EngineFailures([]*state.Pod{x.blockers.Pod(pod)})) > 0
}

func moveByHand(pod *corev1.Pod) string {
	return fmt.Sprintf("if the node is the cause, run kubectl cordon %s, and then kubectl delete pod -n %s %s", pod.Spec.NodeName, pod.Namespace, pod.Name)
}

// pastMoves returns a finding about the nodes that a replica has been moved off since it last served.
func (x *explanation) pastMoves(record *workloadv1alpha1.FailedStartsStatus) []Finding {
	if len(record.Moves) == 0 {
		return nil
	}
	replica, last := describeUnit(record.RoleID)+" of "+record.Group, record.Moves[len(record.Moves)-1]
	f, errors := Finding{Subject: "Node", Names: badnodemoves.Nodes(record.Moves)}, errorsOfMoves(record.Moves...)
	if record.State == workloadv1alpha1.ReasonMovingHasNotHelped {
		f.State = "moving did not help"
		f.Why = []string{fmt.Sprintf("%s still fails to start after %s, so Gangway does not move it again", replica, words.Count(len(record.Moves), "move"))}
		f.Why = append(f.Why, errors...)
		f.Advice = "the node is probably not the cause; check the engine's log: kubectl gangway debug ms/" + x.ms.Name
		if len(f.Names) == 1 && !exitlog.IsUnrelatedToNode(last.Error) {
			f.Advice = "the scheduler chose this node again; free up capacity on other nodes, run kubectl cordon " + last.Node + ", and delete the replica's Pods"
		}
		return []Finding{f}
	}
	f.State = "replica moved after failed startups"
	f.Why = []string{fmt.Sprintf("%s was recreated %s ago and now prefers other nodes (move %d of at most %d)",
		replica, duration.HumanDuration(x.Now.Sub(last.Time.Time)), len(record.Moves), modelinfo.MaxMoves)}
	f.Why = append(f.Why, errors...)
	f.Advice = adviceFor(last.Error, "if the replica starts elsewhere, keep other Pods off the node with kubectl cordon "+last.Node)
	return []Finding{f}
}

// errorsOfMoves returns a sentence about the startup error that caused each move, omitting consecutive duplicates.
// Moves that Gangway 0.7.0 recorded do not include an error.
func errorsOfMoves(all ...workloadv1alpha1.MoveStatus) (sentences []string) {
	for _, move := range all {
		if move.Error != "" {
			sentences = append(sentences, fmt.Sprintf("the last startup on node %s failed with %s", move.Node, words.Printable(move.Error)))
		}
	}
	return slices.Compact(sentences)
}

// avoidedNodes returns findings about the nodes that replicas were moved off. These nodes may still need a repair, even
// though the model is serving again or is scaled to zero.
func (x *explanation) avoidedNodes() (findings []Finding) {
	add := func(move workloadv1alpha1.MoveStatus, consequence string) {
		why := fmt.Sprintf("a replica was moved off this node %s ago, and %s", duration.HumanDuration(x.Now.Sub(move.Time.Time)), consequence)
		findings = append(findings, Finding{
			Subject: "Node", Names: []string{move.Node}, State: "replica moved after failed startups",
			Why:    append([]string{why}, errorsOfMoves(move)...),
			Advice: adviceFor(move.Error, "until you have checked its GPUs, keep other Pods off the node with kubectl cordon "+move.Node),
		})
	}
	for _, move := range x.plan.Status.AvoidedNodes {
		add(move, "the model's new Pods prefer other nodes for one day")
	}
	if meta.IsStatusConditionTrue(x.plan.Status.Conditions, workloadv1alpha1.ConditionAsleep) {
		for _, record := range x.plan.Status.FailedStarts {
			for _, move := range record.Moves {
				add(move, "the replica has not served on any node since")
			}
		}
	}
	return findings
}
