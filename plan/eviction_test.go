package plan_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan"
)

func (f *fixture) admitEviction(pod string) {
	status := &f.ModelServing.Status
	status.Evictions = append(status.Evictions, workloadv1alpha1.EvictionStatus{Pod: pod, UID: f.pod(pod).UID, Time: metav1.NewTime(f.now)})
}

func TestEvictionCountsWhatTheRecoveryTakes(t *testing.T) {
	for policy, want := range map[workloadv1alpha1.RecoveryPolicy]bool{"RoleRecreate": true, "ServingGroupRecreate": false} {
		f := newReadyFixture(t, gangwaytesting.MakeModelServing("ms").RecoveryPolicy(policy).Role(gangwaytesting.MakeRole("a").Replicas(2).Obj()))
		if got := plan.CheckEviction(f.Snapshot, "ms-0-a-0-0", plan.EvictionMinimum{Groups: 1}, f.now); got.Allowed != want {
			t.Errorf("%s: %+v, want allowed: %t", policy, got, want)
		}
	}
}

func TestEvictionRejectionCountsTheRemainingReplicas(t *testing.T) {
	for replicas, want := range map[int32]string{2: "would have 1 Ready replica,", 3: "would have 2 Ready replicas,"} {
		f := newReadyFixture(t, gangwaytesting.MakeModelServing("ms").RecoveryPolicy("RoleRecreate").Role(gangwaytesting.MakeRole("a").Replicas(replicas).Obj()))
		minimum := plan.EvictionMinimum{Roles: map[string]int{"a": int(replicas)}}
		if got := plan.CheckEviction(f.Snapshot, "ms-0-a-0-0", minimum, f.now); !strings.Contains(got.Reason, want) {
			t.Errorf("%+v, want a reason with %q", got, want)
		}
	}
}

func TestEvictionOfAGroupThatDoesNotServe(t *testing.T) {
	f := newReadyFixture(t, twoRoles().Replicas(2))
	f.pod("ms-0-a-0-1").NotReady(f.now.Add(-probeGrace))
	for pod, want := range map[string]bool{"ms-0-a-0-0": true, "ms-0-b-0-0": true, "ms-1-b-0-0": false} {
		if got := plan.CheckEviction(f.Snapshot, pod, plan.EvictionMinimum{Groups: 2}, f.now); got.Allowed != want {
			t.Errorf("%s: %+v, want allowed: %t", pod, got, want)
		}
	}
}

func TestEvictionSeesTheRollout(t *testing.T) {
	f := newReadyFixture(t, oneRole(3))
	f.setImage(0, "registry.example/llm:next")
	f.storeStatus(f.compute())
	if got := plan.CheckEviction(f.Snapshot, "ms-0-a-0-0", plan.EvictionMinimum{Groups: 2}, f.now); !strings.Contains(got.Reason, "waiting for ms-2") {
		t.Errorf("%+v, want to wait for the group that the rollout is about to delete", got)
	}
}

func TestRolloutSeesTheEviction(t *testing.T) {
	f := newReadyFixture(t, oneRole(3))
	f.admitEviction("ms-0-a-0-0")
	f.setImage(0, "registry.example/llm:next")
	for _, removal := range f.compute().Status.Removals {
		if removal.Group != "ms-0" {
			t.Errorf("the rollout takes a second group: %+v", removal)
		}
	}
}

// admitDrain records that the webhook has admitted the eviction of a Pod from a drained node.
func (f *fixture) admitDrain(pod string) {
	now := metav1.NewTime(f.now)
	f.ModelServing = f.ModelServing.DeepCopy()
	f.ModelServing.Status.Drains = []workloadv1alpha1.DrainStatus{{
		Node: "node-0", Pods: []string{pod}, Admitted: []workloadv1alpha1.AdmittedEviction{{Pod: pod, Time: now}}, Time: now,
	}}
}

// createsPod reports whether a plan creates a Pod with that name.
func createsPod(p plan.Plan, name string) bool {
	return slices.ContainsFunc(writes(p), func(write string) bool { return strings.Contains(write, "Create Pod "+name+" ") })
}

