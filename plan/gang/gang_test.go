package gang_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	internalgang "github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/gang"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

var volcano = state.GangSupport{PodGroups: true, SubGroups: true}

func TestGolden(t *testing.T) {
	files, err := filepath.Glob("testdata/*.in.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no inputs: %v", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".in.yaml"), func(t *testing.T) {
			b, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			var in struct {
				Group        int                           `json:"group"`
				Hash         string                        `json:"hash"`
				OldVolcano   bool                          `json:"oldVolcano"`
				ModelServing workloadv1alpha1.ModelServing `json:"modelServing"`
			}
			if err := yaml.UnmarshalStrict(b, &in); err != nil {
				t.Fatal(err)
			}
			before := in.ModelServing.DeepCopy()
			template := revision.TemplateOf(&in.ModelServing)
			template.Hash = in.Hash
			support := state.GangSupport{PodGroups: true, SubGroups: !in.OldVolcano}

			pg := gang.Desired(&in.ModelServing, template, in.Group, support)
			if diff := cmp.Diff(before, &in.ModelServing); diff != "" {
				t.Errorf("the ModelServing was changed (-before +after):\n%s", diff)
			}
			if _, changed := gang.Reconcile(roundTrip(t, pg), gang.Desired(&in.ModelServing, template, in.Group, support)); changed {
				t.Error("a PodGroup as stored by the API server is updated")
			}
			out, err := yaml.Marshal(pg)
			if err != nil {
				t.Fatal(err)
			}
			gangwaytesting.Golden(t, strings.TrimSuffix(file, ".in.yaml")+".out.yaml", out)
		})
	}
}

// roundTrip returns the PodGroup as read from the API server.
func roundTrip(t *testing.T, pg *schedulingv1beta1.PodGroup) *schedulingv1beta1.PodGroup {
	t.Helper()
	b, err := yaml.Marshal(pg)
	if err != nil {
		t.Fatal(err)
	}
	stored := &schedulingv1beta1.PodGroup{}
	if err := yaml.UnmarshalStrict(b, stored); err != nil {
		t.Fatal(err)
	}
	stored.ResourceVersion, stored.UID = "7", "u"
	return stored
}

func TestEnabled(t *testing.T) {
	cases := map[string]struct {
		scheduler string
		support   state.GangSupport
		want      bool
	}{
		"Volcano, installed":                   {"volcano", volcano, true},
		"Volcano, installed, before 1.14":      {"volcano", state.GangSupport{PodGroups: true}, true},
		"Volcano, not installed":               {"volcano", state.GangSupport{}, false},
		"another scheduler, Volcano installed": {"default-scheduler", volcano, false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			ms := gangwaytesting.Sample().SchedulerName(tc.scheduler).Obj()
			if got := gang.Enabled(ms, tc.support); got != tc.want {
				t.Errorf("Enabled = %v, want %v", got, tc.want)
			}
		})
	}
}

// A group that keeps its old revision keeps the old number of workers, with the current number of role
// replicas.
func TestDesiredUsesWorkersOfTheRevisionAndReplicasOfTheSpec(t *testing.T) {
	old := gangwaytesting.MakeModelServing("m").
		Role(gangwaytesting.MakeRole("prefill").Replicas(2).Workers(3).Obj()).
		Role(gangwaytesting.MakeRole("removed").Replicas(2).Obj())
	rev, _, _, err := revision.Resolve(old.Obj(), nil)
	if err != nil {
		t.Fatal(err)
	}
	template, err := revision.Decode(rev)
	if err != nil {
		t.Fatal(err)
	}
	live := gangwaytesting.MakeModelServing("m").
		Role(gangwaytesting.MakeRole("prefill").Replicas(5).Workers(1).Obj()).
		Role(gangwaytesting.MakeRole("added").Replicas(7).Obj()).Obj()

	pg := gang.Desired(live, template, 0, volcano)
	type row struct {
		Name      string
		Size, Min int32
	}
	var got []row
	for _, s := range pg.Spec.SubGroupPolicy {
		got = append(got, row{s.Name, *s.SubGroupSize, *s.MinSubGroups})
	}
	if diff := cmp.Diff([]row{{"prefill", 4, 5}, {"removed", 1, 2}}, got); diff != "" {
		t.Errorf("subgroups (-want +got):\n%s", diff)
	}
	if pg.Spec.MinMember != 22 {
		t.Errorf("minMember = %d, want 22", pg.Spec.MinMember)
	}
	if got, want := pg.Labels[names.LabelRevision], rev.Labels[names.LabelRevision]; got != want {
		t.Errorf("revision label %q, want %q", got, want)
	}
}

