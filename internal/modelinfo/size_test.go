package modelinfo_test

import (
	"math"
	"testing"

	"github.com/gangway-serving/gangway/internal/modelinfo"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestPodCounts(t *testing.T) {
	const largest = math.MaxInt32
	role := gangwaytesting.MakeRole
	for name, tc := range map[string]struct {
		ms   *gangwaytesting.ModelServingWrapper
		per  int64
		size int64
	}{
		"roles with and without workers": {
			ms:  gangwaytesting.MakeModelServing("ms").Replicas(3).Role(role("a").Replicas(2).Workers(3).Obj()).Role(role("b").Obj()),
			per: 9, size: 27,
		},
		"groups without Pods count as one": {
			ms: gangwaytesting.MakeModelServing("ms").Replicas(7).Role(role("a").Replicas(0).Obj()), per: 0, size: 7,
		},
		"0 replicas": {
			ms: gangwaytesting.MakeModelServing("ms").Replicas(0).Role(role("a").Obj()), per: 1, size: 0,
		},
		"an overflow returns the largest number": {
			ms:  gangwaytesting.MakeModelServing("ms").Replicas(largest).Role(role("a").Replicas(largest).Workers(largest).Obj()).Role(role("b").Replicas(largest).Workers(largest).Obj()),
			per: 2 * largest * (largest + 1), size: math.MaxInt64,
		},
		"negative values count as 0": {
			ms: gangwaytesting.MakeModelServing("ms").Replicas(2).Role(role("a").Replicas(-5).Obj()).Role(role("b").Obj()), per: 1, size: 2,
		},
	} {
		t.Run(name, func(t *testing.T) {
			ms := tc.ms.Obj()
			if per := modelinfo.PodsPerGroup(&ms.Spec); per != tc.per {
				t.Errorf("PodsPerGroup = %d, want %d", per, tc.per)
			}
			if size := modelinfo.TotalPods(&ms.Spec, *ms.Spec.Replicas); size != tc.size {
				t.Errorf("TotalPods = %d, want %d", size, tc.size)
			}
		})
	}
}