// The API server evicts by name, up to 10.5 seconds after the admission.
func TestNameIsNotUsedAgainWhileAnEvictionIsOnItsWay(t *testing.T) {
	for _, policy := range []workloadv1alpha1.RecoveryPolicy{"RoleRecreate", "ServingGroupRecreate", "None"} {
		t.Run(string(policy), func(t *testing.T) {
			f := newReadyFixture(t, twoRoles().Replicas(2).RecoveryPolicy(policy))
			admitted := f.now
			f.admitDrain("ms-0-a-0-1")
			f.removePods("ms-0-a-0-0", "ms-0-a-0-1", "ms-0-b-0-0", "ms-1-a-0-0", "ms-1-a-0-1", "ms-1-b-0-0")
			f.Gangs = nil
			f.storeStatus(f.compute())

			f.now = admitted.Add(11 * time.Second)
			p := f.compute()
			if createsPod(p, "ms-0-a-0-1") || !createsPod(p, "ms-1-a-0-1") {
				t.Fatalf("want only the Pods of the admitted eviction to wait, got: %q", writes(p))
			}
			if p.RequeueAfter != time.Second {
				t.Errorf("the next pass is after %s, want a second", p.RequeueAfter)
			}

			f.now = f.now.Add(time.Second)
			p = f.compute()
			if !createsPod(p, "ms-0-a-0-0") || !createsPod(p, "ms-0-a-0-1") {
				t.Errorf("the Pods still wait: %q", writes(p))
			}
			if records := p.Status.Drains[0].Admitted; len(records) > 0 {
				t.Errorf("expired records: %v", records)
			}
		})
	}
}

// A PodDisruptionBudget refuses the eviction of the worker until the entry Pod is back, and the drain keeps repeating it.
func TestMissingPodDoesNotWaitForTheEvictionOfOneThatExists(t *testing.T) {
	f := newReadyFixture(t, twoRoles().RecoveryPolicy(workloadv1alpha1.RecoverNone))
	f.admitDrain("ms-0-a-0-1")
	f.removePods("ms-0-a-0-0")
	f.expectWrites("ms-0/0: Create Pod ms-0-a-0-0 (Create)")
}

func TestReplacementDoesNotWaitForAnEvictionThatHasHappened(t *testing.T) {
	for reason, waits := range map[string]bool{"EvictionByEvictionAPI": false, "PreemptionByScheduler": true} {
		f := newReadyFixture(t, oneRole(1))
		f.Nodes = map[string]*corev1.Node{"node-0": {}}
		f.admitDrain("ms-0-a-0-0")
		pod := f.pod("ms-0-a-0-0").Terminating(f.now)
		pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue, Reason: reason})
		f.storeStatus(f.compute())
		f.removePods("ms-0-a-0-0")
		if p := f.compute(); createsPod(p, "ms-0-a-0-0") == waits {
			t.Errorf("%s: got %q, want the replacement to wait: %t", reason, writes(p), waits)
		}
	}
}

func TestEvictionRecordsExpire(t *testing.T) {
	f := newReadyFixture(t, oneRole(2))
	f.admitEviction("ms-0-a-0-0")
	f.ModelServing.Status.Drains = []workloadv1alpha1.DrainStatus{{Node: "node", Pods: []string{"ms-0-a-0-0"}, Time: metav1.NewTime(f.now)}}
	p := f.expectWrites()
	if len(p.Status.Evictions) != 1 || len(p.Status.Drains) != 1 || p.RequeueAfter < plan.EvictionTimeout {
		t.Errorf("records %v and %v, next pass after %v", p.Status.Evictions, p.Status.Drains, p.RequeueAfter)
	}
	f.now = f.now.Add(p.RequeueAfter)
	if s := f.expectWrites().Status; len(s.Evictions)+len(s.Drains) > 0 {
		t.Errorf("expired records: %v and %v", s.Evictions, s.Drains)
	}
}
