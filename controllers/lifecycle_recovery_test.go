package controllers_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Old and new Pods of a unit never run at the same time.
func TestUnitIsRecreatedAfterAllItsPodsAreDeleted(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		policy workloadv1alpha1.RecoveryPolicy
		unit   string
	}{
		{workloadv1alpha1.RecoverRole, "ms-0-prefill-"},
		{workloadv1alpha1.RecoverServingGroup, "ms-0-"},
	} {
		t.Run(string(tc.policy), func(t *testing.T) {
			t.Parallel()
			env := newTestEnv(t)
			ms := twoRoles(2).RecoveryPolicy(tc.policy).Obj()
			env.create(ms)
			env.waitForAvailable(ms, 2)
			before := env.pods(ms)
			env.kubelet.KeepTerminating("ms-0-prefill-0-0")
			env.kubelet.Crash("ms-0-prefill-0-1")
			want := map[string]string{}
			for name, uid := range uids(before) {
				if !strings.HasPrefix(name, tc.unit) || name == "ms-0-prefill-0-0" {
					want[name] = uid
				}
			}
			gangwaytesting.Eventually(env, "one Pod of the unit is left", func(context.Context) error {
				if diff := cmp.Diff(want, uids(env.allPods(ms))); diff != "" {
					return fmt.Errorf("Pods (-want +got):\n%s", diff)
				}
				return nil
			})
			env.expectNoWrites(ms)
			if diff := cmp.Diff(want, uids(env.allPods(ms))); diff != "" {
				t.Errorf("Pods (-want +got):\n%s", diff)
			}
			env.kubelet.FinishTerminating("ms-0-prefill-0-0")
			env.waitForAvailable(ms, 2)
			env.expectKept(ms, before, "ms-1-")
			if r := ms.Status.Recoveries; len(r) != 1 || r[0].Count != 1 {
				t.Errorf("recoveries after one crash: %+v", r)
			}
		})
	}
}

// After a node was unreachable for five minutes, its terminating Pods are force deleted, so that the gang
// can be scheduled on other nodes.
func TestPodOnUnreachableNodeIsForceDeleted(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	env.kubelet.KeepTerminating("ms-0-decode")
	env.delete(before["ms-0-decode-0-0"])

	node := &corev1.Node{Name: env.kubelet.Node}
	env.get(node)
	env.clock.freeze()
	since := metav1.NewTime(env.clock.time())
	node.Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoExecute, TimeAdded: &since}}
	if err := env.client.Update(context.Background(), node); err != nil {
		t.Fatal(err)
	}
	node.Status.Conditions = []corev1.NodeCondition{{
		Type: corev1.NodeReady, Status: corev1.ConditionUnknown, Reason: "NodeStatusUnknown", LastTransitionTime: since,
	}}
	if err := env.client.Status().Update(context.Background(), node); err != nil {
		t.Fatal(err)
	}
	env.catchUpWithNode()
	env.advance(4*time.Minute, ms)
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonPodTerminating, "is stuck in Terminating", env.kubelet.Node)
	env.expectKept(ms, before, "ms-0-decode")
	env.advance(2*time.Minute, ms)
	env.waitForReplacement(before["ms-0-decode-0-0"])
	env.waitForAvailable(ms, 1)
	env.expectKept(ms, before, "ms-0-prefill")
}

// A ControllerRevision of another owner has the name with the hash: the manager uses another name and
// does not change the existing object.
func TestRevisionNameIsTaken(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	first := twoRoles(1).Obj()
	env.create(first)
	env.waitForAvailable(first, 1)
	taken := first.Status.UpdateRevision
	env.delete(first)
	env.deleteDependents(first)
	gangwaytesting.Eventually(env, "deletion of all Pods", func(context.Context) error {
		if got := len(env.allPods(first)); got > 0 {
			return fmt.Errorf("%d Pods", got)
		}
		return nil
	})
	other := &appsv1.ControllerRevision{
		Name: taken, Data: runtime.RawExtension{Raw: []byte(`{"theirs":true}`)}, Revision: 7,
	}
	env.create(other)
	env.get(other)
	version := other.ResourceVersion

	second := twoRoles(1).Obj()
	env.create(second)
	env.waitForAvailable(second, 1)
	if second.Status.UpdateRevision == taken {
		t.Errorf("the update revision is %s, the name of the other object", taken)
	}
	env.get(other)
	if other.ResourceVersion != version || other.DeletionTimestamp != nil {
		t.Error("the ControllerRevision of another owner was changed")
	}
	env.expectNoWrites(second)
	env.change(second, setImage(imageNew))
	env.waitForAvailable(second, 1)
	env.expectNoWrites(second)
}
