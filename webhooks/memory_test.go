package webhooks

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

type cachedModels struct {
	client.Reader
	all []workloadv1alpha1.ModelServing
}

func (c cachedModels) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	list.(*workloadv1alpha1.ModelServingList).Items = c.all
	return nil
}

func TestMemoryIsCheckedForAllModels(t *testing.T) {
	sized := func(name string, groups int32) *workloadv1alpha1.ModelServing {
		return gangwaytesting.MakeModelServing(name).Replicas(groups).Role(gangwaytesting.MakeRole("main").Obj()).Obj()
	}
	stored := cachedModels{all: []workloadv1alpha1.ModelServing{*sized("other", 30_000), *sized("llm", 5000), *sized("without-pods", 4000)}}
	stored.all[0].Status.Replicas, stored.all[1].Status.Replicas = 30_000, 5000
	c := &clusterReader{cached: stored, memoryLimit: 1 << 30}
	for name, tc := range map[string]struct {
		ms, old  *workloadv1alpha1.ModelServing
		rejected bool
	}{
		"a new one fits":         {sized("new", 4000), nil, false},
		"a new one does not fit": {sized("new", 8000), nil, true},
		"it grows and fits":      {sized("llm", 8000), sized("llm", 5000), false},
		"it grows too much":      {sized("llm", 12_000), sized("llm", 5000), true},
		"it shrinks too little":  {sized("llm", 12_000), sized("llm", 13_000), false},
	} {
		if errs := c.checkMemory(t.Context(), tc.ms, tc.old); strings.Contains(fmt.Sprint(errs), "in addition to those of the other models") != tc.rejected {
			t.Errorf("%s: got %v", name, errs)
		}
	}
}
