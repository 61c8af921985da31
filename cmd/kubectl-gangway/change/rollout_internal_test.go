package change

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/shell"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/state"
)

func TestDescribeRollout(t *testing.T) {
	asleep := Sample()
	asleep.Status.Conditions = []metav1.Condition{{Type: "Asleep", Status: metav1.ConditionTrue}}
	inPlace := Sample().Replicas(2).MaxUnavailable("1")
	inPlace.Spec.RolloutStrategy.UpdateMethod = workloadv1alpha1.UpdateInPlace
	cases := map[string]struct {
		ms   *ModelServingWrapper
		want string
	}{
		"one ServingGroup":       {Sample(), "Gangway replaces 1 ServingGroup; the model is unavailable in the meantime"},
		"one at a time":          {Sample().Replicas(4), "Gangway replaces 4 ServingGroups; at most 1 unavailable at a time"},
		"all at once":            {Sample().Replicas(4).MaxUnavailable("100%"), "Gangway replaces 4 ServingGroups; the model is unavailable in the meantime"},
		"additional groups":      {Sample().Replicas(4).MaxUnavailable("0").MaxSurge("1"), "Gangway replaces 4 ServingGroups; all of them stay available"},
		"a partition":            {Sample().Replicas(4).Partition("1"), "Gangway replaces 3 ServingGroups, and the partition protects 1; at most 1 unavailable at a time"},
		"a share as partition":   {Sample().Replicas(4).Partition("50%"), "Gangway replaces 2 ServingGroups, and the partition protects 2; at most 1 unavailable at a time"},
		"a partition of all":     {Sample().Replicas(4).Partition("100%"), "the partition protects all 4 ServingGroups from the rollout"},
		"an in-place update":     {inPlace, "Gangway updates 2 ServingGroups in place if possible; at most 1 unavailable at a time"},
		"no ServingGroups":       {Sample().Replicas(0), "there are no Pods to replace"},
		"asleep":                 {asleep, "there are no Pods to replace"},
		"a paused rollout":       {Sample().Paused(true), "the rollout is paused until you run kubectl gangway resume ms/sample -n default"},
		"a rollout of the roles": {Sample().Rollout(workloadv1alpha1.RoleRollingUpdate), "Gangway replaces the changed roles, within each role's rollout limits"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			changed := withImage(settled(t, state.Snapshot{ModelServing: tc.ms.Obj()}, start), "llm:2")
			changed.ModelServing.Status.Conditions = tc.ms.Obj().Status.Conditions
			if got := describeRollout(changed.ModelServing, new(countOutdated(changed, start.Add(day))), shell.Cluster{}.Kubectl); got != tc.want {
				t.Errorf("describeRollout = %q, want %q", got, tc.want)
			}
		})
	}
	const withoutNumber = "Gangway replaces the Pods whose template differs, within the rollout limits"
	if got := describeRollout(Sample().Obj(), nil, shell.Cluster{}.Kubectl); got != withoutNumber {
		t.Errorf("without the Pods, describeRollout = %q, want %q", got, withoutNumber)
	}
}

var start = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

const day = 24 * time.Hour

// settled returns the objects of a model when the controllers have nothing left to do.
func settled(t *testing.T, s state.Snapshot, now time.Time) state.Snapshot {
	t.Helper()
	f, err := forecast.Run(forecast.Input{Snapshot: s, Now: now})
	if err != nil {
		t.Fatal(err)
	}
	return f.End
}

func withImage(s state.Snapshot, image string) state.Snapshot {
	s.ModelServing = s.ModelServing.DeepCopy()
	s.ModelServing.Generation++
	s.ModelServing.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = image
	return s
}

