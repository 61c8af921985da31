package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/internal/podstoschedule"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// This file adds a capacity estimate to the findings about replicas that are waiting for nodes.

// pendingReplica is a replica for which the scheduler has found no nodes. The replica is a ServingGroup or a
// VLLMService's Pod.
type pendingReplica struct {
	finding Finding
	// pods are the Pods that must be scheduled together. fewest is the subset that makes up one replica of each role.
	pods, fewest []*corev1.Pod
	// obstacles are the causes other than a lack of nodes, such as a full queue.
	obstacles gang.Obstacles
	// blamesQueue is true if the finding's first cause is a problem with the scheduler queue.
	blamesQueue bool
	// replaced is set only if this is a surge replica. It lists the old Pods that the rollout keeps until this replica
	// serves.
	replaced []*corev1.Pod
	// isModelShort is true if some of the replicas that the spec requires lack nodes too. They use up maxUnavailable,
	// so the rollout could not stop an old replica first.
	isModelShort bool
	// isServing is true for a ServingGroup that lacks only some of its role replicas.
	isServing bool
	// replacementWait says what the replica is waiting for if it is a replacement replica, and is nil otherwise.
	replacementWait *action.Wait
	// ownSelector is the Pod template's own nodeSelector, without the labels that Kueue has added to the first Pod.
	ownSelector map[string]string
}

// pendingGroup describes a ServingGroup that is waiting for nodes. It returns false if the group is not waiting, or has
// a problem other than a lack of nodes. The shown argument is the problem that the finding f describes.
func (x *explanation) pendingGroup(g *plan.GroupState, f Finding, shown podproblem.Problem) (pendingReplica, bool) {
	isIgnored := problemOfGroup(g).Cause == podproblem.IgnoredByScheduler
	hasOtherProblem := g.Problem != nil && (!slices.Contains(noNodeReasons, g.Problem.Reason) || isIgnored)
	if !g.Wanted {
		return pendingReplica{}, false
	}
	w := pendingReplica{finding: f, isServing: g.Serving, blamesQueue: shown.Obstacle.BlamesQueue()}
	if main := g.MainGang(); main != nil {
		scheduler := x.snapshot.Schedulers.OfGang(main)
		w.pods = podstoschedule.OfGang(scheduler, main, g.Group)
		_, w.obstacles = scheduler.Diagnose(main, w.pods)
		w.fewest = firstReplicas(w.pods)
	} else {
		for _, r := range g.Replicas {
			w.pods = append(w.pods, podstoschedule.OfReplica(r)...)
		}
	}
	ofPods := ptr.Deref(podproblem.First(x.blockers, w.pods...), podproblem.Problem{})
	// A scheduler ignores a Pod until its ResourceClaims exist, so for such a Pod the status can only report that it is
	// not scheduled, is ignored, or is part of a recovery.
	isRecovering := g.Problem != nil && g.Problem.Reason == workloadv1alpha1.ReasonRecovering
	isUnexplained := g.Problem == nil || isRecovering || hasOtherProblem && (g.Problem.Reason == ofPods.Reason || isIgnored)
	switch {
	case isUnexplained && x.blocksClaims(w.pods):
		w.finding.Why, w.finding.Next, w.blamesQueue = []string{claimsAreBlocked}, nil, false
	case len(w.pods) == 0, hasOtherProblem, g.Problem == nil && ofPods.Reason != workloadv1alpha1.ReasonUnschedulable:
		return pendingReplica{}, false
	case g.Problem == nil: // The group is available, and only a role's surge replica is waiting.
		w.finding.Why, w.finding.Advice = append([]string{ofPods.Message}, f.Why...), advice(ofPods)
	}
	w.ownSelector = x.nodeSelectorOf(w.pods[0])
	w.replacementWait = cmp.Or(replacementWait(g, ""), replacementWait(g, w.pods[0].Labels[names.LabelRoleID]))
	if w.replacementWait == nil {
		role := w.pods[0].Labels[names.LabelRole]
		w.replaced, w.isModelShort = x.replacedBy(g, role), x.isShort(role)
	}
	return w, true
}

// claimsAreBlocked is shown instead of the scheduler's reason, unless the capacity estimate replaces it with the
// details.
const claimsAreBlocked = "its ResourceClaims cannot be created or allocated"

func (x *explanation) blocksClaims(pods []*corev1.Pod) bool {
	return x.Capacity != nil && slices.ContainsFunc(pods, podstate.UsesClaims) && x.Capacity.BlocksClaims(pods)
}

// isShort reports whether fewer ServingGroups have nodes than the spec requires. With RoleRollingUpdate, it checks the
// replicas of the given role instead.
func (x *explanation) isShort(role string) bool {
	groups, inEachGroup := x.placedSize()
	if !rollout.IsRoleRollingUpdate(&x.ms.Spec) {
		return groups < int(ptr.Deref(x.ms.Spec.Replicas, 1))
	}
	return slices.ContainsFunc(x.ms.Spec.Template.Roles, func(r workloadv1alpha1.Role) bool {
		return r.Name == role && inEachGroup[role] < int(ptr.Deref(r.Replicas, 1))
	})
}