func TestReconcileAcceptsThePodGroupOfAnotherGroup(t *testing.T) {
	ms := gangwaytesting.Sample().Obj()
	first := gang.Desired(ms, revision.TemplateOf(ms), 0, volcano)
	third := gang.ForGroup(first, ms, 2)
	if diff := cmp.Diff(gang.Desired(ms, revision.TemplateOf(ms), 2, volcano), third); diff != "" {
		t.Errorf("ForGroup (-Desired +ForGroup):\n%s", diff)
	}
	if _, changed := gang.Reconcile(third, first); changed {
		t.Error("an equal PodGroup is updated")
	}
	manual := third.DeepCopy()
	manual.Labels[names.LabelGroup], manual.Labels[names.LabelModelInfer] = "sample-0", "sample-0"
	manual.Spec.MinMember = 1
	got, changed := gang.Reconcile(manual, first)
	if !changed {
		t.Error("changed = false, want true")
	}
	if diff := cmp.Diff(third, got); diff != "" {
		t.Errorf("PodGroup (-want +got):\n%s", diff)
	}
}

func TestQueue(t *testing.T) {
	for name, tc := range map[string]struct{ modelServing, namespace, want string }{
		"default":      {"", "", "default"},
		"namespace":    {"", "silver", "silver"},
		"ModelServing": {"gold", "silver", "gold"},
	} {
		t.Run(name, func(t *testing.T) {
			ms := gangwaytesting.Sample().Queue(tc.modelServing).Obj()
			support := state.GangSupport{PodGroups: true, SubGroups: true, NamespaceQueue: tc.namespace}
			if got := gang.Desired(ms, revision.TemplateOf(ms), 0, support).Spec.Queue; got != tc.want {
				t.Errorf("queue %q, want %q", got, tc.want)
			}
		})
	}
}

