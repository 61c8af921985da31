package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// groups returns the findings about the ServingGroups, preceded by the findings about their nodes. Groups without a
// problem come last, because they may be waiting for the other groups.
func (x *explanation) groups() []Finding {
	var waiters []pendingReplica
	var troubled, others []Finding
	var replicas []*state.Replica
	for i := range x.plan.Groups {
		g := &x.plan.Groups[i]
		replicas = append(replicas, g.Replicas...)
		f := x.group(g)
		if f == nil {
			continue
		}
		switch w, waits := x.pendingGroup(g, *f, problemOfGroup(g)); {
		case waits:
			waiters = append(waiters, w)
		case g.Problem != nil:
			troubled = append(troubled, *f)
		default:
			others = append(others, *f)
		}
	}
	return slices.Concat(x.nodesOfReplicas(replicas...), x.explainPending(waiters, x.fewerGroups()), troubled, x.nodeOfUnproven(replicas...), others)
}

// group explains a ServingGroup. It returns nil if the group is in its desired state.
func (x *explanation) group(g *plan.GroupState) *Finding {
	f := &Finding{Subject: "ServingGroup", Names: []string{g.Name}, Next: x.writesOf(g.Name)}
	switch {
	case !g.Wanted:
		f.State = "being deleted"
		f.Why = []string{x.whyUnwanted(g)}
		if pods := podNames(g, (*state.Pod).IsTerminating); len(pods) > 0 && !facts.IsAwaited(x.plan.Status.OpenRequests, g.Name) {
			f.Next = append(f.Next, Step{WaitsFor: "the containers of " + list(pods) + " to stop"})
		}
		isForReplacement := func(w action.Wait) bool { return w.Reason == action.WaitTerminating }
		f.Next = append(f.Next, x.steps(g, slices.DeleteFunc(slices.Clone(g.Waits), isForReplacement))...)
		return f
	case g.Problem != nil:
		f.State = "not available"
		if g.Serving {
			f.State = "serving, but not available"
		}
		if g.Outdated {
			f.State += ", earlier revision"
		}
		f.Why = append(f.Why, x.problem(g))
		f.Why = append(f.Why, x.recoveries(g)...)
	case replacementWait(g, "") != nil:
		f.State, f.Why = describeReplacement(replacementWait(g, ""))
	case g.Outdated && g.RevisionName == x.plan.Status.UpdateRevision:
		f.State = "earlier revision"
		f.Why = append(f.Why, fmt.Sprintf("only some of its role replicas are at the desired revision %s", g.RevisionName))
	case g.Outdated:
		f.State = "earlier revision"
		f.Why = append(f.Why, fmt.Sprintf("it is at revision %s, but the desired revision is %s", g.RevisionName, x.plan.Status.UpdateRevision))
	case g.Surge:
		f.State = "added by a rollout"
		f.Why = append(f.Why, "the rollout uses maxSurge")
	case len(f.Next) > 0:
		f.State = "available, with pending changes"
	case len(g.Waits) > 0:
		f.State = "available"
	default:
		return nil
	}
	if hasPortMismatch(*g) {
		f.Why = append(f.Why, "it receives no requests: its Pods use a different port than the Service, and only Gangway's own Gateway can call each Pod on its own port")
	}
	f.Next = append(f.Next, x.steps(g, g.Waits)...)
	if g.Problem != nil {
		if len(f.Next) == 0 {
			f.Next = x.waitFor(g.Problem.Reason, podsOf(g.Replicas...)...)
		}
		f.Advice = advice(problemOfGroup(g))
	}
	x.addKueue(g, f)
	return f
}

// replacementWait returns what a replacement replica is waiting for, or nil if the role replica is not a replacement.
// An empty roleID refers to the whole group.
func replacementWait(g *plan.GroupState, roleID string) *action.Wait {
	for i, w := range g.Waits {
		if (w.Reason == arbiter.WaitEviction || w.Reason == arbiter.WaitNodeDisruption) && w.RoleID == roleID {
			return &g.Waits[i]
		}
	}
	return nil
}

// describeReplacement returns the state to show for a serving replacement replica, and the reason why it was added.
func describeReplacement(w *action.Wait) (state string, why []string) {
	if w.Reason == arbiter.WaitEviction {
		return "added for a drain", []string{"an eviction was rejected to keep the minimum available, and the model sets maxSurge"}
	}
	return "added as a replacement", []string{w.Cause + ", and the model sets maxSurge"}
}

