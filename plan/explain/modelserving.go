package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// explanation holds the inputs for building one Answer about a model or one of its Pods. For a VLLMService, ms,
// snapshot and plan are not set.
type explanation struct {
	Observed
	ms       *workloadv1alpha1.ModelServing
	snapshot state.Snapshot
	plan     plan.Explanation
	// nodes maps names to the observed Nodes. It is set for both a ModelServing and a VLLMService.
	nodes map[string]*corev1.Node
	// needsNewQuota is true if a replica that a rollout stops does not pass its Kueue quota to its successor.
	needsNewQuota bool
}

func newExplanation(s state.Snapshot, o Observed) *explanation {
	ms := s.ModelServing
	s.Route.HTTPRoute = asWritten(s.Route.HTTPRoute, plan.Compute(s, o.Now).Sequences, ms.Status.Conditions, workloadv1alpha1.ConditionRouteReady, ms.Generation)
	p := plan.Explain(s, o.Now)
	return &explanation{Observed: o, ms: ms, snapshot: s, nodes: s.Nodes, plan: p, needsNewQuota: kueue.NeedsNewQuota(p.Status.Conditions)}
}

// ModelServing explains how a ModelServing differs from its spec, why it does, and what Gangway will do next.
func ModelServing(s state.Snapshot, o Observed) Answer {
	x := newExplanation(s, o)
	if x.ms.DeletionTimestamp != nil {
		return deleting(workloadv1alpha1.ModelServingKind, x.ms, len(x.snapshot.Pods), x.Now)
	}
	ready := x.ready()
	a := Answer{Healthy: ready.Status == metav1.ConditionTrue}
	a.Summary = fmt.Sprintf("ModelServing %q is Ready: %s", x.ms.Name, ready.Message)
	if !a.Healthy {
		a.Summary = fmt.Sprintf("ModelServing %q is not Ready: %s", x.ms.Name, ready.Message)
	}
	if st := &x.plan.Status; st.ServingReplicas > st.AvailableReplicas || slices.ContainsFunc(x.plan.Groups, isUnreached) {
		a.Summary += fmt.Sprintf("; %d of %d ServingGroups are serving", st.ServingReplicas, ptr.Deref(x.ms.Spec.Replicas, 1))
	}
	a.Summary += whyAwake(x.plan.Status.Conditions)
	a.Findings = append(operator(o, x.ms, x.ms.Status.ObservedGeneration), x.failedWrites()...)
	a.Findings = append(a.Findings, x.missingWeights("ModelServing", x.ms.Name, x.plan.Status.Conditions, s.Weights)...)
	a.Findings = slices.Concat(a.Findings, overwritten("ModelServing", x.ms.Name, x.ms.Status.Conditions), x.conditions())
	a.Findings = merge(slices.Concat(a.Findings, x.unreachableMinimums(), x.groups(), x.avoidedNodes()))
	x.nameFaults(a.Findings, s.Pods)
	a.Findings = append(a.Findings, otherModels("ModelServing", x.ms.Name, x.ms.Status.Conditions)...)
	return a
}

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
		switch w, waits := x.groupWaiter(g, *f, problemOfGroup(g)); {
		case waits:
			waiters = append(waiters, w)
		case g.Problem != nil:
			troubled = append(troubled, *f)
		default:
			others = append(others, *f)
		}
	}
	return slices.Concat(x.nodesOfReplicas(replicas...), x.explainWaiters(waiters, x.fewerGroups()), troubled, x.nodeOfUnproven(replicas...), others)
}

// deleting explains a model that is being deleted, and is waiting for the garbage collector to delete the objects that
// it owns.
func deleting(kind string, obj metav1.Object, pods int, now time.Time) Answer {
	f := Finding{
		Subject: kind, Names: []string{obj.GetName()}, State: "being deleted",
		Why:  []string{fmt.Sprintf("it was deleted %s ago", duration.HumanDuration(now.Sub(deletedAt(obj))))},
		Next: []Step{{WaitsFor: "the Kubernetes garbage collector to delete the objects that it owns"}},
	}
	if pods > 0 {
		f.Why = append(f.Why, "it still has "+words.Count(pods, "Pod"))
	}
	if finalizers := obj.GetFinalizers(); len(finalizers) > 0 {
		f.Why = append(f.Why, "it has the finalizers "+strings.Join(finalizers, ", "))
	}
	return Answer{Summary: fmt.Sprintf("%s %q is being deleted", kind, obj.GetName()), Findings: []Finding{f}}
}

