package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// newNamedFixture has a model with the name first. With roleReplicas above 1, its rollouts replace role replicas.
func newNamedFixture(t *testing.T, groups, roleReplicas int32) *fixture {
	return newRoutedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) {
		s.Replicas, s.Template.Roles = &groups, oneRole(1).Spec.Template.Roles
		s.Template.Roles[0].Replicas = &roleReplicas
		s.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{}}
		if roleReplicas > 1 {
			s.RolloutStrategy.Type = workloadv1alpha1.RoleRollingUpdate
		}
	}, namedEdit("first"))
}

// namedEdit takes words: "pause", a partition, or the model's new name.
func namedEdit(words string) specChange {
	return func(s *workloadv1alpha1.ModelServingSpec) {
		for word := range strings.FieldsSeq(words) {
			switch role := &s.Template.Roles[0]; {
			case word == "pause":
				s.RolloutStrategy.Paused = true
			case !strings.ContainsAny(word, "0123456789"):
				role.EntryTemplate.Spec.Containers[0].Command, s.GatewayRef.Models = []string{"vllm", "serve", word}, &[]string{word}
			case s.RolloutStrategy.Type == workloadv1alpha1.RoleRollingUpdate:
				role.Partition = new(intstr.Parse(word))
			default:
				s.RolloutStrategy.RollingUpdateConfiguration.Partition = new(intstr.Parse(word))
			}
		}
	}
}

// restAfter lets the model come to rest after each of some edits, which semicolons separate.
func (f *fixture) restAfter(edits string) {
	for words := range strings.SplitSeq(edits, ";") {
		f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { namedEdit(words)(&ms.Spec) })
		f.Snapshot, f.now = reconcileUntilStable(f.t, f.Snapshot)
	}
}

func (f *fixture) revisionsOfPods() (hashes []string) {
	for _, p := range f.Pods {
		hashes = append(hashes, p.Labels[names.LabelRevision])
	}
	slices.Sort(hashes)
	return slices.Compact(hashes)
}

func (f *fixture) expectDivisions(want string) {
	f.t.Helper()
	var got []string
	for _, d := range f.compute().Status.NameSplit.Divisions {
		text := fmt.Sprintf("%d+%d min=%d %s", d.Earlier, d.Update, d.MinReplicas, d.Growth)
		if d.Partition != nil {
			text += " " + d.Partition.String()
		}
		got = append(got, strings.TrimSpace(text))
	}
	if text := strings.Join(got, "; "); text != want {
		f.t.Errorf("the divisions are %q, want %q", text, want)
	}
}

// expectRevisionsAtMinReplicas scales the groups and then the role as an autoscaler without load does.
func (f *fixture) expectRevisionsAtMinReplicas(want int) {
	f.t.Helper()
	for _, d := range f.ModelServing.Status.NameSplit.Divisions {
		if least := max(1, d.MinReplicas); d.Role == "" {
			f.setReplicas(least)
		} else {
			f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = &least })
		}
		f.restAfter("")
	}
	if got := f.revisionsOfPods(); len(got) != want {
		f.t.Errorf("at minReplicas, the Pods have the revisions %v, want %d", got, want)
	}
}

func TestDivisions(t *testing.T) {
	for name, tc := range map[string]struct {
		groups, roleReplicas int32
		// want has the division of the groups, and then that of the role.
		edits, want string
		revisions   int
	}{
		"a share":                  {8, 1, "75% second", "6+2 min=4 Update 75%; 6+2 min=0 Proportional", 2},
		"a number":                 {5, 1, "2 second", "2+3 min=3 Update 2; 2+3 min=0 Proportional", 2},
		"paused":                   {4, 1, "3 second; pause", "3+1 min=2 Paused 3; 3+1 min=0 Proportional", 2},
		"up to a share":            {1, 1, "75% second", "1+0 min=4 Unproven 75%", 2},
		"up to a large share":      {2, 1, "90% second", "2+0 min=10 Unproven 90%", 2},
		"up to a number":           {2, 1, "3 second", "2+0 min=4 Unproven 3", 2},
		"a number that was raised": {3, 1, "2 second; 6", "2+1 min=3 Update 5; 2+1 min=0 Proportional", 2},
		"a share that was raised":  {4, 1, "3 second; 90%", "3+1 min=4 Update 90%; 3+1 min=0 Proportional", 2},
		"a share of all":           {4, 1, "3 second; 100%", "3+1 min=4 Update 100%; 3+1 min=0 Proportional", 2},
		"no canary at any number":  {4, 1, "100% second", "4+0 min=0 Unproven 100%", 1},
		"paused before the canary": {2, 1, "pause 75% second", "2+0 min=0 Paused 75%", 1},
		"an earlier canary":        {4, 1, "3 second; pause third", "4+0 min=2 Paused 3", 2},
		"a role":                   {2, 4, "2 second", "4+4 min=0 Proportional; 4+4 min=3 Update 2", 2},
		"up to a role's number":    {2, 2, "2 second", "2+0 min=0; 4+0 min=3 Unproven 2", 2},
		"a role's paused canary":   {2, 4, "3 second; pause", "2+0 min=0; 6+2 min=2 Paused 3", 2},
		"a role's earlier canary":  {2, 4, "3 second; pause third", "2+0 min=0; 8+0 min=2 Paused 3", 2},
	} {
		t.Run(name, func(t *testing.T) {
			f := newNamedFixture(t, tc.groups, tc.roleReplicas)
			f.restAfter(tc.edits)
			f.expectDivisions(tc.want)
			f.expectRevisionsAtMinReplicas(tc.revisions)
		})
	}
}

func TestTheOnlyGroupWithThePausedCanaryOfARoleStays(t *testing.T) {
	f := newNamedFixture(t, 1, 2)
	f.restAfter("1 second; pause")
	f.setReplicas(4)
	f.restAfter("")
	f.pod("ms-0-a-1-0").Annotations = map[string]string{"controller.kubernetes.io/pod-deletion-cost": "-1"}
	f.expectDivisions("4+0 min=2; 7+1 min=2 Paused 1")
	f.expectRevisionsAtMinReplicas(2)
}

func TestTheSurgeOfARenameAsksForNoFurtherReplica(t *testing.T) {
	for groups, want := range map[int32]string{1: "1+1 min=1 Unproven; 1+1 min=0 Proportional", 3: "3+1 min=2 Unproven; 3+1 min=0 Proportional"} {
		f := newNamedFixture(t, groups, 1)
		f.restAfter("pause second")
		f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
			ms.Spec.RolloutStrategy.Paused, ms.Spec.RolloutStrategy.RollingUpdateConfiguration.MaxSurge = false, new(intstr.FromInt32(1))
		})
		f.expectDivisions(want)
	}
}