// firstReplicas returns the Pods of the first replica of each role.
func firstReplicas(pods []*corev1.Pod) []*corev1.Pod {
	first := map[string]string{}
	for _, pod := range slices.Backward(pods) {
		first[pod.Labels[names.LabelRole]] = pod.Labels[names.LabelRoleID]
	}
	return slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool {
		return first[pod.Labels[names.LabelRole]] != pod.Labels[names.LabelRoleID]
	})
}

// replacedBy returns the Pods of the old ServingGroup or role replica that a rollout will remove once the surge in g
// serves. It returns nil unless g is a surge group, or the given role is rolled out with maxSurge.
func (x *explanation) replacedBy(g *plan.GroupState, role string) (pods []*corev1.Pod) {
	hasSurge := func(r workloadv1alpha1.Role) bool { return r.Name == role && isPositive(r.MaxSurge) }
	switch {
	case g.Surge:
		for _, old := range slices.Backward(x.plan.Groups) {
			if old.Outdated && old.ActivePods > 0 {
				return x.podsWith(names.LabelGroup, old.Name)
			}
		}
	case g.Outdated && rollout.IsRoleRollingUpdate(&x.ms.Spec) && slices.ContainsFunc(x.ms.Spec.Template.Roles, hasSurge):
		for _, r := range g.Replicas {
			if r.Role == role && r.Available && names.Revision(x.ms.Name, r.Revision) != x.plan.Status.UpdateRevision {
				pods = nil
				for _, p := range r.Pods {
					pods = append(pods, p.Pod)
				}
			}
		}
	}
	return pods
}

func (x *explanation) podsWith(label, value string) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(x.snapshot.Pods), func(pod *corev1.Pod) bool { return pod.Labels[label] != value })
}

func isPositive(n *intstr.IntOrString) bool {
	value, _ := intstr.GetScaledValueFromIntOrPercent(n, 100, true) // A nil value returns an error and counts as 0.
	return value > 0
}

// pendingPod describes a VLLMService's Pod that is waiting for a node. It returns false if the Pod is not waiting, or
// has a problem other than a lack of nodes.
func (x *explanation) pendingPod(s vllm.Snapshot, pod *corev1.Pod, f Finding) (pendingReplica, bool) {
	var obstacles gang.Obstacles
	switch {
	case x.problemOfPod(pod).Reason == workloadv1alpha1.ReasonUnschedulable:
		obstacles = x.blockers.Queue[pod.Name]
	case capacity.IsWaiting(pod) && x.blocksClaims([]*corev1.Pod{pod}):
		f.Why, f.Next = []string{claimsAreBlocked}, nil
	default:
		return pendingReplica{}, false
	}
	w := pendingReplica{finding: f, pods: []*corev1.Pod{pod}, obstacles: obstacles, blamesQueue: obstacles.MostSpecific().BlamesQueue()}
	d := s.Deployment
	if d != nil {
		w.ownSelector = d.Spec.Template.Spec.NodeSelector
	}
	hasSurge := d != nil && d.Spec.Strategy.RollingUpdate != nil && isPositive(d.Spec.Strategy.RollingUpdate.MaxSurge)
	const hash = appsv1.DefaultDeploymentUniqueLabelKey
	placed := placedPods(s)
	for _, old := range placed {
		if hasSurge && old.Labels[hash] != pod.Labels[hash] {
			w.replaced, w.isModelShort = []*corev1.Pod{old}, len(placed) < int(ptr.Deref(d.Spec.Replicas, 1))
		}
	}
	return w, true
}

// explainPending returns the findings for replicas that are waiting for nodes. Replicas that need the same resources
// share one capacity estimate, because advice that frees capacity for only one of them would leave the others waiting.
func (x *explanation) explainPending(waiters []pendingReplica, fewer []string) (findings []Finding) {
	var sets [][]pendingReplica
	index := map[string]int{}
	for _, w := range waiters {
		if x.Capacity == nil {
			findings = append(findings, x.withFlavor(w, w.finding))
			continue
		}
		labels := w.pods[0].Labels
		key := fmt.Sprint(x.Capacity.Need(w.pods), labels[names.LabelRevision], labels[appsv1.DefaultDeploymentUniqueLabelKey], w.obstacles, w.finding.State, w.replaced == nil, w.replacementWait)
		if _, exists := index[key]; !exists {
			index[key], sets = len(sets), append(sets, nil)
		}
		sets[index[key]] = append(sets[index[key]], w)
	}
	for _, set := range sets {
		for _, f := range x.explainSet(set, fewer) {
			findings = append(findings, x.withFlavor(set[0], f))
		}
	}
	return findings
}

