//go:build !kind

package e2e

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

var roomSeeds = flag.Int("room-seeds", 6, "the `number` of clusters in which each scheduler judges the estimate of room")

// The estimate may find room that a scheduler misses, because a scheduler places one Pod after the other. The test logs
// how often that happens.
func TestEstimateNeverDeniesRoomThatASchedulerFinds(t *testing.T) {
	for _, scheduler := range []string{names.SchedulerVolcano, corev1.DefaultSchedulerName} {
		var mu sync.Mutex
		outcomes := map[string]int{}
		t.Run(scheduler, func(t *testing.T) {
			for seed := range *roomSeeds {
				t.Run(fmt.Sprint(seed), func(t *testing.T) {
					t.Parallel()
					verdict, isPlaced := judgeEstimate(newPool(t), scheduler, rand.New(rand.NewPCG(uint64(seed), 0)))
					if verdict == capacity.DoesNotFit && isPlaced {
						t.Error("the estimate finds no room, and the scheduler has placed all Pods")
					}
					mu.Lock()
					defer mu.Unlock()
					outcomes[fmt.Sprintf("room found: %t, placed: %t", verdict == capacity.Fits, isPlaced)]++
				})
			}
		})
		t.Logf("%s: %v", scheduler, outcomes)
		if outcomes["room found: true, placed: true"] == 0 || outcomes["room found: false, placed: false"] == 0 {
			t.Errorf("%s: the seeds lack a gang that fits, or one that does not", scheduler)
		}
	}
}

// judgeEstimate gives a seeded gang to the estimate and then to a scheduler.
func judgeEstimate(p *pool, scheduler string, r *rand.Rand) (verdict capacity.Verdict, isPlaced bool) {
	seedNodes(p, r)
	ms := p.model("gang", 1, corev1.PodSpec{})
	ms.Spec.SchedulerName, ms.Spec.Template.Roles = scheduler, nil
	var gang []*corev1.Pod
	for i := range 1 + r.IntN(3) {
		spec, size := seedSpec(p, r), 1+r.IntN(2)
		ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, roleOf(fmt.Sprint("role", i), int32(size), spec))
		gang = append(gang, slices.Repeat([]*corev1.Pod{{Spec: spec}}, size)...)
	}
	found, err := nodeinventory.Read(p.Context(), k8s, "")
	if err != nil {
		p.Fatal(err)
	}
	verdict = found.Cluster.Estimate(gang).Verdict

	create(p.T, ms)
	gangwaytesting.Eventually(p, "the scheduler has decided", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(ms), ms); err != nil {
			return err
		}
		list, err := pods(ctx, ms, nil)
		if err != nil || len(list) < len(gang) {
			return errors.Join(err, errors.New("Pods are missing"))
		}
		isPlaced = !slices.ContainsFunc(list, func(pod corev1.Pod) bool { return pod.Spec.NodeName == "" })
		ready := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionReady)
		isRefused := ready != nil && (ready.Reason == workloadv1alpha1.ReasonGangPending || ready.Reason == workloadv1alpha1.ReasonUnschedulable)
		if !isPlaced && !isRefused {
			return fmt.Errorf("the model is %v", ready)
		}
		return nil
	})
	return verdict, isPlaced
}

func seedNodes(p *pool, r *rand.Rand) {
	for i := range 3 + r.IntN(3) {
		gpus := 4 + 4*r.IntN(2)
		p.addNodes(1, fmt.Sprint("gpu=", gpus), func(node *corev1.Node) {
			node.Labels["zone"] = fmt.Sprint(r.IntN(2))
			node.Spec.Unschedulable = r.IntN(8) == 0
			if effect := r.IntN(8); effect < 2 {
				effects := []corev1.TaintEffect{corev1.TaintEffectNoSchedule, corev1.TaintEffectPreferNoSchedule}
				node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: "team", Effect: effects[effect]})
			}
		})
		if r.IntN(2) == 0 {
			p.occupy(i, fmt.Sprint("other-", i), fmt.Sprintf("gpu=%d cpu=%d memory=%dGi", r.IntN(gpus), r.IntN(7), r.IntN(50)))
		}
	}
}

func seedSpec(p *pool, r *rand.Rand) corev1.PodSpec {
	spec := p.spec(fmt.Sprintf("gpu=%d cpu=%dm memory=%dGi", 1+r.IntN(5), 500*r.IntN(8), r.IntN(30)))
	switch zone := fmt.Sprint(r.IntN(2)); r.IntN(7) {
	case 0:
		spec.NodeSelector = map[string]string{"zone": zone}
	case 1:
		spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{
			NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{
				{Key: "zone", Operator: corev1.NodeSelectorOpNotIn, Values: []string{zone}},
			}}},
		}}}
	case 2:
		spec.Tolerations = append(spec.Tolerations, corev1.Toleration{Key: "team", Operator: corev1.TolerationOpExists})
	case 3:
		spec.InitContainers = p.spec(fmt.Sprint("cpu=", 1+r.IntN(6))).Containers
		spec.InitContainers[0].Name = "prepare"
	}
	return spec
}
