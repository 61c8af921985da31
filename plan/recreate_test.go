package plan_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestRecoveryContinuesAfterRestartOfTheManager(t *testing.T) {
	for _, policy := range []workloadv1alpha1.RecoveryPolicy{workloadv1alpha1.RecoverServingGroup, workloadv1alpha1.RecoverRole} {
		t.Run(string(policy), func(t *testing.T) {
			f := newReadyFixture(t, gangwaytesting.MakeModelServing("ms").SchedulerName("default-scheduler").RecoveryPolicy(policy).
				Role(gangwaytesting.MakeRole("a").Workers(2).Obj()))
			f.t = t
			f.Nodes = map[string]*corev1.Node{"node-0": {}}
			f.pod("ms-0-a-0-1").Terminating(f.now)
			p := f.expectWrites("ms-0/0: Delete Pod ms-0-a-0-0 (Recovery)", "ms-0/0: Delete Pod ms-0-a-0-2 (Recovery)")
			if !p.StatusFirst || len(p.Status.Recoveries) != 1 || len(p.Status.Removals) != 1 {
				t.Fatalf("StatusFirst %v, recoveries %v, removals %v", p.StatusFirst, p.Status.Recoveries, p.Status.Removals)
			}
			f.storeStatus(p)

			// The manager restarts after the first deletion. The next one finishes the recovery and counts it once.
			f.now = f.now.Add(10 * time.Second)
			f.pod("ms-0-a-0-0").Terminating(f.now)
			again := f.expectWrites("ms-0/0: Delete Pod ms-0-a-0-2 (Recovery)")
			if diff := cmp.Diff(p.Status.Recoveries, again.Status.Recoveries); diff != "" || len(again.Events) > 0 {
				t.Errorf("recoveries (-before +after):\n%s\nEvents %v", diff, again.Events)
			}

			// The Pods are created again when all old ones have terminated.
			f.pod("ms-0-a-0-2").Terminating(f.now)
			f.removePods("ms-0-a-0-0", "ms-0-a-0-1")
			f.expectWrites()
			f.removePods("ms-0-a-0-2")
			last := f.expectWrites("ms-0/0: Create Pod ms-0-a-0-0 (Create)", "ms-0/0: Create Pod ms-0-a-0-1 (Create)", "ms-0/0: Create Pod ms-0-a-0-2 (Create)")
			if len(last.Status.Removals) > 0 || !last.StatusFirst {
				t.Errorf("StatusFirst %v, removals %v", last.StatusFirst, last.Status.Removals)
			}
		})
	}
}

func TestDeletedPodIsDistinguishedFromOneThatWasNeverCreated(t *testing.T) {
	f := newReadyFixture(t, gangwaytesting.MakeModelServing("ms").SchedulerName("default-scheduler").
		Role(gangwaytesting.MakeRole("a").Workers(1).Obj()))
	f.removePods("ms-0-a-0-1")
	p := f.expectWrites("ms-0/0: Delete Pod ms-0-a-0-0 (Recovery)")
	if got := p.Events; len(got) != 1 || got[0].Reason != workloadv1alpha1.EventRoleRecreating {
		t.Errorf("Events %v", got)
	}

	t.Run("never created", func(t *testing.T) {
		f.t = t
		f.ModelServing = f.ModelServing.DeepCopy()
		f.ModelServing.Status.Roles = []workloadv1alpha1.RoleStatus{{Name: "a"}}
		f.expectWrites("ms-0/0: Create Pod ms-0-a-0-1 (Create)")
	})
}

func TestDeletionsOfARolloutAreNoFailures(t *testing.T) {
	f := newReadyFixture(t, oneRole(2))
	f.Nodes = map[string]*corev1.Node{"node-0": {}}
	f.setImage(0, "registry.example/llm:2")
	p := f.expectWrites(createRevision, "ms-1/0: Delete Pod ms-1-a-0-0 (Rollout)", "ms-1/1: Delete PodGroup ms-1 (Rollout)")
	f.storeStatus(p)
	f.pod("ms-1-a-0-0").Terminating(f.now)
	again := f.expectWrites("ms-1/0: Delete PodGroup ms-1 (Rollout)")
	if len(again.Status.Recoveries) > 0 {
		t.Errorf("recoveries %v", again.Status.Recoveries)
	}

	t.Run("with an outdated cache, the rollout deletes no second group", func(t *testing.T) {
		stale := newReadyFixture(t, oneRole(2))
		stale.setImage(0, "registry.example/llm:2")
		stale.storeStatus(stale.compute())
		// The user reverts the change. The last group would be the only outdated one.
		stale.setImage(0, gangwaytesting.DefaultImage)
		stale.expectWrites("before: Update *v1.ControllerRevision (Revision)",
			"ms-1/0: Delete Pod ms-1-a-0-0 (Rollout)", "ms-1/1: Delete PodGroup ms-1 (Rollout)")
	})
}

