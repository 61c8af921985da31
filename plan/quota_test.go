package plan_test

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// The quota allows 4 Pods for three groups of two Pods. The first pass created one Pod of each group before
// the quota rejected others.
func TestQuotaIsNotDividedAmongGroupsThatCannotRun(t *testing.T) {
	const (
		create0 = "ms-0/0: Create Pod ms-0-a-0-1 (Create)"
		create1 = "ms-1/0: Create Pod ms-1-a-0-1 (Create)"
		create2 = "ms-2/0: Create Pod ms-2-a-0-1 (Create)"
		delete1 = "ms-1/0: Delete Pod ms-1-a-0-0 (Quota)"
		delete2 = "ms-2/0: Delete Pod ms-2-a-0-0 (Quota)"
	)
	// second stores the revision of another image.
	second := func(f *fixture) *appsv1.ControllerRevision {
		f.setImage(0, "registry.example/llm:2")
		f.storeStatus(plan.Plan{Before: f.compute().Before, Status: f.ModelServing.Status})
		return f.Revisions[1]
	}
	for name, tc := range map[string]struct {
		change func(*fixture)
		want   []string
	}{
		"the highest group releases its quota, and only the lowest gets Pods": {
			change: func(*fixture) {},
			want:   []string{create0, delete2},
		},
		"groups release their quota one after the other": {
			change: func(f *fixture) { f.removePods("ms-2-a-0-0") },
			want:   []string{create0, delete1},
		},
		"no group releases its quota for a complete one": {
			change: func(f *fixture) {
				f.removePods("ms-2-a-0-0")
				pod := f.pod("ms-1-a-0-0")
				pod.Name, pod.Labels[names.LabelGroup] = "ms-0-a-0-1", "ms-0"
				delete(pod.Labels, names.LabelEntry)
			},
			want: []string{"ms-1/0: Create Pod ms-1-a-0-0 (Create)", create1},
		},
		"a group that has been Ready keeps its quota, and is completed first": {
			change: func(f *fixture) {
				f.pod("ms-2-a-0-0").Ready(f.now)
				f.pod("ms-1-a-0-0").Ready(f.now).NotReady(f.now.Add(time.Second))
			},
			want: []string{"ms-0/0: Delete Pod ms-0-a-0-0 (Quota)", create1},
		},
		"without a quota, all groups get Pods": {
			change: func(f *fixture) { f.ModelServing.Status.Conditions = nil },
			want:   []string{create0, create1, create2},
		},
		"an outdated group keeps its quota": {
			change: func(f *fixture) {
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
					ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Paused: true}
				})
				second(f)
			},
			want: []string{create0},
		},
		"a group below the partition that would get another revision keeps its quota": {
			change: func(f *fixture) {
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
					ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{
						RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{Partition: new(intstr.FromInt32(3))},
					}
				})
				first := f.ModelServing.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image
				f.ModelServing.Status.CurrentRevision = second(f).Name
				f.setImage(0, first)
				f.Revisions[0] = f.Revisions[0].DeepCopy()
				f.Revisions[0].Revision = 9
			},
			want: []string{create0},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReadyFixture(t, gangwaytesting.MakeModelServing("ms").Replicas(3).SchedulerName("default-scheduler").
				Role(gangwaytesting.MakeRole("a").Workers(1).Obj()))
			f.t = t
			f.removePods("ms-0-a-0-1", "ms-1-a-0-1", "ms-2-a-0-1")
			for _, pod := range []string{"ms-0-a-0-0", "ms-1-a-0-0", "ms-2-a-0-0"} {
				f.pod(pod).Status = corev1.PodStatus{Phase: corev1.PodPending}
			}
			f.ModelServing = f.ModelServing.DeepCopy()
			f.ModelServing.Status.Roles = nil
			meta.SetStatusCondition(&f.ModelServing.Status.Conditions, metav1.Condition{
				Type: workloadv1alpha1.ConditionProgressing, Status: metav1.ConditionTrue, Reason: workloadv1alpha1.ReasonQuotaExceeded,
			})
			tc.change(f)
			p := f.expectWrites(tc.want...)
			if len(p.Status.Recoveries) > 0 {
				t.Errorf("recoveries %v", p.Status.Recoveries)
			}
		})
	}
}

// The next pass reads the reason.
func TestProgressingHasReasonQuotaExceeded(t *testing.T) {
	f := &fixture{t: t, Snapshot: newReadyFixture(t, oneRole(1)).Snapshot, now: startTime}
	fault := action.Fault{Action: action.Action{Verb: action.Create, Object: f.Pods[0]}, Kind: action.QuotaExceeded, Message: "exceeded quota"}
	st, _ := f.compute().StatusAfter(f.Snapshot, []action.Fault{fault}, f.now)
	reasons := map[string]string{}
	for _, c := range st.Conditions {
		reasons[c.Type] = c.Reason
	}
	if reasons[workloadv1alpha1.ConditionProgressing] != workloadv1alpha1.ReasonQuotaExceeded ||
		reasons[workloadv1alpha1.ConditionReady] != workloadv1alpha1.ReasonCreateFailed {
		t.Errorf("reasons %v", reasons)
	}
}
