package kueue

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
)

// These tests arrange the ServingGroup m-0. Its only role is "a", whose replicas have one Pod each.

var model = &workloadv1alpha1.ModelServing{Name: "m", UID: "uid", Labels: map[string]string{LabelQueue: "team"}}

func newPods() []*corev1.Pod { return []*corev1.Pod{{}} }

func shapeIn(queue string) shape { return newShape("a", 0, queue, "", newPods()) }

// queuedPod returns a Pod that waits in a Workload with total Pods.
func queuedPod(queue, workload string, total int) *corev1.Pod {
	pod := &corev1.Pod{}
	(&membership{workload: workload, queue: queue, shape: shapeIn(queue), total: total}).Apply(pod, true)
	return pod
}

type testReplica struct{ gang.Replica }

func optional(id string) testReplica {
	return testReplica{gang.Replica{ID: id, Template: &workloadv1alpha1.Role{Name: "a"}, NewPods: newPods}}
}

func required(id string) testReplica {
	r := optional(id)
	r.Required = true
	return r
}

func unwanted(id string) testReplica { return testReplica{gang.Replica{ID: id}} }

func (r testReplica) with(pod *corev1.Pod) testReplica {
	pod.Name, r.Active = r.ID, []*corev1.Pod{pod}
	return r
}

func (r testReplica) queued(workload string, total int) testReplica {
	return r.with(queuedPod("team", workload, total))
}

func (r testReplica) running(workload string, total int) testReplica {
	r = r.queued(workload, total)
	r.Active[0].Spec.SchedulingGates = nil
	return r
}

func (r testReplica) terminating(workload string, total int) testReplica {
	r = r.running(workload, total)
	r.Active, r.Terminating = nil, r.Active
	return r
}

// adopted returns a Workload for count replicas, with the conditions that are true.
func adopted(name string, count int, conditions ...string) *Workload {
	w := &Workload{Name: name, Spec: WorkloadSpec{PodSets: []PodSet{{shapeIn("team").podSet(true), count}}}}
	for _, c := range conditions {
		w.Status.Conditions = append(w.Status.Conditions, metav1.Condition{Type: c, Status: metav1.ConditionTrue})
	}
	adopt(w, model, "m-0")
	return w
}

// withNodes returns an admitted main Workload that lacks Pods, and for which topology-aware scheduling has reserved nodes.
func withNodes(count int) *Workload {
	w := adopted("m-0", count, conditionAdmitted, conditionLacksPods)
	w.Status.Admission.PodSetAssignments = []PodSetAssignment{{Name: w.Spec.PodSets[0].Name, TopologyAssignment: &struct{}{}}}
	return w
}

func groupOf(members []testReplica, workloads ...gang.Object) gang.Group {
	return gang.Group{Name: "m-0", Objects: workloads, Replicas: func() (replicas []gang.Replica) {
		for _, r := range members {
			replicas = append(replicas, r.Replica)
		}
		return replicas
	}}
}

// describe has a line for each replica that lacks Pods or is misplaced, and one for each write.
func describe(replicas []gang.Replica, layout gang.Layout) (lines []string) {
	for _, r := range replicas {
		switch place := layout.Places[r.ID]; {
		case place.Misplaced:
			lines = append(lines, r.ID+" is recreated")
		case len(r.Active) > 0 || r.Template == nil:
		case place.Waits:
			lines = append(lines, r.ID+" waits")
		default:
			lines = append(lines, fmt.Sprintf("%s joins %s of %d", r.ID, place.Gang, place.Membership.(*membership).total))
		}
	}
	for _, pod := range layout.UpdatePods {
		lines = append(lines, fmt.Sprintf("%s gets the total %s", pod.Name, pod.Annotations[annotationTotal]))
	}
	for _, o := range layout.Update {
		line := fmt.Sprintf("update %s to %d %s", o.GetName(), o.(*Workload).counts().total(), o.GetAnnotations()[annotationVersions])
		lines = append(lines, strings.TrimSpace(line))
	}
	for _, o := range layout.Delete {
		lines = append(lines, "delete "+o.GetName())
	}
	return lines
}

