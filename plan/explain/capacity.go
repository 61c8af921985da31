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
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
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

// This file adds the estimate of room to the findings about replicas that wait for nodes.

// pendingReplica is a replica of a model, a ServingGroup or a Pod of a VLLMService, for which the scheduler has no nodes.
type pendingReplica struct {
	finding Finding
	// pods are those that need nodes together, and fewest are one replica of each of their roles.
	pods, fewest []*corev1.Pod
	// obstacles are causes beside the nodes, such as a full queue.
	obstacles gang.Obstacles
	// blamesQueue is true if the first cause in the finding names an obstacle in the queue.
	blamesQueue bool
	// replaced are the Pods that a rollout keeps until this further replica serves; nil if it is no such replica.
	replaced []*corev1.Pod
	// isModelShort is true if the replicas of the spec lack nodes too. They use up maxUnavailable, so no old replica could stop first.
	isModelShort bool
	// isServing is true for a ServingGroup that lacks only some of its role replicas.
	isServing bool
	// standIn is set for a stand-in.
	standIn *action.Wait
	// ownSelector is the Pod template's own nodeSelector, without what Kueue has added to the first Pod.
	ownSelector map[string]string
}

// groupWaiter returns false for a group with another problem than a lack of nodes. shown is the problem that f describes.
func (x *explanation) groupWaiter(g *plan.GroupState, f Finding, shown podproblem.Problem) (pendingReplica, bool) {
	isIgnored := problemOfGroup(g).Cause == podproblem.IgnoredByScheduler
	hasOtherProblem := g.Problem != nil && (!slices.Contains(noNodeReasons, g.Problem.Reason) || isIgnored)
	if !g.Wanted {
		return pendingReplica{}, false
	}
	w := pendingReplica{finding: f, isServing: g.Serving, blamesQueue: shown.Obstacle.BlamesQueue()}
	installed := schedulers.Of(gang.Support(x.snapshot.Gang))
	if main := installed.Main(g.Name, g.PodGroup); main != nil {
		scheduler := installed.OfGang(main)
		w.pods = podstoschedule.OfGang(scheduler, main, g.Group)
		_, w.obstacles = gang.Diagnose(scheduler, main, w.pods)
		w.fewest = firstReplicas(w.pods)
	} else {
		for _, r := range g.Replicas {
			w.pods = append(w.pods, podstoschedule.OfReplica(r)...)
		}
	}
	ofPods := ptr.Deref(podproblem.First(w.pods...), podproblem.Problem{})
	// No scheduler looks at a Pod until its claims exist, so the status can only report that the Pod is not scheduled,
	// is ignored, or is part of a recovery.
	isRecovering := g.Problem != nil && g.Problem.Reason == workloadv1alpha1.ReasonRecovering
	isUnexplained := g.Problem == nil || isRecovering || hasOtherProblem && (g.Problem.Reason == ofPods.Reason || isIgnored)
	switch {
	case isUnexplained && x.blocksClaims(w.pods):
		w.finding.Why, w.finding.Next, w.blamesQueue = []string{claimsAreBlocked}, nil, false
	case len(w.pods) == 0, hasOtherProblem, g.Problem == nil && ofPods.Reason != workloadv1alpha1.ReasonUnschedulable:
		return pendingReplica{}, false
	case g.Problem == nil: // The group is available without the further replica of a role.
		w.finding.Why, w.finding.Advice = append([]string{ofPods.Message}, f.Why...), advice(ofPods)
	}
	w.ownSelector = x.nodeSelectorOf(w.pods[0])
	w.standIn = cmp.Or(standInWait(g, ""), standInWait(g, w.pods[0].Labels[names.LabelRoleID]))
	if w.standIn == nil {
		role := w.pods[0].Labels[names.LabelRole]
		w.replaced, w.isModelShort = x.replacedBy(g, role), x.isShort(role)
	}
	return w, true
}

// claimsAreBlocked takes the place of the scheduler's reason, until the estimate replaces it with the details.
const claimsAreBlocked = "its ResourceClaims cannot be created or allocated"

func (x *explanation) blocksClaims(pods []*corev1.Pod) bool {
	return x.Capacity != nil && slices.ContainsFunc(pods, podstate.UsesClaims) && x.Capacity.BlocksClaims(pods)
}

// isShort reports whether fewer ServingGroups, or fewer replicas of a role, have nodes than the spec wants.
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

// replacedBy returns the Pods of an old ServingGroup or role replica, if a group or its role waits with a surge.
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
	value, _ := intstr.GetScaledValueFromIntOrPercent(n, 100, true) // An absent value is 0.
	return value > 0
}