func TestReconcile(t *testing.T) {
	ms := gangwaytesting.Sample().Role(gangwaytesting.MakeRole("prefill").Replicas(4).Workers(1).Request("cpu", "1").Obj())
	desired := gang.Desired(ms.Obj(), revision.TemplateOf(ms.Obj()), 0, volcano)
	gold := gang.Desired(ms.Clone().Queue("gold").Obj(), revision.TemplateOf(ms.Obj()), 0, volcano)
	bare := gang.Desired(gangwaytesting.Sample().Obj(), revision.TemplateOf(gangwaytesting.Sample().Obj()), 0, volcano)

	stored := roundTrip(t, desired)
	stored.Status = schedulingv1beta1.PodGroupStatus{Phase: schedulingv1beta1.PodGroupRunning, Running: 8}
	from := func(pg *schedulingv1beta1.PodGroup, change func(*schedulingv1beta1.PodGroup)) *schedulingv1beta1.PodGroup {
		c := pg.DeepCopy()
		if change != nil {
			change(c)
		}
		return c
	}
	cases := map[string]struct {
		current, desired, want *schedulingv1beta1.PodGroup
		changed                bool
	}{
		"an equal PodGroup": {stored, desired, stored, false},
		"labels and annotations of other clients and the status are kept": {
			from(stored, func(pg *schedulingv1beta1.PodGroup) {
				pg.Labels["a"], pg.Annotations["volcano.sh/sla-waiting-time"] = "b", "1h"
			}), desired,
			from(stored, func(pg *schedulingv1beta1.PodGroup) {
				pg.Labels["a"], pg.Annotations["volcano.sh/sla-waiting-time"] = "b", "1h"
			}), false,
		},
		"removed labels and annotations are restored": {
			from(stored, func(pg *schedulingv1beta1.PodGroup) { pg.Labels, pg.Annotations = nil, nil }), desired, stored, true,
		},
		"minMember is corrected": {
			from(stored, func(pg *schedulingv1beta1.PodGroup) { pg.Spec.MinMember = 1 }), desired, stored, true,
		},
		"a subgroup is corrected": {
			from(stored, func(pg *schedulingv1beta1.PodGroup) { pg.Spec.SubGroupPolicy[0].MinSubGroups = ptr.To[int32](1) }), desired, stored, true,
		},
		"minTaskMember is removed when the CRD has subgroups": {
			from(stored, func(pg *schedulingv1beta1.PodGroup) { pg.Spec.MinTaskMember = map[string]int32{"prefill": 4} }), desired, stored, true,
		},
		"a topology that the ModelServing does not set is removed": {
			from(stored, func(pg *schedulingv1beta1.PodGroup) {
				pg.Spec.NetworkTopology = &schedulingv1beta1.NetworkTopologySpec{Mode: "hard"}
			}), desired, stored, true,
		},
		"a priority class that no role sets is removed": {
			from(stored, func(pg *schedulingv1beta1.PodGroup) { pg.Spec.PriorityClassName = "high" }), desired, stored, true,
		},
		"equal quantities in another format are kept": {
			from(stored, func(pg *schedulingv1beta1.PodGroup) {
				pg.Spec.MinResources = &corev1.ResourceList{"cpu": resource.MustParse("4000m")}
			}), desired,
			from(stored, func(pg *schedulingv1beta1.PodGroup) {
				pg.Spec.MinResources = &corev1.ResourceList{"cpu": resource.MustParse("4000m")}
			}), false,
		},
		"different quantities are corrected": {
			from(stored, func(pg *schedulingv1beta1.PodGroup) {
				pg.Spec.MinResources = &corev1.ResourceList{"cpu": resource.MustParse("5")}
			}), desired, stored, true,
		},
		"minResources is removed when no Pod requests any": {
			stored, bare,
			from(stored, func(pg *schedulingv1beta1.PodGroup) { pg.Spec.MinResources = nil }), true,
		},
		"an empty minResources equals an absent one": {
			from(roundTrip(t, bare), func(pg *schedulingv1beta1.PodGroup) { pg.Spec.MinResources = &corev1.ResourceList{} }), bare,
			from(roundTrip(t, bare), func(pg *schedulingv1beta1.PodGroup) { pg.Spec.MinResources = &corev1.ResourceList{} }), false,
		},
		"a changed queue is restored": {
			from(stored, func(pg *schedulingv1beta1.PodGroup) { pg.Spec.Queue = "other" }), desired, stored, true,
		},
		"the queue of the ModelServing is set": {
			stored, gold,
			from(stored, func(pg *schedulingv1beta1.PodGroup) { pg.Spec.Queue = "gold" }), true,
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			before := tc.current.DeepCopy()
			got, changed := gang.Reconcile(tc.current, tc.desired)
			if changed != tc.changed {
				t.Errorf("changed = %v, want %v", changed, tc.changed)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("PodGroup (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(before, tc.current); diff != "" {
				t.Errorf("the observed PodGroup was changed (-before +after):\n%s", diff)
			}
			if _, again := gang.Reconcile(got, tc.desired); again {
				t.Error("a corrected PodGroup is updated again")
			}
		})
	}
}

// Programs that were written for Gangway 0.2.0 ask the scheduler of a snapshot.
func TestSchedulerOfASnapshotBuildsPodGroups(t *testing.T) {
	ms := gangwaytesting.ParseSpec("m", "replicas=2 roles=a:2:1")
	ms.Spec.SchedulerName = "volcano"
	template, support := revision.TemplateOf(ms), volcano
	support.Scheduler = schedulers.With(internalgang.Support(support), kubernetes.Scheduler{Served: true})

	podGroups, want := support.Scheduler.Gang(ms, template), gang.Desired(ms, template, 1, support)
	if diff := cmp.Diff(want, podGroups.New(1)); diff != "" {
		t.Errorf("the new PodGroup (-want +got):\n%s", diff)
	}
	outdated := want.DeepCopy()
	outdated.Spec.MinMember++
	if updated, changed := podGroups.Update(outdated); !changed || !cmp.Equal(want, updated) {
		t.Errorf("changed is %t, and the PodGroup %+v; want %+v", changed, updated, want)
	}
	ms.Spec.SchedulerName = "default-scheduler"
	if got := support.Scheduler.Gang(ms, template); got != nil {
		t.Errorf("a model of another scheduler has the PodGroups %+v", got)
	}
}