// deletedAt returns when an object's deletion was requested. That is earlier than its deletionTimestamp, which marks
// the end of the grace period.
func deletedAt(obj metav1.Object) time.Time {
	return obj.GetDeletionTimestamp().Add(-time.Duration(ptr.Deref(obj.GetDeletionGracePeriodSeconds(), 0)) * time.Second)
}

// blocked explains why nothing is planned for a ModelServing: it is being deleted, its spec is invalid, or a scale-down
// is waiting for the Gateway.
func (x *explanation) blocked() []Finding {
	if x.ms.DeletionTimestamp != nil {
		return deleting(workloadv1alpha1.ModelServingKind, x.ms, len(x.snapshot.Pods), x.Now).Findings
	}
	c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionReady)
	if c == nil || c.Reason != workloadv1alpha1.ReasonInvalidSpec {
		return x.pendingScaleDown()
	}
	return []Finding{{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "invalid spec, so Gangway makes no changes",
		Why: []string{c.Message}, Advice: problems[c.Reason].advice,
	}}
}

// pendingScaleDown explains a scale-down that waits a few seconds for the Gateway's load report, in order to choose
// which replicas to remove.
func (x *explanation) pendingScaleDown() []Finding {
	c := meta.FindStatusCondition(x.plan.Status.Conditions, podreport.ConditionScaleDownPending)
	if c == nil {
		return nil
	}
	return []Finding{{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "about to scale down", Why: []string{c.Message},
		Next: []Step{{WaitsFor: "the Gateway to respond, for at most " + duration.HumanDuration(x.plan.RequeueAfter)}},
	}}
}

// isWriteFailure reports whether a condition says that the API server rejected one of Gangway's writes. Only the
// observed status shows this, because the planner does not know about failed writes.
func isWriteFailure(c *metav1.Condition) bool {
	return c != nil && (c.Reason == workloadv1alpha1.ReasonCreateFailed || c.Reason == workloadv1alpha1.ReasonNameConflict)
}

// ready returns the ModelServing's Ready condition, based on the current state of its objects.
func (x *explanation) ready() metav1.Condition {
	c := meta.FindStatusCondition(x.ms.Status.Conditions, workloadv1alpha1.ConditionReady)
	// A new plan assumes that its writes succeed. If earlier writes failed and the plan still has writes, the observed
	// status is more accurate.
	writesHaveFailed := isWriteFailure(c) || isOverwritten(c, x.ms.Status.Conditions)
	if writesHaveFailed && len(x.plan.Sequences) > 0 {
		return *c
	}
	return ptr.Deref(meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionReady), metav1.Condition{})
}

func (x *explanation) failedWrites() []Finding {
	c := meta.FindStatusCondition(x.ms.Status.Conditions, workloadv1alpha1.ConditionReady)
	if !isWriteFailure(c) || len(x.plan.Sequences) == 0 {
		return nil
	}
	f := Finding{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "the API server rejects its objects", Why: []string{c.Message},
		Next:   []Step{{Action: "retries with a back-off, at least once a minute"}},
		Advice: problems[c.Reason].advice,
	}
	if p := meta.FindStatusCondition(x.ms.Status.Conditions, workloadv1alpha1.ConditionProgressing); p != nil && p.Reason == workloadv1alpha1.ReasonQuotaExceeded {
		x.addQuotaOfGroups(&f)
	}
	return []Finding{f}
}

// leaderTimeout is how long the leader election Lease can go without renewal before the manager is reported as not
// running.
const leaderTimeout = time.Minute

