package plan_test

import (
	"strings"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// makeModelServing parses a script header. It returns the ModelServing and the cluster's support for gang scheduling.
func makeModelServing(header string) (*workloadv1alpha1.ModelServing, schedulers.Set) {
	gangs := support("new")
	scheduler := "volcano"
	var settings []string
	for _, field := range strings.Fields(header)[1:] {
		if volcano, ok := strings.CutPrefix(field, "volcano="); ok {
			gangs = support(volcano)
			continue
		}
		if name, ok := strings.CutPrefix(field, "scheduler="); ok {
			scheduler = name
			continue
		}
		settings = append(settings, field)
	}
	ms := gangwaytesting.ParseSpec(modelServingName, strings.Join(settings, " "))
	ms.Spec.SchedulerName = scheduler
	return ms, gangs
}
