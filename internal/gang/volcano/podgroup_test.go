package volcano_test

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
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

func desiredPodGroup(ms *workloadv1alpha1.ModelServing, t revision.Template, group int, support volcano.Support) *volcano.PodGroup {
	return volcano.Desired(ms, gangtest.Template(ms, t), group, support)
}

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
			support := volcano.Support{PodGroups: true, SubGroups: !in.OldVolcano}

			pg := desiredPodGroup(&in.ModelServing, template, in.Group, support)
			if diff := cmp.Diff(before, &in.ModelServing); diff != "" {
				t.Errorf("the ModelServing was changed (-before +after):\n%s", diff)
			}
			if _, changed := volcano.Reconcile(roundTrip(t, pg), desiredPodGroup(&in.ModelServing, template, in.Group, support)); changed {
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
		support   volcano.Support
		want      bool
	}{
		"Volcano, installed":                   {"volcano", v114, true},
		"Volcano, installed, before 1.14":      {"volcano", volcano.Support{PodGroups: true}, true},
		"Volcano, not installed":               {"volcano", volcano.Support{}, false},
		"another scheduler, Volcano installed": {"default-scheduler", v114, false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			ms := gangwaytesting.Sample().SchedulerName(tc.scheduler).Obj()
			if got := volcano.Enabled(ms, tc.support); got != tc.want {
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

	pg := desiredPodGroup(live, template, 0, v114)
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
	first := desiredPodGroup(ms, revision.TemplateOf(ms), 0, v114)
	third := volcano.ForGroup(first, ms, 2)
	if diff := cmp.Diff(desiredPodGroup(ms, revision.TemplateOf(ms), 2, v114), third); diff != "" {
		t.Errorf("ForGroup (-Desired +ForGroup):\n%s", diff)
	}
	if _, changed := volcano.Reconcile(third, first); changed {
		t.Error("an equal PodGroup is updated")
	}
	manual := third.DeepCopy()
	manual.Labels[names.LabelGroup], manual.Labels[podmeta.LabelModelInfer] = "sample-0", "sample-0"
	manual.Spec.MinMember = 1
	got, changed := volcano.Reconcile(manual, first)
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
			support := volcano.Support{PodGroups: true, SubGroups: true, NamespaceQueue: tc.namespace}
			if got := desiredPodGroup(ms, revision.TemplateOf(ms), 0, support).Spec.Queue; got != tc.want {
				t.Errorf("queue %q, want %q", got, tc.want)
			}
		})
	}
}

func TestReconcile(t *testing.T) {
	ms := gangwaytesting.Sample().Role(gangwaytesting.MakeRole("prefill").Replicas(4).Workers(1).Request("cpu", "1").Obj())
	desired := desiredPodGroup(ms.Obj(), revision.TemplateOf(ms.Obj()), 0, v114)
	gold := desiredPodGroup(ms.Clone().Queue("gold").Obj(), revision.TemplateOf(ms.Obj()), 0, v114)
	bare := desiredPodGroup(gangwaytesting.Sample().Obj(), revision.TemplateOf(gangwaytesting.Sample().Obj()), 0, v114)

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
			got, changed := volcano.Reconcile(tc.current, tc.desired)
			if changed != tc.changed {
				t.Errorf("changed = %v, want %v", changed, tc.changed)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("PodGroup (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(before, tc.current); diff != "" {
				t.Errorf("the observed PodGroup was changed (-before +after):\n%s", diff)
			}
			if _, again := volcano.Reconcile(got, tc.desired); again {
				t.Error("a corrected PodGroup is updated again")
			}
		})
	}
}