func TestArrange(t *testing.T) {
	const admitted, evicted, lacksPods = conditionAdmitted, conditionEvicted, conditionLacksPods
	fresh := adopted("m-0", 1)
	fresh.Labels, fresh.OwnerReferences = nil, nil
	otherRole := required("b-0")
	otherRole.Template.Name = "b"
	for name, tc := range map[string]struct {
		replicas    []testReplica
		workloads   []gang.Object
		leavesKueue bool
		want        string
	}{
		"a new group queues its required replicas together": {
			replicas: []testReplica{required("a-0"), required("a-1"), optional("a-2")},
			want:     "a-0 joins m-0 of 2; a-1 joins m-0 of 2; a-2 waits",
		},
		"a new Workload is adopted": {
			replicas: []testReplica{required("a-0").queued("m-0", 1)}, workloads: []gang.Object{fresh},
			want: "update m-0 to 1",
		},
		"optional replicas queue alone once the group is admitted": {
			replicas:  []testReplica{required("a-0").running("m-0", 1), optional("a-1"), optional("a-2")},
			workloads: []gang.Object{adopted("m-0", 1, admitted)},
			want:      "a-1 joins m-0.a-1 of 1; a-2 joins m-0.a-2 of 1",
		},
		"an optional replica waits while a required one lacks quota": {
			replicas:  []testReplica{required("a-0").running("m-0", 1), required("a-1"), optional("a-2")},
			workloads: []gang.Object{adopted("m-0", 1, admitted)},
			want:      "a-1 joins m-0.a-1 of 1; a-2 waits",
		},
		"a group without Pods returns to its Workloads": {
			replicas:  []testReplica{required("a-0"), required("a-1")},
			workloads: []gang.Object{adopted("m-0", 1, admitted), adopted("m-0.a-1", 1, admitted)},
			want:      "a-0 joins m-0 of 1; a-1 joins m-0.a-1 of 1",
		},
		"a replica with another ordinal takes the vacant Workload": {
			replicas:  []testReplica{required("a-0")},
			workloads: []gang.Object{adopted("m-0.a-1", 1, admitted)},
			want:      "a-0 joins m-0.a-1 of 1",
		},
		"a replica gets another name if its usual one is taken": {
			replicas:  []testReplica{required("a-0").running("m-0.a-1", 1), required("a-1")},
			workloads: []gang.Object{adopted("m-0.a-1", 1, admitted)},
			want:      "a-1 joins m-0.a-1-1 of 1",
		},
		"a terminating Pod keeps its place": {
			replicas:  []testReplica{required("a-0").running("m-0", 2), unwanted("a-1").terminating("m-0", 2), required("a-2")},
			workloads: []gang.Object{adopted("m-0", 2, admitted)},
			want:      "a-2 joins m-0.a-2 of 1; a-0 gets the total 1",
		},
		"a waiting replica moves into a place that becomes vacant": {
			replicas:  []testReplica{required("a-0").running("m-0", 2), required("a-2").queued("m-0.a-2", 1)},
			workloads: []gang.Object{adopted("m-0", 2, admitted, lacksPods), adopted("m-0.a-2", 1)},
			want:      "a-2 is recreated",
		},
		"a Workload does not shrink before Kueue has noticed the missing Pod": {
			replicas: []testReplica{required("a-0").running("m-0", 1)}, workloads: []gang.Object{adopted("m-0", 2, admitted)},
		},
		"a Workload shrinks afterward": {
			replicas: []testReplica{required("a-0").running("m-0", 1)}, workloads: []gang.Object{adopted("m-0", 2, admitted, lacksPods)},
			want: "update m-0 to 1",
		},
		"but not if its nodes would stay reserved": {
			replicas: []testReplica{required("a-0").running("m-0", 1)}, workloads: []gang.Object{withNodes(2)},
		},
		"unless another role needs the quota": {
			replicas: []testReplica{required("a-0").running("m-0", 1), otherRole}, workloads: []gang.Object{withNodes(2)},
			want: "b-0 joins m-0.b-0 of 1; update m-0 to 1",
		},
		"an unused Workload is deleted": {
			replicas:  []testReplica{required("a-0").running("m-0", 1)},
			workloads: []gang.Object{adopted("m-0", 1, admitted), adopted("m-0.a-1", 1, admitted)},
			want:      "delete m-0.a-1",
		},
		"an evicted group keeps its Workload": {
			replicas: []testReplica{required("a-0"), required("a-1")}, workloads: []gang.Object{adopted("m-0", 2, admitted, evicted)},
			want: "a-0 joins m-0 of 2; a-1 joins m-0 of 2",
		},
		"an evicted group that had grown starts over": {
			replicas:  []testReplica{required("a-0"), required("a-1")},
			workloads: []gang.Object{adopted("m-0", 1, evicted), adopted("m-0.a-1", 1, evicted)},
			want:      "a-0 waits; a-1 waits; delete m-0; delete m-0.a-1",
		},
		"a waiting group that grows starts over": {
			replicas: []testReplica{required("a-0").queued("m-0", 1), required("a-1")}, workloads: []gang.Object{adopted("m-0", 1)},
			want: "a-0 is recreated; a-1 waits",
		},
		"but not before its Workload is observed": {
			replicas: []testReplica{required("a-0").queued("m-0", 1), required("a-1")},
			want:     "a-1 waits",
		},
		"a waiting group that shrinks keeps its Workload": {
			replicas: []testReplica{required("a-0").queued("m-0", 2)}, workloads: []gang.Object{adopted("m-0", 2, lacksPods)},
			want: "a-0 gets the total 1; update m-0 to 1",
		},
		"a waiting replica follows the queue label": {
			replicas: []testReplica{required("a-0").with(queuedPod("old", "m-0", 1))},
			want:     "a-0 is recreated",
		},
		"a replica from before Kueue stays outside": {
			replicas: []testReplica{required("a-0").with(&corev1.Pod{}), required("a-1")},
			want:     "a-1 joins m-0.a-1 of 1",
		},
		"without the label, only waiting replicas leave Kueue": {
			replicas:    []testReplica{unwanted("a-0").running("m-0", 1), unwanted("a-1").queued("m-0.a-1", 1)},
			workloads:   []gang.Object{adopted("m-0", 1, admitted), adopted("m-0.a-1", 1)},
			leavesKueue: true,
			want:        "a-1 is recreated",
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := groupOf(tc.replicas, tc.workloads...)
			layout := Scheduler{}.GangFor(model, gang.Template{}).Arrange(g)
			if tc.leavesKueue {
				layout = Scheduler{}.Dissolve(model, g)
			}
			if diff := cmp.Diff(tc.want, strings.Join(describe(g.Replicas(), layout), "; ")); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
