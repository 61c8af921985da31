package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// position identifies a Pod's group, role replica and index within a ModelServing, as parsed from the Pod's name.
type position struct {
	pod, group, roleID, role string
	ordinal, replica, index  int
}

// Pod explains the state of a ModelServing's Pod, and what happened to earlier Pods with that name. known is false if
// the Pod does not exist, the spec does not require it, and there are no Events about it.
func Pod(s state.Snapshot, o Observed, name string) (answer Answer, known bool) {
	x := newExplanation(s, o)
	p := position{pod: name}
	var ok bool
	p.ordinal, p.role, p.replica, p.index, ok = names.ParsePod(x.ms.Name, name)
	if ok {
		p.group, p.roleID = names.Group(x.ms.Name, p.ordinal), names.RoleReplica(p.role, p.replica)
	}
	past := podEvents(o.Events, name)
	pod := x.pod(name)
	unplanned, exists := x.unplannedPod(s.Pods, name)
	switch {
	case pod != nil:
		answer = x.existingPod(p, pod)
		x.addKnownFailures(answer.Findings, s.Pods)
		replica := x.groupOf(p).Replica(p.role, p.replica)
		answer.Findings = slices.Concat(x.nodesOfReplicas(replica), answer.Findings, x.nodeOfUnproven(replica))
		if f := x.recreated(p, pod, past); f != nil {
			answer.Findings = append(answer.Findings, *f)
		}
	case exists: // Nothing is planned for the ModelServing, or the Pod has a name that Gangway does not use.
		answer = unplanned
		answer.Findings = slices.Concat(answer.Findings, x.blocked(), x.stuckPods())
	case !ok || len(past) == 0 && !x.isWanted(p):
		return Answer{}, false
	default:
		answer = x.missingPod(p, len(past) > 0)
		x.addKnownFailures(answer.Findings, s.Pods)
	}
	answer.History = entries(x.history(p))
	return answer, true
}

