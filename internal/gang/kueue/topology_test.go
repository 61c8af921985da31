package kueue

import (
	"testing"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

func TestUnsupportedPodSetGroups(t *testing.T) {
	role := func(name string, replicas, workers int32, group, level string) workloadv1alpha1.Role {
		template := workloadv1alpha1.PodTemplateSpec{Metadata: &workloadv1alpha1.PodMetadata{
			Annotations: map[string]string{kueuepod.AnnotationPodSetGroup: group, Prefix + "podset-required-topology": level},
		}}
		return workloadv1alpha1.Role{Name: name, Replicas: &replicas, WorkerReplicas: workers, EntryTemplate: template, WorkerTemplate: &template}
	}
	type roles = []workloadv1alpha1.Role
	for name, tc := range map[string]struct {
		roles       roles
		minimum     map[string]int32
		unsupported bool
	}{
		"one replica":                       {roles: roles{role("a", 1, 3, "g", "rack")}},
		"two replicas":                      {roles: roles{role("a", 2, 1, "g", "rack")}, unsupported: true},
		"two replicas, one of them needed":  {roles: roles{role("a", 2, 1, "g", "rack")}, minimum: map[string]int32{"a": 1}},
		"two replicas without workers":      {roles: roles{role("a", 2, 0, "g", "rack")}},
		"two replicas without a level":      {roles: roles{role("a", 2, 1, "g", "")}},
		"two roles with workers in a group": {roles: roles{role("a", 1, 1, "g", "rack"), role("b", 1, 1, "g", "rack")}, unsupported: true},
		"two roles with their own groups":   {roles: roles{role("a", 1, 1, "g", "rack"), role("b", 1, 1, "h", "rack")}},
		"one Pod leads another role":        {roles: roles{role("a", 1, 0, "g", "rack"), role("b", 4, 0, "g", "rack")}},
	} {
		ms := &workloadv1alpha1.ModelServing{}
		ms.Spec.Template = workloadv1alpha1.ServingGroup{Roles: tc.roles, GangPolicy: &workloadv1alpha1.GangPolicy{MinRoleReplicas: tc.minimum}}
		if got := (Scheduler{}).Ignored(ms); (len(got) > 0) != tc.unsupported {
			t.Errorf("%s: got the findings %v", name, got)
		}
	}
}