// hasPortMismatch reports whether a group is available but does not serve. The only possible cause is that its Pods use
// a different port than the Service.
func hasPortMismatch(g plan.GroupState) bool { return g.Available && g.ActivePods > 0 && !g.Serving }

func (x *explanation) whyUnwanted(g *plan.GroupState) string {
	if why := x.whyScaledToZero(); why != "" {
		return why
	}
	isReplaced := func(r workloadv1alpha1.RemovalStatus) bool {
		return r.Group == g.Name && r.Reason == arbiter.ReasonReplacement
	}
	if slices.ContainsFunc(x.plan.Status.Removals, isReplaced) {
		return writeReasons[arbiter.ReasonReplacement]
	}
	if replicas := ptr.Deref(x.ms.Spec.Replicas, 1); x.ms.Status.SurgeReplicas == 0 {
		return fmt.Sprintf("spec.replicas is %d", replicas)
	}
	return "the rollout that added it is complete, or another ServingGroup replaced it"
}

func podNames(g *plan.GroupState, keep func(*state.Pod) bool) []string {
	var out []string
	for _, r := range g.Replicas {
		for _, p := range r.Pods {
			if keep(p) {
				out = append(out, p.Name)
			}
		}
	}
	return out
}

// problem returns why a group is not available. For Pods that are starting, it adds the elapsed time and the last
// failed probe, which the status omits because they change constantly.
func (x *explanation) problem(g *plan.GroupState) string {
	switch g.Problem.Reason {
	case workloadv1alpha1.ReasonPodsNotReady:
	case workloadv1alpha1.ReasonWeightsPending, workloadv1alpha1.ReasonWeightsFailed:
		if !meta.IsStatusConditionTrue(x.plan.Status.Conditions, workloadv1alpha1.ConditionWeightsReady) {
			return "the weights are not on their volume yet" // Another finding gives the cause.
		}
		return g.Problem.Message
	case workloadv1alpha1.ReasonGroupsCreating:
		return "some of its Pods do not exist yet" // The problem's own message would repeat the group's name.
	default:
		return g.Problem.Message
	}
	var first *corev1.Pod
	others := 0
	for _, r := range g.Replicas {
		for _, p := range r.Pods {
			switch {
			case podstate.IsReady(p.Pod) || p.IsTerminating():
			case first == nil:
				first = p.Pod
			default:
				others++
			}
		}
	}
	if first == nil {
		return g.Problem.Message
	}
	message := x.notReady(first)
	if others > 0 {
		message += fmt.Sprintf("; %s %s not Ready either", words.Count(others, "other Pod"), words.Plural(others, "is", "are"))
	}
	return message
}

// notReady explains why a Pod is not Ready, for how long, and which probe failed last.
func (x *explanation) notReady(pod *corev1.Pod) string {
	_, message, _ := status.DiagnosePods(x.blockers, pod)
	since := pod.CreationTimestamp.Time
	if c := (&state.Pod{Pod: pod}).ReadySince(); !c.IsZero() {
		since = c
	}
	message += fmt.Sprintf(" (for %s)", duration.HumanDuration(x.Now.Sub(since)))
	if probe := probeFailure(x.Events, pod); probe != "" {
		message += ": " + probe
	}
	return message
}

// recoveries returns a sentence for each of a group's recoveries in status.recoveries.
func (x *explanation) recoveries(g *plan.GroupState) []string {
	var out []string
	for _, r := range x.plan.Status.Recoveries {
		if r.Group != g.Name || r.Count == 0 {
			continue
		}
		message := fmt.Sprintf("%s was recreated %s ago after a failure", describeUnit(r.RoleID), duration.HumanDuration(x.Now.Sub(r.LastRecoveryTime.Time)))
		if r.Count > 1 {
			message += fmt.Sprintf(", the %s in a row", nth(r.Count))
		}
		if e := x.recoveryEvent(r.Group, r.RoleID, time.Time{}); e != nil {
			message += ": " + strings.TrimSuffix(e.Message, ": "+r.LastExit)
		}
		if !strings.Contains(g.Problem.Message, r.LastExit) {
			message += ": " + r.LastExit
		}
		out = append(out, message)
	}
	return out
}

// describeUnit returns how a message about a ServingGroup refers to one of its role replicas or, if roleID is "", to
// the group itself.
func describeUnit(roleID string) string {
	if roleID == "" {
		return "the ServingGroup"
	}
	return "role replica " + roleID
}
