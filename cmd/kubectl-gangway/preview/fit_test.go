package preview

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/footprint"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan/forecast"
)

const gpu = "nvidia.com/gpu"

func roleWithGPUs(gpus string) workloadv1alpha1.Role {
	return gangwaytesting.MakeRole("a").Request(gpu, gpus).Obj()
}

// roomOn returns the lines about room on nodes with 8 GPUs each, which are named node-0 and so on.
func roomOn(t *testing.T, nodes int, pods []*corev1.Pod, d footprint.Demands) string {
	t.Helper()
	list := make([]corev1.Node, nodes)
	for i := range list {
		list[i].Name = fmt.Sprint("node-", i)
		list[i].Status.Allocatable = corev1.ResourceList{gpu: resource.MustParse("8"), corev1.ResourcePods: resource.MustParse("10")}
	}
	cluster := nodeinventory.Inventory{AllPods: true}
	for _, pod := range pods {
		cluster.Pods = append(cluster.Pods, *pod)
	}
	cluster.Cluster = capacity.New(list, cluster.Pods)
	objects := []Object{{demands: d}}
	if err := (&options{inventory: &cluster}).addCapacityReports(t.Context(), nil, inputClaims{}, objects); err != nil {
		t.Fatal(err)
	}
	return strings.Join(objects[0].Room, "\n")
}

func TestRoomOfAModelServing(t *testing.T) {
	model := func(replicas int32, role workloadv1alpha1.Role) *gangwaytesting.ModelServingWrapper {
		return gangwaytesting.MakeModelServing("ms").SchedulerName(corev1.DefaultSchedulerName).Replicas(replicas).Role(role)
	}
	surging := func(ms *gangwaytesting.ModelServingWrapper) *gangwaytesting.ModelServingWrapper {
		return ms.MaxSurge("1").MaxUnavailable("0")
	}
	surgingRole := gangwaytesting.MakeRole("a").Request(gpu, "8").MaxUnavailable("0").Obj()
	surgingRole.MaxSurge = new(intstr.FromInt32(1))
	const (
		firstStep = "currently insufficient for the first step of the rollout: 1 Pod with 8 nvidia.com/gpu"
		noSurge   = "you can set maxSurge to 0 and maxUnavailable to 1, which stops an old replica first, or add 1 node like node-0"
		addNode   = "you can add 1 node like node-0"
	)
	for name, tc := range map[string]struct {
		ms *gangwaytesting.ModelServingWrapper
		// placement has the node of each Pod, or "" for a Pod that waits.
		placement []string
		nodes     int
		// replicas and gpus are those of the new spec, which also has a new image and no workers if it has gpus.
		replicas    int32
		gpus        string
		first, last string
	}{
		"a surge":           {surging(model(2, roleWithGPUs("8"))), []string{"node-0", "node-1"}, 2, 2, "8", firstStep, noSurge},
		"a surge of a role": {model(1, surgingRole).Rollout(workloadv1alpha1.RoleRollingUpdate), []string{"node-0"}, 1, 1, "8", firstStep, noSurge},
		"one old group frees half of each node": {
			surging(model(2, gangwaytesting.MakeRole("a").Workers(1).Request(gpu, "4").Obj())), []string{"node-0", "node-1", "node-0", "node-1"}, 2, 2, "8", firstStep, addNode,
		},
		"a cluster at zero": {model(0, roleWithGPUs("8")), nil, 0, 1, "", "currently insufficient for 1 Pod with 8 nvidia.com/gpu", "you can add nodes with 8 nvidia.com/gpu"},
		"a Pod waits already": {
			model(2, roleWithGPUs("8")), []string{"node-0", ""}, 1, 3, "", "currently insufficient for 2 Pods with 8 nvidia.com/gpu each", "you can add 2 nodes like node-0",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := fixture.New(t, tc.ms).Converge()
			slices.SortFunc(f.Pods, func(a, b *corev1.Pod) int { return strings.Compare(a.Name, b.Name) })
			for i, node := range tc.placement {
				pod := f.Pod(f.Pods[i].Name)
				pod.Spec.NodeName = node
				if node == "" {
					pod.Status = corev1.PodStatus{}
					pod.Unschedulable(f.Now, "1 Insufficient nvidia.com/gpu")
				}
			}
			f.ChangeSpec(func(spec *workloadv1alpha1.ModelServingSpec) {
				spec.Replicas = &tc.replicas
				if tc.gpus != "" {
					role := &spec.Template.Roles[0]
					role.WorkerReplicas, role.WorkerTemplate = 0, nil
					role.EntryTemplate = gangwaytesting.MakeRole("a").Request(gpu, tc.gpus).Image("registry.example/llm:2").Obj().EntryTemplate
				}
			})
			in := forecast.Input{Snapshot: f.Snapshot, Now: f.Now}
			result, err := forecast.Run(in)
			if err != nil {
				t.Fatal(err)
			}
			got := roomOn(t, tc.nodes, f.Pods, footprint.OfModelServing(in, &result))
			if !strings.HasPrefix(got, tc.first+"\n") || !strings.HasSuffix(got, "\n"+tc.last) {
				t.Errorf("got:\n%s\nwant %q first, and %q last", got, tc.first, tc.last)
			}
		})
	}
}

