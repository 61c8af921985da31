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
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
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
		x.nameFaults(answer.Findings, s.Pods)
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
		x.nameFaults(answer.Findings, s.Pods)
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
	case x.whyAsleep() != "":
		return x.whyAsleep()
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

// waitsFor returns the waits of g that apply to the whole group or to the role replica of the Pod at p.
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
	case pod.Updating && state.IsReady(pod.Pod):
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
		problem := problemOfPod(pod.Pod)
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
		if w, waits := x.groupWaiter(g, f, problem); waits && pod.Spec.NodeName == "" {
			f = x.explainWaiters([]pendingReplica{w}, x.fewerGroups())[0]
		}
	}
	a.Findings = []Finding{f}
	return a
}

// whyTerminating returns a sentence that says what deleted a terminating Pod and, if known, why.
func (x *explanation) whyTerminating(p position, pod *state.Pod) string {
	if facts.HasLostQuota(pod) {
		return "Kueue evicted it, which does not count as a failure"
	}
	if !pod.Removing {
		return "something other than Gangway deleted it, such as kubectl or a node drain"
	}
	if cause := x.deletionCause(p, x.Now); cause != "" {
		return cause
	}
	if !x.isWanted(p) {
		return "Gangway is deleting it: " + x.whyNotWanted(p)
	}
	return "Gangway is deleting it"
}

// unknownCause is shown for a deleted Pod if Gangway has not reported deleting it.
const unknownCause = "no Event shows what deleted it; it was probably something other than Gangway, such as kubectl or a node drain"

// recreated explains why a Pod has replaced an earlier Pod with the same name. It returns nil if there is no sign of an
// earlier Pod.
func (x *explanation) recreated(p position, pod *state.Pod, past []*corev1.Event) *Finding {
	created := pod.CreationTimestamp.Time
	cause := x.deletionCause(p, created)
	if cause == "" {
		if !slices.ContainsFunc(past, func(e *corev1.Event) bool { return !podstate.IsAbout(e, pod.Pod) }) {
			return nil
		}
		cause = unknownCause
	}
	return &Finding{
		Subject: "Pod", Names: []string{p.pod}, Why: []string{cause},
		State: fmt.Sprintf("recreated %s ago", duration.HumanDuration(x.Now.Sub(created))),
	}
}

const (
	// eventSlack is how long after a Pod's creation the Event about its predecessor's deletion can still be recorded.
	slack = 5 * time.Second
	// replaceTime is the longest time that replacing a Pod is assumed to take, including the time for its containers to
	// stop.
	replaceTime = 15 * time.Minute
)

// deletionCause returns why Gangway last deleted a Pod before until, or "" if that is unknown. An Event about a
// recovery identifies the role replica or ServingGroup. An Event about a rollout or scaling identifies only the role,
// so it counts only if it is recent.
func (x *explanation) deletionCause(p position, until time.Time) string {
	recovered := x.recoveryEvent(p.group, p.roleID, until)
	if e := x.recoveryEvent(p.group, "", until); e != nil && (recovered == nil || podstate.LastSeen(e).After(podstate.LastSeen(recovered))) {
		recovered = e
	}
	deleted := x.lastEvent(names.RoleField(p.role), until, workloadv1alpha1.EventRoleDeleting)
	if deleted != nil && until.Sub(podstate.LastSeen(deleted)) > replaceTime {
		deleted = nil
	}
	switch {
	case recovered == nil && deleted == nil:
		return x.recordedRecovery(p, until)
	case deleted == nil, recovered != nil && podstate.LastSeen(recovered).After(podstate.LastSeen(deleted)):
		return "it was deleted during a recovery: " + recovered.Message
	}
	var reasons []string
	for _, reason := range []string{"Rollout", "ScaleDown", "StandIn", "MakeRoom", "Regroup", "Reschedule"} {
		if strings.Contains(deleted.Message, reason) {
			reasons = append(reasons, writeReasons[reason])
		}
	}
	return "Gangway deleted it because " + strings.Join(reasons, " or ")
}

// recordedRecovery returns the cause of a Pod's deletion according to status.recoveries, or "". It covers recoveries
// whose Event has expired.
func (x *explanation) recordedRecovery(p position, until time.Time) string {
	for _, r := range x.ms.Status.Recoveries {
		includesPod := r.Group == p.group && (r.RoleID == p.roleID || r.RoleID == "")
		hadBegun := r.Count > 0 && !r.LastRecoveryTime.After(until.Add(slack))
		if includesPod && hadBegun {
			return fmt.Sprintf("it was deleted during a recovery of %s %s ago (status.recoveries)", unit(r.RoleID), duration.HumanDuration(x.Now.Sub(r.LastRecoveryTime.Time)))
		}
	}
	return ""
}

// recoveryEvent returns the latest Event before until about the recovery of a role replica or, if roleID is "", of the
// group. A zero until means the current time.
func (x *explanation) recoveryEvent(group, roleID string, until time.Time) *corev1.Event {
	if until.IsZero() {
		until = x.Now
	}
	return x.lastEvent(names.RecoveryField(group, roleID), until,
		workloadv1alpha1.EventRoleRecreating, workloadv1alpha1.EventGroupRecreating, workloadv1alpha1.EventRecoveryEscalated)
}

// lastEvent returns the latest Event before until that is about a field of the ModelServing and has one of the reasons.
// It returns nil if there is none.
func (x *explanation) lastEvent(field string, until time.Time, reasons ...string) *corev1.Event {
	found := selectEvents(x.Events, func(e *corev1.Event) bool {
		isAboutField := x.isAboutModelServing(e) && e.InvolvedObject.FieldPath == field
		isTooLate := firstTime(e).After(until.Add(slack))
		return isAboutField && slices.Contains(reasons, e.Reason) && !isTooLate
	})
	if len(found) == 0 {
		return nil
	}
	return found[len(found)-1]
}

func (x *explanation) isAboutModelServing(e *corev1.Event) bool {
	return e.InvolvedObject.Kind == workloadv1alpha1.ModelServingKind && e.InvolvedObject.UID == x.ms.UID
}

// history returns the Events about a Pod and about its role replica, ServingGroup and role, oldest first.
func (x *explanation) history(p position) []*corev1.Event {
	fields := []string{names.RoleField(p.role), names.RecoveryField(p.group, p.roleID), names.RecoveryField(p.group, "")}
	updates := []string{names.UnitField(p.group, p.roleID), names.UnitField(p.group, "")}
	return selectEvents(x.Events, func(e *corev1.Event) bool {
		switch {
		case x.isAboutModelServing(e):
			field := e.InvolvedObject.FieldPath
			isAboutUpdate := slices.Contains(updates, field) && e.Reason != workloadv1alpha1.EventRoleRunning
			return slices.Contains(fields, field) || isAboutUpdate
		case e.InvolvedObject.Kind == "PodGroup":
			// Skip messages such as "0/6 tasks in gang unschedulable", which Volcano also reports while it is
			// scheduling the Pods normally.
			name := e.InvolvedObject.Name
			isItsGang := name == p.group || name == podmeta.ReplicaGang(p.group, p.roleID)
			return isItsGang && !strings.HasPrefix(e.Message, "0/")
		default:
			return e.InvolvedObject.Kind == "Pod" && e.InvolvedObject.Name == p.pod
		}
	})
}
