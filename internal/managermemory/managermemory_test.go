package managermemory

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestStartedModelGetsItsPodsBack(t *testing.T) {
	const limit = Limit(base + 10000*perPod)
	for name, tc := range map[string]struct {
		revision       string
		pods, existing int64
		passes         bool
	}{
		"new":                     {"", 10000, 0, true},
		"new and too large":       {"", 11000, 0, false},
		"half replaced":           {"a", 11000, 5500, true},
		"waking":                  {"a", 11000, 0, true},
		"running":                 {"a", 30000, 29000, true},
		"scaled past the webhook": {"a", 30000, 10, false},
	} {
		ms := &workloadv1alpha1.ModelServing{Status: workloadv1alpha1.ModelServingStatus{CurrentRevision: tc.revision}}
		if err := limit.CheckStored(ms, tc.pods, tc.existing, func() []workloadv1alpha1.ModelServing { return nil }); (err == nil) != tc.passes {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestModelsShareTheMemory(t *testing.T) {
	const limit = Limit(base + 10000*perPod)
	type model = workloadv1alpha1.ModelServing
	newModel := func(name string, created int64, groups int32) model {
		return model{Name: name, CreationTimestamp: metav1.Unix(created, 0), Spec: workloadv1alpha1.ModelServingSpec{Replicas: &groups}}
	}
	started := func(m model, groups int32, conditions ...metav1.Condition) model {
		m.Status = workloadv1alpha1.ModelServingStatus{CurrentRevision: "a", Replicas: groups, Conditions: conditions}
		return m
	}
	asleep := metav1.Condition{Type: workloadv1alpha1.ConditionAsleep, Status: metav1.ConditionTrue}
	refused := metav1.Condition{Type: workloadv1alpha1.ConditionReady, Reason: workloadv1alpha1.ReasonInvalidSpec}
	overQuota := metav1.Condition{Type: workloadv1alpha1.ConditionReady, Reason: workloadv1alpha1.ReasonCreateFailed}
	creating := metav1.Condition{Type: workloadv1alpha1.ConditionReady, Reason: workloadv1alpha1.ReasonGroupsCreating}
	ms := newModel("llm", 2, 6000)
	for name, tc := range map[string]struct {
		ms, other model
		passes    bool
	}{
		"both fit":                     {ms, newModel("other", 1, 4000), true},
		"the other was first":          {ms, newModel("other", 1, 4001), false},
		"the other came later":         {ms, newModel("other", 3, 6000), true},
		"a later one has been started": {ms, started(newModel("other", 3, 6000), 0), false},
		"the other is over its quota":  {ms, started(newModel("other", 1, 10000), 10, overQuota), true},
		"the other is getting Pods":    {ms, started(newModel("other", 1, 10000), 10, creating), false},
		"the other sleeps":             {ms, started(newModel("other", 1, 6000), 0, asleep), true},
		"the other was refused":        {ms, started(newModel("other", 1, 9000), 4000, refused), true},
		"it was refused but has Pods":  {ms, started(newModel("other", 1, 9000), 5000, refused), false},
		"the other can never fit":      {ms, newModel("other", 1, 1<<30), true},
		"it gets lost Pods back":       {started(ms, 0), started(newModel("other", 1, 6000), 6000), true},
	} {
		if err := limit.CheckStored(&tc.ms, 6000, 0, func() []model { return []model{tc.ms, tc.other} }); (err == nil) != tc.passes {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestOnlyReplicasWithPodsTakeMemory(t *testing.T) {
	type status = workloadv1alpha1.ModelServingStatus
	other := workloadv1alpha1.ModelServing{Name: "other"}
	other.Spec.Replicas = new(int32(10))
	other.Spec.Template.Roles = []workloadv1alpha1.Role{{Name: "main", Replicas: new(int32(1000)), WorkerReplicas: 1}}
	for pods, observed := range map[int64]status{
		0:     {},
		6:     {Replicas: 1, Roles: []workloadv1alpha1.RoleStatus{{Name: "main", Replicas: 3}}},
		20000: {Replicas: 10, Roles: []workloadv1alpha1.RoleStatus{{Name: "main", Replicas: 10000}}},
	} {
		other.Status = observed
		got := Limit(1<<30).Others(&workloadv1alpha1.ModelServing{}, []workloadv1alpha1.ModelServing{other})
		if want := Need(&other.Spec, pods); got != want {
			t.Errorf("with %d Pods: got %d bytes, want %d", pods, got, want)
		}
	}
}
