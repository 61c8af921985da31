package explain_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan/explain"
)

// The tests of e2e have each cause with the real schedulers. These are the answers for which they have no cluster.
func TestRoom(t *testing.T) {
	const gpu = "nvidia.com/gpu"
	role := func() *gangwaytesting.RoleWrapper { return gangwaytesting.MakeRole("a").Request(gpu, "8") }
	withoutGangs := func(role workloadv1alpha1.Role) *gangwaytesting.ModelServingWrapper {
		return gangwaytesting.MakeModelServing("ms").SchedulerName(corev1.DefaultSchedulerName).Role(role)
	}
	refuse := func(f *fixture.Fixture, name, reason string) {
		pod := f.Pod(name)
		pod.Spec.NodeName, pod.Status = "", corev1.PodStatus{}
		pod.Unschedulable(f.Now, reason)
	}
	admitToFlavor := func(f *fixture.Fixture, nodeSelector map[string]string) string {
		const name = "ms-0-a-0-0"
		refuse(f, name, "1 node(s) didn't match Pod's node affinity/selector")
		pod := f.Pod(name).Obj()
		kueue.Submit(&pod.ObjectMeta, &corev1.PodSpec{}, "team", "")
		kueue.API.Join(pod, "ms-0")
		pod.Spec.NodeSelector = nodeSelector
		return name
	}
	for name, tc := range map[string]struct {
		ms     *gangwaytesting.ModelServingWrapper
		nodes  int
		change func(*fixture.Fixture) (waitingPod string)
		want   string
	}{
		"the scheduler's reason stands first if the nodes have room": {
			ms: withoutGangs(role().Obj()), nodes: 1,
			change: func(f *fixture.Fixture) string {
				refuse(f, "ms-0-a-0-0", "1 node(s) had volume node affinity conflict")
				f.Pod("ms-0-a-0-0").Spec.Volumes = []corev1.Volume{{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{}}}
				return "ms-0-a-0-0"
			},
			want: `volume node affinity conflict|the nodes have enough capacity, based on requests, selectors and taints|not counted: volumes|advice: fix the problem that the scheduler reports`,
		},
		"a pool scales from zero": {
			ms: withoutGangs(role().Obj()),
			change: func(f *fixture.Fixture) string {
				refuse(f, "ms-0-a-0-0", "no nodes available to schedule pods")
				f.AddEvent(f.Pod("ms-0-a-0-0").Obj(), "Pod", "", "TriggeredScaleUp", "pod triggered scale-up: [{gpus 0->1 (max: 4)}]")
				return "ms-0-a-0-0"
			},
			want: `waiting for GPUs|the cluster has no nodes|the node autoscaler reports: pod triggered scale-up`,
		},
		"fewer replicas would not end a rollout whose new Pods are too large": {
			ms: withoutGangs(role().Obj()).Replicas(2), nodes: 2,
			change: func(f *fixture.Fixture) string {
				f.ChangeSpec(func(spec *workloadv1alpha1.ModelServingSpec) {
					spec.Template.Roles[0] = role().Request(gpu, "16").Obj()
				})
				for range 3 {
					f.Reconcile()
				}
				f.Pod("ms-0-a-0-0").Spec.NodeName = "node-0"
				refuse(f, "ms-1-a-0-0", "2 Insufficient nvidia.com/gpu")
				return "ms-1-a-0-0"
			},
			want: "no node is large enough|advice: add nodes with 16 nvidia.com/gpu\n",
		},
		"the nodes of Kueue's flavor are gone": {
			ms: withoutGangs(role().Obj()), nodes: 1,
			change: func(f *fixture.Fixture) string { return admitToFlavor(f, map[string]string{"pool": "gone"}) },
			want:   `restricts the Pods to nodes with pool=gone|advice: add, uncordon or free up nodes with pool=gone|kubectl delete workload ms-0`,
		},
		"the model's own nodeSelector excludes the nodes of Kueue's flavor": {
			ms: withoutGangs(role().Entry(func(t *workloadv1alpha1.PodTemplateSpec) { t.Spec.NodeSelector = map[string]string{"disk": "sdd"} }).Obj()), nodes: 1,
			change: func(f *fixture.Fixture) string {
				return admitToFlavor(f, map[string]string{"pool": "gpus", "disk": "sdd"})
			},
			want: `advice: change the nodeSelector`,
		},
		"the further replica of a role": {
			ms: withoutGangs(func() workloadv1alpha1.Role {
				r := role().MaxUnavailable("0").Obj()
				r.MaxSurge = new(intstr.FromInt32(1))
				return r
			}()).Rollout(workloadv1alpha1.RoleRollingUpdate), nodes: 1,
			change: func(f *fixture.Fixture) string {
				f.SetImage("registry.example/llm:2")
				f.Reconcile()
				f.Pod("ms-0-a-0-0").Spec.NodeName = "node-0"
				refuse(f, "ms-0-a-1-0", "1 Insufficient nvidia.com/gpu")
				return "ms-0-a-1-0"
			},
			want: `the rollout adds a replica before it removes one (maxSurge)|ms/ms is using 8|advice: set maxSurge to 0 and maxUnavailable to 1`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := fixture.New(t, tc.ms).Converge()
			waitingPod := tc.change(f)
			nodes := make([]corev1.Node, tc.nodes)
			for i := range nodes {
				nodes[i].Name, nodes[i].Labels = fmt.Sprint("node-", i), map[string]string{"pool": "gpus"}
				nodes[i].Status.Allocatable = corev1.ResourceList{gpu: resource.MustParse("8"), corev1.ResourcePods: resource.MustParse("10")}
			}
			var pods []corev1.Pod
			for _, pod := range f.Pods {
				pods = append(pods, *pod)
			}
			f.Capacity = &capacity.View{Cluster: capacity.New(nodes, pods), Pods: pods}
			if summary := explain.ModelServing(f.Snapshot, f.Observed).Summary; !strings.Contains(summary, "it needs "+capacity.Requests(f.Pod(waitingPod).Obj()).String()) {
				t.Errorf("the status does not have the need: %s", summary)
			}
			ofPod, _ := explain.Pod(f.Snapshot, f.Observed, waitingPod)
			for _, answer := range []explain.Answer{explain.ModelServing(f.Snapshot, f.Observed), ofPod} {
				answer.Summary = ""
				rest := format(answer)
				for want := range strings.SplitSeq(tc.want, "|") {
					_, after, found := strings.Cut(rest, want)
					if !found {
						t.Fatalf("%q is missing, or out of order:\n%s", want, format(answer))
					}
					rest = after
				}
			}
		})
	}
}