// PodNames returns the names of the Pods that exist or that the spec requires, sorted.
func PodNames(s state.Snapshot, now time.Time) []string {
	var out []string
	for _, pod := range s.Pods {
		out = append(out, pod.Name)
	}
	for _, g := range plan.Explain(s, now).Groups {
		for _, r := range g.WantedReplicas {
			for n := range r.Pods {
				out = append(out, names.Pod(g.Name, r.ID, n))
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func (x *explanation) pod(name string) *state.Pod {
	for i := range x.plan.Groups {
		for _, r := range x.plan.Groups[i].Replicas {
			for _, p := range r.Pods {
				if p.Name == name {
					return p
				}
			}
		}
	}
	return nil
}

func (x *explanation) groupOf(p position) *plan.GroupState {
	for i := range x.plan.Groups {
		if x.plan.Groups[i].Ordinal == p.ordinal {
			return &x.plan.Groups[i]
		}
	}
	return nil
}

// isWanted reports whether the spec requires a Pod.
func (x *explanation) isWanted(p position) bool {
	g := x.groupOf(p)
	includesPod := func(r plan.ReplicaState) bool { return r.ID == p.roleID && p.index < r.Pods }
	return g != nil && g.Wanted && slices.ContainsFunc(g.WantedReplicas, includesPod)
}

// whyNotWanted returns a sentence that says why the spec does not require a Pod, usually by naming the responsible
// field.
func (x *explanation) whyNotWanted(p position) string {
	roles := x.ms.Spec.Template.Roles
	i := slices.IndexFunc(roles, func(r workloadv1alpha1.Role) bool { return r.Name == p.role })
	switch g := x.groupOf(p); {
	case i < 0:
		return fmt.Sprintf("the spec has no role %q", p.role)
	case x.whyScaledToZero() != "":
		return x.whyScaledToZero()
	case g == nil || !g.Wanted:
		return fmt.Sprintf("spec.replicas is %d, which does not include ServingGroup %s", ptr.Deref(x.ms.Spec.Replicas, 1), p.group)
	case p.index > int(roles[i].WorkerReplicas):
		return fmt.Sprintf("role %s has workerReplicas: %d", p.role, roles[i].WorkerReplicas)
	default:
		return fmt.Sprintf("role %s has replicas: %d, which does not include %s", p.role, ptr.Deref(roles[i].Replicas, 1), p.roleID)
	}
}

// missingPod explains a Pod that does not exist. existed is true if Events show that it once did.
func (x *explanation) missingPod(p position, existed bool) Answer {
	f := Finding{Subject: "Pod", Names: []string{p.pod}, State: "does not exist"}
	g := x.groupOf(p)
	if cause := cmp.Or(failureOf(g, p), x.deletionCause(p, x.Now)); cause != "" {
		f.Why = []string{cause}
	} else if existed {
		f.Why = []string{unknownCause}
	}
	if blocked := x.blocked(); len(blocked) > 0 {
		return Answer{Summary: fmt.Sprintf("Pod %q does not exist", p.pod), Findings: append([]Finding{f}, blocked...)}
	}
	if !x.isWanted(p) {
		f.Why = append(f.Why, x.whyNotWanted(p))
		return Answer{Summary: fmt.Sprintf("Pod %q no longer exists, and the spec does not require it", p.pod), Healthy: true, Findings: []Finding{f}}
	}
	if failed := x.failedWrites(); len(failed) > 0 {
		f.Why, f.Advice = append(f.Why, failed[0].Why...), failed[0].Advice
	}
	f.Next = append(x.writesTo(p), x.steps(g, waitsFor(g, p))...)
	return Answer{Summary: fmt.Sprintf("Pod %q does not exist, but the spec requires it", p.pod), Findings: []Finding{f}}
}

// failureOf returns the failure of a Pod's role replica or group whose recovery is still waiting to start, or "" if
// there is none.
func failureOf(g *plan.GroupState, p position) string {
	if g == nil {
		return ""
	}
	for _, w := range waitsFor(g, p) {
		if w.Cause != "" && w.Reason != arbiter.WaitNodeDisruption {
			return w.Cause
		}
	}
	return ""
}

// waitsFor returns the entries of g.Waits that apply to the whole group, or to the role replica of the Pod at position
// p.
func waitsFor(g *plan.GroupState, p position) []action.Wait {
	return slices.DeleteFunc(slices.Clone(g.Waits), func(w action.Wait) bool { return w.RoleID != "" && w.RoleID != p.roleID })
}

// writesTo describes the writes that the current plan requests for a Pod.
func (x *explanation) writesTo(p position) []Step {
	var own []action.Action
	for _, sequence := range x.plan.Sequences {
		for _, stage := range sequence.Stages {
			for _, a := range stage {
				if _, isPod := a.Object.(*corev1.Pod); isPod && a.Object.GetName() == p.pod {
					own = append(own, a)
				}
			}
		}
	}
	return describe(own)
}

func (x *explanation) existingPod(p position, pod *state.Pod) Answer {
	g := x.groupOf(p)
	f := Finding{Subject: "Pod", Names: []string{p.pod}}
	age := func(t time.Time) string { return duration.HumanDuration(x.Now.Sub(t)) }
	a := Answer{}
	switch {
	case pod.IsTerminating():
		f.State = "terminating"
		f.Why = []string{x.whyTerminating(p, pod)}
		if len(pod.Finalizers) > 0 {
			f.Why = append(f.Why, "it has the finalizers "+strings.Join(pod.Finalizers, ", "))
		}
		f.Next = append(x.writesTo(p), x.steps(g, waitsFor(g, p))...)
		a.Summary = fmt.Sprintf("Pod %q is terminating", p.pod)
	case pod.Updating && podstate.IsReady(pod.Pod):
		f.State = "being updated in place"
		f.Why = []string{"its role replica receives no requests until all of its Pods are Ready with the new images"}
		f.Next = append(x.writesTo(p), x.steps(g, waitsFor(g, p))...)
		a.Summary = fmt.Sprintf("Pod %q is %s", p.pod, f.State)
	case pod.Ready:
		a.Healthy = true
		a.Summary = fmt.Sprintf("Pod %q has been Ready for %s", p.pod, age(pod.ReadySince()))
		f.State = "Ready"
		f.Next = append(x.writesTo(p), x.steps(g, waitsFor(g, p))...)
		if len(f.Next) == 0 {
			return a
		}
	default:
		problem := x.problemOfPod(pod.Pod)
		f.State, f.Why = "not Ready", []string{x.notReady(pod.Pod)}
		if pod.Spec.NodeName == "" {
			f.State = "Pending"
			// The scheduler reports why a gang does not fit on the gang rather than on the Pod, so use the group's
			// problem.
			if g.Problem != nil && slices.Contains(gangReasons, g.Problem.Reason) {
				problem = problemOfGroup(g)
				f.Why = []string{problem.Message}
			}
		}
		f.Next = append(x.writesTo(p), x.steps(g, waitsFor(g, p))...)
		if len(f.Next) == 0 {
			f.Next = x.waitFor(problem.Reason, podsOf(g.Replica(p.role, p.replica))...)
		}
		f.Advice = advice(problem)
		a.Summary = fmt.Sprintf("Pod %q is %s, created %s ago", p.pod, f.State, age(pod.CreationTimestamp.Time))
		if w, waits := x.pendingGroup(g, f, problem); waits && pod.Spec.NodeName == "" {
			f = x.explainPending([]pendingReplica{w}, x.fewerGroups())[0]
		}
	}
	a.Findings = []Finding{f}
	return a
}
