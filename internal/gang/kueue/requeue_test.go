package kueue

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gang"
)

func (r testReplica) version(v string) testReplica {
	r.Version = v
	return r
}

// recorded returns a Workload for one replica. versions is the value of annotationVersions.
func recorded(name, versions string, conditions ...string) *Workload {
	w := adopted(name, 1, conditions...)
	w.Annotations = map[string]string{annotationVersions: versions}
	return w
}

func loading(versions string) *Workload {
	w := recorded("m-0", versions, conditionAdmitted)
	w.Status.Conditions = append(w.Status.Conditions, metav1.Condition{Type: conditionPodsReady, Status: metav1.ConditionFalse})
	return w
}

func evictedFor(reason, versions string) *Workload {
	w := recorded("m-0", versions, conditionEvicted)
	w.Status.Conditions[0].Reason = reason
	return w
}

func inBackoff(w *Workload) *Workload {
	w.Status.RequeueState = RequeueState{Count: 1, RequeueAt: metav1.Unix(60, 0)}
	return w
}

func deactivated(w *Workload) *Workload {
	w.Spec.Active = new(false)
	return w
}

func TestBackoffBelongsToOneVersion(t *testing.T) {
	const timeout = "PodsReadyTimeout"
	const stays, isReplaced = "a-0 joins m-0 of 1", "a-0 waits; delete m-0"
	missing := required("a-0").version("v2")
	gated, running := missing.queued("m-0", 1), missing.running("m-0", 1)
	requeued := evictedFor(timeout, "a=v1")
	requeued.Status.RequeueState.Count = 1
	reactivated := evictedFor(reasonBackoffLimit, "a=v1")
	reactivated.Status.Conditions = append(reactivated.Status.Conditions, metav1.Condition{Type: conditionRequeued, Status: metav1.ConditionFalse, Reason: reasonBackoffLimit})
	for name, tc := range map[string]struct {
		replica  testReplica
		workload *Workload
		want     string
	}{
		"the same version stays in its backoff":      {missing, inBackoff(evictedFor(timeout, "a=v2")), stays},
		"the same version stays deactivated":         {missing, deactivated(evictedFor(reasonBackoffLimit, "a=v2")), stays},
		"a new version leaves the backoff":           {missing, inBackoff(evictedFor(timeout, "a=v1")), isReplaced},
		"a new version leaves the deactivation":      {missing, deactivated(evictedFor(reasonBackoffLimit, "a=v1")), isReplaced},
		"even if it was reactivated in vain":         {missing, reactivated, isReplaced},
		"its gated Pods are deleted first":           {gated, inBackoff(evictedFor(timeout, "a=v1")), "a-0 is recreated"},
		"a running timer is inherited":               {running, loading("a=v1"), "update m-0 to 1 changed"},
		"an inherited timer causes no backoff":       {missing, inBackoff(evictedFor(timeout, inheritedTimeouts)), isReplaced},
		"a Ready Workload has nothing to inherit":    {running, recorded("m-0", "a=v1", conditionAdmitted, conditionPodsReady), "update m-0 to 1 a=v2"},
		"a requeued Workload keeps its place":        {missing, requeued, stays + "; update m-0 to 1 changed"},
		"a preempted Workload keeps its place":       {missing, evictedFor("Preempted", "a=v1"), stays + "; update m-0 to 1 a=v2"},
		"an administrator's deactivation stays":      {missing, deactivated(evictedFor("Deactivated", inheritedTimeouts)), stays + "; update m-0 to 1 a=v2"},
		"so does one that follows a timeout":         {missing, deactivated(evictedFor(timeout, "a=v1")), stays + "; update m-0 to 1 a=v2"},
		"so does one that Kueue has not noticed":     {missing, deactivated(recorded("m-0", "a=v2")), stays},
		"a rejected admission check stays":           {missing, deactivated(evictedFor("DeactivatedDueToAdmissionCheck", "a=v1")), stays + "; update m-0 to 1 a=v2"},
		"the backoff of an admission check stays":    {missing, inBackoff(evictedFor("AdmissionCheck", "a=v1")), stays + "; update m-0 to 1 changed"},
		"an upgrade does not end a backoff":          {gated, inBackoff(evictedFor(timeout, "")), "update m-0 to 1 a=v2"},
		"an upgrade does not write a Ready Workload": {running, recorded("m-0", "", conditionAdmitted, conditionPodsReady), ""},
	} {
		t.Run(name, func(t *testing.T) { wantLayout(t, groupOf([]testReplica{tc.replica}, tc.workload), tc.want) })
	}
}

func TestGroupDoesNotEscapeAHoldByQueueingAnew(t *testing.T) {
	t.Run("an added replica waits", func(t *testing.T) {
		replicas := []testReplica{required("a-0").queued("m-0", 1), required("a-1")}
		wantLayout(t, groupOf(replicas, deactivated(evictedFor("Deactivated", ""))), "a-1 waits")
	})
	t.Run("replicas do not swap their Workloads", func(t *testing.T) {
		replicas := []testReplica{required("a-0").running("m-0", 1), optional("a-1"), optional("a-2")}
		g := groupOf(replicas, adopted("m-0", 1, conditionAdmitted), deactivated(adopted("m-0.a-2", 1, conditionEvicted)))
		wantLayout(t, g, "a-1 joins m-0.a-1 of 1; a-2 joins m-0.a-2 of 1")
	})
	t.Run("the version that timed out returns to the main Workload", func(t *testing.T) {
		replicas := []testReplica{required("a-0").version("v2"), optional("a-1").version("v1")}
		g := groupOf(replicas, deactivated(evictedFor(reasonBackoffLimit, "a=v2")), recorded("m-0.a-1", "a=v1", conditionAdmitted, conditionPodsReady))
		wantLayout(t, g, "a-0 joins m-0 of 1; a-1 joins m-0.a-1 of 1")
	})
	t.Run("a queued replica does not move to a vacant slot", func(t *testing.T) {
		replicas := []testReplica{required("a-0").version("v2").queued("m-0", 1), optional("a-1").running("m-0.a-1", 1)}
		g := groupOf(replicas, deactivated(evictedFor(reasonBackoffLimit, "a=v2")), adopted("m-0.a-1", 1, conditionAdmitted), adopted("m-0.a-2", 1, conditionAdmitted))
		wantLayout(t, g, "delete m-0.a-2")
	})
	t.Run("an optional replica stays behind", func(t *testing.T) {
		replicas := []testReplica{required("a-0"), optional("a-1").queued("m-0.a-1", 1)}
		wantLayout(t, groupOf(replicas, deactivated(adopted("m-0.a-1", 1, conditionEvicted))), "a-0 joins m-0 of 1")
	})
}

func wantLayout(t *testing.T, g gang.Group, want string) {
	t.Helper()
	layout := Scheduler{}.GangFor(model, gang.Template{}).Arrange(g)
	if diff := cmp.Diff(want, strings.Join(describe(g.Replicas(), layout), "; ")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
