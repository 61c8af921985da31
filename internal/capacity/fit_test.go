package capacity_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
)

// randomCluster has scheduled and Pending Pods, and a quota in half of all cases.
func randomCluster(random *rand.Rand) (*capacity.Cluster, []corev1.Pod) {
	all := nodes(1+random.IntN(3), "gpu=4")
	for i := range all {
		all[i].Name = fmt.Sprintf("node-%d", i)
	}
	pods := make([]corev1.Pod, 2+random.IntN(6))
	for i := range pods {
		pod := podOf("old", fmt.Sprintf("gpu=%d cpu=%d", 1+random.IntN(2), 1+random.IntN(16)))
		pod.Name, pod.ResourceVersion = fmt.Sprint("old-", i), "1"
		pod.Spec.Containers[0].Resources.Requests = pod.Spec.Containers[0].Resources.Limits
		if random.IntN(5) > 0 {
			pod.Spec.NodeName = all[random.IntN(len(all))].Name
		}
		pods[i] = pod
	}
	var rules capacity.Rules
	if random.IntN(2) == 0 {
		hard := resources(fmt.Sprintf("requests.%s=%d", gpu, 3+random.IntN(8)))
		rules.Quotas = []corev1.ResourceQuota{{Namespace: "team", Spec: corev1.ResourceQuotaSpec{Hard: hard}}}
	}
	c := capacity.New(all, pods)
	c.Limits = capacity.NewLimits(rules, pods)
	return c, pods
}

func TestFitAgreesWithAFreshEstimate(t *testing.T) {
	results := map[bool]int{}
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		c, pods := randomCluster(random)
		wanted := slices.Concat(gang(1+random.IntN(2), "gpu=2 cpu=8"), gang(random.IntN(2), "gpu=3 cpu=20"))
		if pods[0].Spec.NodeName == "" {
			wanted = append(wanted, &pods[0])
		}
		fitsAtFirst, fit, isGone := c.HasRoom(wanted), c.NewFit(wanted), map[*corev1.Pod]bool{}
		for step := range 20 {
			var footprint capacity.Footprint
			pod := &pods[random.IntN(len(pods))]
			footprint.Add(pod, nil)
			if isGone[pod] {
				fit.Restore(&footprint)
			} else {
				fit.Remove(&footprint)
			}
			isGone[pod] = !isGone[pod]
			want := c.Without(func(p *corev1.Pod) bool { return isGone[p] }).HasRoom(wanted)
			if got := fit.Fits(); got != want {
				t.Fatalf("seed %d, step %d: Fits returns %t, want %t", seed, step, got, want)
			}
			results[want]++
		}
		if c.HasRoom(wanted) != fitsAtFirst {
			t.Fatalf("seed %d: the Fit has modified the cluster", seed)
		}
	}
	if min(results[true], results[false]) < 1000 {
		t.Errorf("one result is too rare to be tested: %v", results)
	}
}