// managerFindings returns a finding if no manager is running as the leader, or if the manager has not processed obj's
// latest spec yet.
func operator(o Observed, obj metav1.Object, observedGeneration int64) []Finding {
	f := Finding{Subject: "Gangway", Advice: "check the Gangway Pods and their logs: kubectl get pods -A -l app.kubernetes.io/name=gangway"}
	hasHadLeader := o.Leader != nil && o.Leader.Spec.RenewTime != nil
	hasNoLeader := o.Leader != nil && o.Leader.Spec.RenewTime == nil
	switch {
	case hasHadLeader && o.Now.Sub(o.Leader.Spec.RenewTime.Time) > leaderTimeout:
		f.State = words.ManagerNotRunning
		f.Why = []string{fmt.Sprintf("no manager replica has renewed Lease %s/%s for %s, so Gangway is not making any changes",
			o.Leader.Namespace, o.Leader.Name, duration.HumanDuration(o.Now.Sub(o.Leader.Spec.RenewTime.Time)))}
	case observedGeneration != obj.GetGeneration() && hasNoLeader:
		f.State = words.ManagerNotRunning
		f.Why = []string{"no manager replica holds the leader election Lease, so Gangway is not making any changes"}
	case observedGeneration != obj.GetGeneration():
		f.State = "the latest spec change has not been processed yet"
		f.Why = []string{fmt.Sprintf("status.observedGeneration is %d, but metadata.generation is %d", observedGeneration, obj.GetGeneration())}
		if observedGeneration <= 0 {
			f.Why = []string{"the object still has its initial status"}
		}
		f.Next = []Step{{Action: "processes the change"}}
		f.Advice = "if this takes longer than a few seconds, " + f.Advice
	default:
		return nil
	}
	return []Finding{f}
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
	case standInWait(g, "") != nil:
		f.State, f.Why = describeStandIn(standInWait(g, ""))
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
	if isUnreached(*g) {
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
func standInWait(g *plan.GroupState, roleID string) *action.Wait {
	for i, w := range g.Waits {
		if (w.Reason == arbiter.WaitEviction || w.Reason == arbiter.WaitNodeDisruption) && w.RoleID == roleID {
			return &g.Waits[i]
		}
	}
	return nil
}

// describeReplacement returns the state to show for a serving replacement replica, and the reason why it was added.
func describeStandIn(w *action.Wait) (state string, why []string) {
	if w.Reason == arbiter.WaitEviction {
		return "added for a drain", []string{"an eviction was rejected to keep the minimum available, and the model sets maxSurge"}
	}
	return "added as a replacement", []string{w.Cause + ", and the model sets maxSurge"}
}

// hasPortMismatch reports whether a group is available but does not serve. The only possible cause is that its Pods use
// a different port than the Service.
func isUnreached(g plan.GroupState) bool { return g.Available && g.ActivePods > 0 && !g.Serving }

func (x *explanation) whyUnwanted(g *plan.GroupState) string {
	if why := x.whyAsleep(); why != "" {
		return why
	}
	isOusted := func(r workloadv1alpha1.RemovalStatus) bool {
		return r.Group == g.Name && r.Reason == arbiter.ReasonReplacement
	}
	if slices.ContainsFunc(x.plan.Status.Removals, isOusted) {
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
			case state.IsReady(p.Pod) || p.IsTerminating():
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
	_, message, _ := status.DiagnosePods([]*corev1.Pod{pod})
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
		message := fmt.Sprintf("%s was recreated %s ago after a failure", unit(r.RoleID), duration.HumanDuration(x.Now.Sub(r.LastRecoveryTime.Time)))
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
func unit(roleID string) string {
	if roleID == "" {
		return "the ServingGroup"
	}
	return "role replica " + roleID
}

// conditions returns the findings about the model as a whole rather than about one ServingGroup, such as problems with
// its rollout, its route or gang scheduling.
func (x *explanation) conditions() []Finding {
	out := slices.Concat(x.blocked(), x.heldRollout(), x.stuckPods(), x.unusedPrefill(), x.outsideQueue(),
		quotaAtRisk("ModelServing", x.ms.Name, x.plan.Status.Conditions),
		hungEngines("ModelServing", x.ms.Name, x.plan.Status.Conditions, nil))
	add := func(f Finding) {
		f.Subject, f.Names = "ModelServing", []string{x.ms.Name}
		out = append(out, f)
	}
	switch c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress); {
	case c == nil:
	case c.Reason == workloadv1alpha1.ReasonRolloutStalled:
		add(Finding{State: "rollout is not progressing", Why: []string{c.Message}, Advice: problems[c.Reason].advice})
	case c.Reason == workloadv1alpha1.ReasonScaledToZero && x.whyAsleep() == "": // A model that was scaled to zero for being idle needs no finding, because its rollout continues after the next cold start.
		add(Finding{State: "rollout suspended at zero replicas", Why: []string{c.Message}, Advice: "scale up, or change the template again to end this rollout"})
	}
	if c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady); c != nil &&
		(c.Reason == workloadv1alpha1.ReasonVolcanoNotInstalled || c.Reason == workloadv1alpha1.ReasonPodGroupsNotServed) {
		add(Finding{State: "no gang scheduling", Why: []string{c.Message}})
	}
	if refusal := schedulers.Of(gang.Support(x.snapshot.Gang)).ForSpec(x.ms).Refusal(); refusal != nil {
		add(Finding{State: "new Pods cannot be scheduled", Why: []string{refusal.Message}})
	}
	// Use the observed condition, because few users are allowed to read the scheduler's configuration.
	if c := meta.FindStatusCondition(x.ms.Status.Conditions, workloadv1alpha1.ConditionSchedulingSupported); c != nil {
		add(Finding{State: "the scheduler ignores part of the spec", Why: []string{c.Message}})
	}
	if c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionRouteReady); c != nil && c.Status != metav1.ConditionTrue {
		add(routeFinding(c, x.writesOf("route")))
	}
	return out
}

func (x *explanation) stuckPods() []Finding {
	c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionPodsStuck)
	if c == nil {
		return nil
	}
	return []Finding{{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "Pods are stuck terminating", Why: []string{c.Message},
		Advice: "repair or restart the node; Gangway does not force delete these Pods, because they may still be using GPUs",
	}}
}