func TestProtectedGroupIsRecreatedWithItsRevision(t *testing.T) {
	revisionOf := func(p plan.Plan) (hashes []string) {
		for _, sequence := range p.Sequences {
			for _, stage := range sequence.Stages {
				for _, a := range stage {
					if pod, ok := a.Object.(*corev1.Pod); ok && a.Verb == action.Create {
						hashes = append(hashes, pod.Labels[names.LabelRevision])
					}
				}
			}
		}
		return hashes
	}
	// Groups 0 and 1 have different revisions, and the spec has a third one.
	newFixture := func(t *testing.T) (f *fixture, first, second string) {
		f = newReadyFixture(t, oneRole(2).Partition("2").RecoveryPolicy(workloadv1alpha1.RecoverServingGroup))
		first = f.Pods[0].Labels[names.LabelRevision]
		f.setImage(0, "registry.example/llm:2")
		f.storeStatus(f.compute())
		second = f.Revisions[1].Labels[names.LabelRevision]
		pod := f.pod("ms-1-a-0-0")
		pod.Labels[names.LabelRevision] = second
		pod.Labels[names.LabelRoleTemplateHash] = roleHashOf(t, f.Revisions[1], "a")
		for i, pg := range gangtest.PodGroups(f.Gangs) {
			if pg.Name == "ms-1" {
				f.Gangs[i] = pg.DeepCopy()
				f.Gangs[i].GetLabels()[names.LabelRevision] = second
			}
		}
		f.setImage(0, "registry.example/llm:3")
		f.storeStatus(f.compute())
		f.expectWrites()
		return f, first, second
	}
	t.Run("from its PodGroup when it has no Pods", func(t *testing.T) {
		f, _, second := newFixture(t)
		f.ModelServing.Status.Roles = nil
		f.removePods("ms-1-a-0-0")
		if diff := cmp.Diff([]string{second}, revisionOf(f.compute())); diff != "" {
			t.Errorf("revision (-want +got):\n%s", diff)
		}
	})
	t.Run("from its recovery record without a PodGroup", func(t *testing.T) {
		f, _, second := newFixture(t)
		f.pod("ms-1-a-0-0").Terminating(f.now)
		f.storeStatus(f.compute())
		f.removePods("ms-1-a-0-0")
		f.Gangs = slices.DeleteFunc(slices.Clone(f.Gangs), func(o gang.Object) bool { return o.GetName() == "ms-1" })
		if diff := cmp.Diff([]string{second}, revisionOf(f.compute())); diff != "" {
			t.Errorf("revision (-want +got):\n%s", diff)
		}
	})
	t.Run("the current revision when there is no other information", func(t *testing.T) {
		f, first, _ := newFixture(t)
		f.removePods("ms-1-a-0-0")
		f.ModelServing.Status.Roles = nil
		f.Gangs = slices.DeleteFunc(slices.Clone(f.Gangs), func(o gang.Object) bool { return o.GetName() == "ms-1" })
		if diff := cmp.Diff([]string{first}, revisionOf(f.compute())); diff != "" {
			t.Errorf("revision (-want +got):\n%s", diff)
		}
	})
	t.Run("including a role that was removed from the spec", func(t *testing.T) {
		f := newReadyFixture(t, twoRoles().Partition("1").SchedulerName("default-scheduler"))
		f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles = ms.Spec.Template.Roles[:1] })
		f.storeStatus(f.compute())
		f.ModelServing.Status.Roles = nil
		f.removePods("ms-0-b-0-0")
		f.expectWrites("ms-0/0: Create Pod ms-0-b-0-0 (Create)")
	})
}

func TestProtectedGroupWithoutControllerRevisionIsNotChanged(t *testing.T) {
	f := newReadyFixture(t, oneRole(1).Partition("1").SchedulerName("default-scheduler"))
	f.setImage(0, "registry.example/llm:2")
	f.storeStatus(f.compute())
	old := f.Revisions[0].Name
	f.Revisions = f.Revisions[1:]
	addSidecar(&f.pod("ms-0-a-0-0").Spec) // Otherwise the revision is restored.
	f.expectWrites()
	f.pod("ms-0-a-0-0").NotReady(f.now)
	p := f.expectWrites()
	want := `ServingGroup "ms-0": its ControllerRevision ` + old + ` does not exist or is invalid, so no Pods can be created in the group; allow the rollout to replace the group (partition, paused)`
	c := meta.FindStatusCondition(p.Status.Conditions, workloadv1alpha1.ConditionReady)
	if c == nil || c.Message != want {
		t.Errorf("Ready is %+v, want the message %q", c, want)
	}
}

// The number of role replicas comes from the spec, and the size of a role replica from its Pods.
func TestAvailabilityOfGroupWithoutControllerRevision(t *testing.T) {
	for name, tc := range map[string]struct {
		remove []string
		want   int32
	}{
		"all Pods exist":                                   {nil, 2},
		"a role replica is missing":                        {[]string{"ms-0-a-1-0", "ms-0-a-1-1"}, 1},
		"all replicas of a role are missing":               {[]string{"ms-0-b-0-0"}, 1},
		"a worker is missing":                              {[]string{"ms-0-a-0-1"}, 1},
		"a role that was removed from the spec is missing": {[]string{"ms-0-c-0-0"}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReadyFixture(t, gangwaytesting.MakeModelServing("ms").Replicas(2).Partition("1").SchedulerName("default-scheduler").
				Role(gangwaytesting.MakeRole("a").Replicas(2).Workers(1).Obj()).
				Role(gangwaytesting.MakeRole("b").Obj()).
				Role(gangwaytesting.MakeRole("c").Obj()))
			f.setImage(0, "registry.example/llm:2")
			f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles = ms.Spec.Template.Roles[:2] })
			f.storeStatus(f.compute())
			old, update := f.Revisions[0], f.Revisions[1].Labels[names.LabelRevision]
			f.removePods("ms-1-c-0-0")
			for i, p := range f.Pods {
				if p.Labels[names.LabelGroup] == "ms-1" {
					p = p.DeepCopy()
					p.Labels[names.LabelRevision] = update
					p.Labels[names.LabelRoleTemplateHash] = roleHashOf(t, f.Revisions[1], p.Labels[names.LabelRole])
					f.Pods[i] = p
				}
			}
			f.ModelServing.Status.Removals = nil
			f.Revisions = f.Revisions[1:]
			f.removePods(tc.remove...)
			p := f.compute()
			if p.Status.AvailableReplicas != tc.want {
				t.Errorf("%d groups are available without revision %s, want %d", p.Status.AvailableReplicas, old.Name, tc.want)
			}
		})
	}
}