func TestPausedDeploymentAddsPodsLikeThoseThatItHas(t *testing.T) {
	old := footprint.NewPod("team", nil, roleWithGPUs("4").EntryTemplate.Spec)
	old.Name, old.Spec.NodeName = "old", "node-0"
	d := Deployment{Created: 1, Kept: 1, after: &appsv1.DeploymentSpec{Paused: true}}
	d.after.Template.Spec = roleWithGPUs("8").EntryTemplate.Spec
	pods := []*corev1.Pod{old}
	if got := roomOn(t, 1, pods, d.demands("team", pods)); !strings.HasPrefix(got, "the nodes have enough capacity") {
		t.Errorf("got:\n%s\nwant room for a second Pod with 4 GPUs", got)
	}
}

// namespacedReader lists only within a namespace. The namespace "full" has a quota that does not allow any Pods.
type namespacedReader struct{ client.Reader }

func (namespacedReader) List(_ context.Context, list client.ObjectList, opts ...client.ListOption) error {
	namespace := (&client.ListOptions{}).ApplyOptions(opts).Namespace
	if namespace == "" {
		return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("cluster scope"))
	}
	if quotas, is := list.(*corev1.ResourceQuotaList); is && namespace == "full" {
		quota := corev1.ResourceQuota{}
		quota.Namespace, quota.Name = namespace, "no-pods"
		quota.Spec.Hard = corev1.ResourceList{corev1.ResourcePods: resource.MustParse("0")}
		quota.Status.Hard, quota.Status.Used = quota.Spec.Hard, quota.Spec.Hard
		quotas.Items = append(quotas.Items, quota)
	}
	return nil
}

func TestQuotaOfEachNamespaceIsChecked(t *testing.T) {
	var objects []Object
	for _, namespace := range []string{"free", "full"} {
		pod := footprint.NewPod(namespace, nil, roleWithGPUs("1").EntryTemplate.Spec)
		objects = append(objects, Object{Namespace: namespace, demands: footprint.Demands{AtEnd: footprint.Demand{Pods: []*corev1.Pod{pod}}}})
	}
	var notes strings.Builder
	o := &options{Options: cli.NewOptions(genericiooptions.IOStreams{ErrOut: &notes})}
	if err := o.addCapacityReports(t.Context(), namespacedReader{}, inputClaims{}, objects); err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(objects[1].Room, "\n"); !strings.Contains(got, "no-pods") {
		t.Errorf("the quota is missing in %q", got)
	}
	if strings.Count(notes.String(), "note:") != 1 {
		t.Errorf("want one note about the nodes, got:\n%s", &notes)
	}
}