func (x *explanation) unusedPrefill() []Finding {
	var pods []string
	for _, p := range x.snapshot.Pods {
		isServer := p.Labels[names.LabelRole] == prefilldecode.Of(x.ms).PrefillRole && p.Labels[names.LabelEntry] == names.EntryValue
		if isServer && p.DeletionTimestamp == nil && engine.LacksSideChannel(x.ms, &p.Spec) {
			pods = append(pods, p.Name)
		}
	}
	slices.Sort(pods)
	if len(pods) == 0 {
		return nil
	}
	return []Finding{{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "prefill servers receive no requests",
		Why:    []string{"only newly created Pods have " + engine.EnvSideChannelHost + ", so decode servers would be unable to read from " + list(pods)},
		Advice: "replace them with kubectl gangway restart ms/" + x.ms.Name,
	}}
}

func hungEngines(kind, name string, conditions []metav1.Condition, next []Step) []Finding {
	c := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionEnginesHung)
	if c == nil {
		return nil
	}
	return []Finding{{
		Subject: kind, Names: []string{name}, State: "engines are hung", Why: []string{c.Message}, Next: next,
		Advice: "if this happens again, check the engine's logs and the GPUs on its node",
	}}
}

// routeFinding explains a route that is not ready.
func routeFinding(c *metav1.Condition, next []Step) Finding {
	f := Finding{State: "route not ready", Why: []string{c.Message}, Next: next}
	if c.Reason == workloadv1alpha1.ReasonWaitingForGatewayController {
		f.Next = append(f.Next, Step{WaitsFor: "the Gateway controller to accept the route"})
	} else if len(next) == 0 {
		f.Advice = problems[workloadv1alpha1.ReasonRouteNotReady].advice
	}
	return f
}

// merge combines findings that differ only in their Names. The result keeps the order of first occurrence.
func merge(all []Finding) []Finding {
	var out []Finding
	for _, f := range all {
		i := slices.IndexFunc(out, func(o Finding) bool {
			sameProblem := o.Subject == f.Subject && o.State == f.State && slices.Equal(o.Why, f.Why)
			sameOutlook := o.Advice == f.Advice && slices.EqualFunc(o.Next, f.Next, equalSteps)
			return sameProblem && sameOutlook
		})
		if i >= 0 {
			out[i].Names = append(out[i].Names, f.Names...)
			continue
		}
		out = append(out, f)
	}
	return out
}

func equalSteps(a, b Step) bool {
	return a.Action == b.Action && a.WaitsFor == b.WaitsFor && a.At.Equal(b.At)
}

// writesOf describes the writes that the current plan requests in the named sequence, which belongs to a ServingGroup
// or to the route.
func (x *explanation) writesOf(sequence string) []Step {
	return describeSequence(x.plan.Sequences, sequence)
}
