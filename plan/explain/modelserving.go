package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/state"
)

// explanation holds the inputs for building one Answer about a model or one of its Pods. For a VLLMService, ms,
// snapshot and plan are not set.
type explanation struct {
	Observed
	ms       *workloadv1alpha1.ModelServing
	snapshot state.Snapshot
	plan     plan.Explanation
	// nodes and blockers come from the snapshot. They are set for both a ModelServing and a VLLMService.
	nodes    map[string]*corev1.Node
	blockers state.Blockers
	// needsNewQuota is true if a replica that a rollout stops does not pass its Kueue quota to its successor.
	needsNewQuota bool
}

func newExplanation(s state.Snapshot, o Observed) *explanation {
	ms := s.ModelServing
	s.Route.HTTPRoute = withPlannedUpdate(s.Route.HTTPRoute, plan.Compute(s, o.Now).Sequences, ms.Status.Conditions, workloadv1alpha1.ConditionRouteReady, ms.Generation)
	p := plan.Explain(s, o.Now)
	return &explanation{Observed: o, ms: ms, snapshot: s, nodes: s.Nodes, blockers: s.Blockers, plan: p, needsNewQuota: kueue.NeedsNewQuota(p.Status.Conditions)}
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
	if st := &x.plan.Status; st.ServingReplicas > st.AvailableReplicas || slices.ContainsFunc(x.plan.Groups, hasPortMismatch) {
		a.Summary += fmt.Sprintf("; %d of %d ServingGroups are serving", st.ServingReplicas, ptr.Deref(x.ms.Spec.Replicas, 1))
	}
	a.Summary += whyNotScaledToZero(x.plan.Status.Conditions)
	a.Findings = append(managerFindings(o, x.ms, x.ms.Status.ObservedGeneration), x.failedWrites()...)
	a.Findings = append(a.Findings, x.missingWeights("ModelServing", x.ms.Name, x.plan.Status.Conditions, s.Weights)...)
	a.Findings = slices.Concat(a.Findings, overwritten("ModelServing", x.ms.Name, x.ms.Status.Conditions), x.conditions())
	a.Findings = merge(slices.Concat(a.Findings, x.unreachableMinimums(), x.groups(), x.avoidedNodes()))
	x.addKnownFailures(a.Findings, s.Pods)
	a.Findings = append(a.Findings, routeStatusFindings("ModelServing", x.ms.Name, x.ms.Status.Conditions)...)
	return a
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