// A rollout to llm:2 has stopped at a partition. Then the user sets another partition, and an image.
func TestRollbackCountsOnlyTheGroupsThatItReplaces(t *testing.T) {
	for name, tc := range map[string]struct{ canary, partition, image, want string }{
		"one canary":                  {"3", "3", "llm:1", "Gangway replaces 1 ServingGroup; at most 1 unavailable at a time"},
		"one canary, no partition":    {"3", "0", "llm:1", "Gangway replaces 1 ServingGroup; at most 1 unavailable at a time"},
		"a share of canaries":         {"50%", "50%", "llm:1", "Gangway replaces 2 ServingGroups; at most 1 unavailable at a time"},
		"no canary yet":               {"4", "0", "llm:1", "there are no Pods to replace"},
		"a canary that is protected":  {"2", "3", "llm:1", "Gangway replaces 1 ServingGroup, and the partition protects 1; at most 1 unavailable at a time"},
		"all canaries are protected":  {"3", "4", "llm:1", "Gangway does not replace any ServingGroups, and the partition protects 1"},
		"a third image, no partition": {"3", "0", "llm:3", "Gangway replaces 4 ServingGroups; at most 1 unavailable at a time"},
	} {
		t.Run(name, func(t *testing.T) {
			first := withImage(state.Snapshot{ModelServing: Sample().Replicas(4).Partition(tc.canary).Obj()}, "llm:1")
			s := withImage(settled(t, withImage(settled(t, first, start), "llm:2"), start.Add(day)), tc.image)
			s.ModelServing.Spec.RolloutStrategy.RollingUpdateConfiguration.Partition = new(intstr.Parse(tc.partition))
			now := start.Add(2 * day)
			groups := countOutdated(s, now)
			if got := describeRollout(s.ModelServing, &groups, shell.Cluster{}.Kubectl); got != tc.want {
				t.Errorf("describeRollout = %q, want %q", got, tc.want)
			}
			f, err := forecast.Run(forecast.Input{Snapshot: s, Now: now})
			const podsPerGroup = 16
			if err != nil || len(f.Recreated) != groups.replaced*podsPerGroup {
				t.Errorf("%d ServingGroups are counted, and the controllers replace %d Pods (error: %v)", groups.replaced, len(f.Recreated), err)
			}
		})
	}
}

func TestRollbackDeletesAGroupThatOnlyTheRolloutHasAdded(t *testing.T) {
	f := fixture.New(t, Sample().Replicas(2).MaxSurge("1").MaxUnavailable("0")).Converge()
	image := f.ModelServing.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image
	f.SetImage("llm:2")
	f.Reconcile()
	f.Reconcile()
	f.Pod("sample-2-prefill-0-0") // It exists, and never becomes Ready.
	f.SetImage(image)
	const want = "Gangway deletes 1 surplus ServingGroup and keeps the others"
	if got := describeRollout(f.ModelServing, new(countOutdated(f.Snapshot, f.Now)), shell.Cluster{}.Kubectl); got != want {
		t.Errorf("describeRollout = %q, want %q", got, want)
	}
}

func TestRestartIsNeverInPlace(t *testing.T) {
	ms := Sample().Replicas(2).MaxUnavailable("1").Obj()
	ms.Spec.RolloutStrategy.UpdateMethod = workloadv1alpha1.UpdateInPlace
	const want = "Gangway replaces 2 ServingGroups; at most 1 unavailable at a time"
	if got := describeRestart(ms, &outdatedGroups{replaced: 2}, shell.Cluster{}.Kubectl); got != want {
		t.Errorf("describeRestart = %q, want %q", got, want)
	}
}

func TestRestartSaysThatItWaitsForTheWeights(t *testing.T) {
	ms := Sample().Obj()
	ms.Status.Conditions = []metav1.Condition{{Type: "WeightsReady", Status: metav1.ConditionFalse}}
	const want = "Pods are not restarted until the weights are on their volume; see kubectl gangway why ms/sample -n default"
	if got := describeRestart(ms, nil, shell.Cluster{}.Kubectl); got != want {
		t.Errorf("describeRestart = %q, want %q", got, want)
	}
}