// explainSet explains replicas that are waiting for the same resources. The fewer argument holds the advice to scale
// the model down to the replicas that have nodes.
func (x *explanation) explainSet(set []pendingReplica, fewer []string) []Finding {
	w := set[0]
	account := x.Capacity.Explain(w.pods)
	ownRemedies := x.smallerModelRemedies(w, fewer)
	if account.Lack == "" || w.blamesQueue && !account.LacksNodes {
		return deferToScheduler(set, account, ownRemedies)
	}
	f, pods, subject := w.finding, w.pods, "it needs"
	for _, other := range set[1:] {
		f.Names, pods, subject = slices.Concat(f.Names, other.finding.Names), slices.Concat(pods, other.pods), "they need"
	}
	if len(set) > 1 {
		account = x.Capacity.Explain(pods)
	}
	f.State = "waiting for " + cmp.Or(account.Lack, "nodes")
	need := subject + " " + x.Capacity.Need(pods)
	switch {
	case w.replacementWait != nil && w.replacementWait.Reason == arbiter.WaitNodeDisruption:
		need = "it is a replacement replica because " + w.replacementWait.Cause + ", and " + need
	case w.replacementWait != nil:
		need = "the drain of node " + w.replacementWait.For[0] + " is waiting for a replacement replica, and " + need
	case w.replaced != nil:
		need = "the rollout adds a replica before it removes one (maxSurge), and " + need
	case w.isServing:
		f.State = "serving, but a role replica is " + f.State
	}
	obstacles := w.obstacles.Without(gang.ClusterReserved) // Drop this obstacle, because it is only a guess and the capacity estimate is more precise.
	f.Why = slices.Concat([]string{need}, account.Why, x.nodeAutoscaler(pods), obstacles.Messages())
	f.Advice = capacity.Advice(slices.Concat(x.surgeRemedies(w), account.Ways, ownRemedies))
	if forQueue := volcano.Advice(obstacles.MostSpecific()); forQueue != "" && len(account.Exceeded) == 0 {
		f.Advice = strings.TrimSuffix(forQueue+"; in addition, "+f.Advice, "; in addition, ")
	}
	return []Finding{f}
}

// deferToScheduler explains replicas for which the capacity estimate finds no shortage of nodes. The scheduler knows
// more than the estimate, so the scheduler's reason comes first.
func deferToScheduler(set []pendingReplica, account capacity.Account, ownRemedies []string) (findings []Finding) {
	for _, w := range set {
		f := w.finding
		f.Why = slices.Concat(f.Why, account.Why)
		switch {
		case len(account.Exceeded) > 0:
			f.Advice = capacity.Advice(append([]string{f.Advice}, ownRemedies...))
		case !account.HasRoom, w.blamesQueue: // Keep the finding's existing advice.
		case w.obstacles.Has(gang.TopologyConstraint):
			f.Advice = "raise highestTierAllowed, use mode: soft, or free up nodes that are close to each other"
		default:
			f.Advice = "fix the problem that the scheduler reports"
		}
		findings = append(findings, f)
	}
	return findings
}

// surgeRemedies suggests a rollout without a surge, if the new replica would fit once an old replica has stopped.
func (x *explanation) surgeRemedies(w pendingReplica) []string {
	isReplaced := func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(w.replaced, func(old *corev1.Pod) bool { return old.Namespace == pod.Namespace && old.Name == pod.Name })
	}
	if w.replaced == nil || w.isModelShort || !x.Capacity.Without(isReplaced).MayHaveRoom(w.pods) {
		return nil
	}
	return []string{kueue.StopFirstAdvice(x.needsNewQuota)}
}

// smallerModelRemedies suggests ways to shrink the model so that it fits. If the pending replica is a replacement
// replica, it is needed whatever the model's size. The only suggestion is then to cancel the node drain, if there is
// one.
func (x *explanation) smallerModelRemedies(w pendingReplica, fewer []string) (remedies []string) {
	if w.replacementWait != nil && w.replacementWait.Reason == arbiter.WaitNodeDisruption {
		return nil
	}
	if w.replacementWait != nil {
		return []string{"cancel the drain with kubectl uncordon " + w.replacementWait.For[0]}
	}
	if len(w.fewest) > 0 && len(w.fewest) < len(w.pods) && x.Capacity.MayHaveRoom(w.fewest) {
		var roles []string
		for _, pod := range w.fewest {
			roles = append(roles, pod.Labels[names.LabelRole]+": 1")
		}
		remedies = append(remedies, "start with fewer role replicas: set gangPolicy.minRoleReplicas to {"+strings.Join(slices.Compact(roles), ", ")+"}")
	}
	return append(remedies, fewer...)
}

// nodeAutoscaler returns the latest message from the Cluster Autoscaler or Karpenter about any of the Pods.
func (x *explanation) nodeAutoscaler(pods []*corev1.Pod) []string {
	events := selectEvents(x.Events, func(e *corev1.Event) bool {
		return slices.Contains([]string{"TriggeredScaleUp", "NotTriggerScaleUp", "FailedScaleUp", "Nominated"}, e.Reason) &&
			slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return podstate.IsAbout(e, pod) })
	})
	if len(events) == 0 {
		return nil
	}
	return []string{"the node autoscaler reports: " + events[len(events)-1].Message}
}