// podWaiter returns false for a Pod of a VLLMService with another problem than a lack of nodes.
func (x *explanation) podWaiter(s vllm.Snapshot, pod *corev1.Pod, f Finding) (pendingReplica, bool) {
	var obstacles gang.Obstacles
	switch {
	case problemOfPod(pod).Reason == workloadv1alpha1.ReasonUnschedulable:
		obstacles = volcano.PodObstacles(pod)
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

// explainWaiters returns a finding for each set of replicas that wait for the same. They get one estimate together,
// because advice that makes room for one of them would leave the others waiting.
func (x *explanation) explainWaiters(waiters []pendingReplica, fewer []string) (findings []Finding) {
	var sets [][]pendingReplica
	index := map[string]int{}
	for _, w := range waiters {
		if x.Capacity == nil {
			findings = append(findings, x.withFlavor(w, w.finding))
			continue
		}
		labels := w.pods[0].Labels
		key := fmt.Sprint(x.Capacity.Need(w.pods), labels[names.LabelRevision], labels[appsv1.DefaultDeploymentUniqueLabelKey], w.obstacles, w.finding.State, w.replaced == nil, w.standIn)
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

// explainSet explains replicas that wait for the same. fewer is the way to ask only for the replicas that have nodes.
func (x *explanation) explainSet(set []pendingReplica, fewer []string) []Finding {
	w := set[0]
	account := x.Capacity.Explain(w.pods)
	ownWays := x.smallerWays(w, fewer)
	if account.Lack == "" || w.blamesQueue && !account.LacksNodes {
		return afterTheScheduler(set, account, ownWays)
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
	case w.standIn != nil && w.standIn.Reason == arbiter.WaitNodeDisruption:
		need = "it is a replacement replica because " + w.standIn.Cause + ", and " + need
	case w.standIn != nil:
		need = "the drain of node " + w.standIn.For[0] + " is waiting for a replacement replica, and " + need
	case w.replaced != nil:
		need = "the rollout adds a replica before it removes one (maxSurge), and " + need
	case w.isServing:
		f.State = "serving, but a role replica is " + f.State
	}
	obstacles := w.obstacles.Without(gang.ClusterReserved) // The estimate knows more than this guess.
	f.Why = slices.Concat([]string{need}, account.Why, x.nodeAutoscaler(pods), obstacles.Messages())
	f.Advice = capacity.Advice(slices.Concat(x.surgeWays(w), account.Ways, ownWays))
	if forQueue := volcano.Advice(obstacles.MostSpecific()); forQueue != "" && len(account.Exceeded) == 0 {
		f.Advice = strings.TrimSuffix(forQueue+"; in addition, "+f.Advice, "; in addition, ")
	}
	return []Finding{f}
}

// afterTheScheduler explains replicas for which the estimate finds no shortage of nodes. The scheduler knows more
// than the estimate, so its reason stands first.
func afterTheScheduler(set []pendingReplica, account capacity.Account, ownWays []string) (findings []Finding) {
	for _, w := range set {
		f := w.finding
		f.Why = slices.Concat(f.Why, account.Why)
		switch {
		case len(account.Exceeded) > 0:
			f.Advice = capacity.Advice(append([]string{f.Advice}, ownWays...))
		case !account.HasRoom, w.blamesQueue: // The usual advice holds.
		case w.obstacles.Has(gang.TopologyConstraint):
			f.Advice = "raise highestTierAllowed, use mode: soft, or free up nodes that are close to each other"
		default:
			f.Advice = "fix the problem that the scheduler reports"
		}
		findings = append(findings, f)
	}
	return findings
}

// surgeWays advises a rollout without a further replica, if the new replica fits in place of an old one.
func (x *explanation) surgeWays(w pendingReplica) []string {
	isReplaced := func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(w.replaced, func(old *corev1.Pod) bool { return old.Namespace == pod.Namespace && old.Name == pod.Name })
	}
	if w.replaced == nil || w.isModelShort || !x.Capacity.Without(isReplaced).MayHaveRoom(w.pods) {
		return nil
	}
	return []string{kueue.StopFirstAdvice(x.needsNewQuota)}
}

// smallerWays advises a smaller model, if that has room. A stand-in is needed at any size.
func (x *explanation) smallerWays(w pendingReplica, fewer []string) (ways []string) {
	if w.standIn != nil && w.standIn.Reason == arbiter.WaitNodeDisruption {
		return nil
	}
	if w.standIn != nil {
		return []string{"cancel the drain with kubectl uncordon " + w.standIn.For[0]}
	}
	if len(w.fewest) > 0 && len(w.fewest) < len(w.pods) && x.Capacity.MayHaveRoom(w.fewest) {
		var roles []string
		for _, pod := range w.fewest {
			roles = append(roles, pod.Labels[names.LabelRole]+": 1")
		}
		ways = append(ways, "start with fewer role replicas: set gangPolicy.minRoleReplicas to {"+strings.Join(slices.Compact(roles), ", ")+"}")
	}
	return append(ways, fewer...)
}

// nodeAutoscaler returns what the Cluster Autoscaler or Karpenter has last said of some Pods.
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
