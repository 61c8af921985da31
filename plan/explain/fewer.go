package explain

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/internal/podstoschedule"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// This file builds the advice to scale a model down to the replicas that have nodes. It gives no advice during a
// rollout: with fewer replicas, the rollout would stop a running replica, whose successor could end up pending in the
// same way.

// fewerGroups returns the advice to scale a ModelServing down to the replicas that have nodes. The result has at most
// one element, which lists all the necessary edits.
func (x *explanation) fewerGroups() []string {
	groups, inEachGroup := x.placedSize()
	if groups == 0 || slices.ContainsFunc(x.plan.Groups, func(g plan.GroupState) bool { return g.Outdated }) {
		return nil
	}
	edits := x.lowerReplicas(x.ms.Spec.Replicas, groups)
	hasFewerGroups := len(edits) > 0
	required := ptr.Deref(x.ms.Spec.Template.GangPolicy, workloadv1alpha1.GangPolicy{}).MinRoleReplicas
	for _, role := range x.ms.Spec.Template.Roles {
		placed, wanted := inEachGroup[role.Name], ptr.Deref(role.Replicas, 1)
		isShort := placed < int(wanted)
		switch scaler, isScaled := x.scalers()[role.Name]; {
		case isShort && placed < max(1, int(required[role.Name])):
			return nil
		case !isScaled:
			edits = append(edits, capacity.FixedScaler("role/"+role.Name, wanted).Lower(placed)...)
		case isShort || hasFewerGroups: // A role's scaling adapter counts the replicas in all groups together, and would move them to the remaining groups.
			edits = append(edits, scaler.Lower(groups*placed)...)
		}
	}
	return asOneRemedy(edits)
}

// placedSize returns how many ServingGroups are serving or fully scheduled, and how many replicas of each role have
// nodes in every such group. Replacement replicas do not count.
func (x *explanation) placedSize() (groups int, inEachGroup map[string]int) {
	inEachGroup = map[string]int{}
	for i := range x.plan.Groups {
		g := &x.plan.Groups[i]
		if !g.Wanted || g.Surge || replacementWait(g, "") != nil {
			continue
		}
		placed, total := map[string]int{}, 0
		for _, r := range g.Replicas {
			if r.Complete && len(podstoschedule.OfReplica(r)) == 0 && replacementWait(g, r.ID) == nil {
				placed[r.Role]++
				total++
			}
		}
		if !g.Serving && total < max(1, len(g.WantedReplicas)) {
			continue
		}
		for _, role := range x.ms.Spec.Template.Roles {
			if groups == 0 || placed[role.Name] < inEachGroup[role.Name] {
				inEachGroup[role.Name] = placed[role.Name]
			}
		}
		groups++
	}
	return groups, inEachGroup
}

// fewerPods returns the advice to scale a VLLMService down to the Pods that have nodes. The result has at most one
// element.
func (x *explanation) fewerPods(s vllm.Snapshot) []string {
	placed, templates := len(placedPods(s)), sets.New[string]()
	for _, pod := range activePods(s) {
		templates.Insert(pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey])
	}
	// If a quota rejects a rollout's new Pods, only the Deployment's status shows that a rollout is in progress.
	hasOldPods := s.Deployment != nil && s.Deployment.Status.UpdatedReplicas < s.Deployment.Status.Replicas
	if placed == 0 || templates.Len() > 1 || hasOldPods {
		return nil
	}
	return asOneRemedy(x.lowerReplicas(s.VLLMService.Spec.Replicas, placed))
}

func activePods(s vllm.Snapshot) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(s.Pods), func(pod *corev1.Pod) bool {
		return pod.DeletionTimestamp != nil || (&state.Pod{Pod: pod}).IsFinished()
	})
}

func placedPods(s vllm.Snapshot) []*corev1.Pod {
	return slices.DeleteFunc(activePods(s), func(pod *corev1.Pod) bool { return !capacity.IsHolding(pod) })
}

// lowerReplicas returns the edits that reduce a model's spec.replicas to the given number. If an autoscaler controls
// the replicas, the edits apply to the autoscaler.
func (x *explanation) lowerReplicas(replicas *int32, to int) []string {
	edits := capacity.FixedScaler("", ptr.Deref(replicas, 1)).Lower(to)
	if scaler, isScaled := x.scalers()[""]; isScaled && len(edits) > 0 {
		return scaler.Lower(to)
	}
	return edits
}

func (x *explanation) scalers() map[string]capacity.Scaler {
	return ptr.Deref(x.Capacity, capacity.View{}).Scalers
}

func asOneRemedy(edits []string) []string {
	if len(edits) == 0 {
		return nil
	}
	return []string{strings.Join(edits, " and ")}
}
