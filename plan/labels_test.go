package plan_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// updatedLabels returns the labels that the plan restores on Pods, with the other labels of these Pods.
func updatedLabels(f *fixture, p plan.Plan) map[string]map[string]string {
	out := map[string]map[string]string{}
	for _, sequence := range p.Sequences {
		for _, stage := range sequence.Stages {
			for _, a := range stage {
				pod, ok := a.Object.(*corev1.Pod)
				if !ok || a.Verb != action.Update {
					continue
				}
				changed := map[string]string{}
				was := f.pod(pod.Name)
				for k, v := range pod.Labels {
					if was.Labels[k] != v {
						changed[k] = v
					}
				}
				for k := range was.Labels {
					if _, is := pod.Labels[k]; !is {
						changed[k] = "deleted"
					}
				}
				out[pod.Name] = changed
			}
		}
	}
	return out
}

func TestChangedLabelsAreRestored(t *testing.T) {
	type labels = map[string]string
	type pods = map[string]labels
	plain := func() *gangwaytesting.ModelServingWrapper { return twoRoles().SchedulerName("default-scheduler") }
	edit := func(f *fixture, pod string, l labels) {
		w := f.pod(pod)
		for k, v := range l {
			w.Labels[k] = v
			if v == "" {
				delete(w.Labels, k)
			}
		}
	}
	// second rolls an image of role a out, as far as the revision.
	second := func(f *fixture) string {
		f.setImage(0, "registry.example/llm:2")
		f.storeStatus(f.compute())
		f.ModelServing.Status.Removals = nil
		return f.Revisions[1].Labels[names.LabelRevision]
	}
	for name, tc := range map[string]struct {
		ms   *gangwaytesting.ModelServingWrapper
		edit func(*fixture)
		// want are the labels that come back; REVISION is the first revision, HASH what it makes of role a.
		want pods
	}{
		"labels that follow from the name of the Pod": {
			ms: plain(),
			edit: func(f *fixture) {
				edit(f, "ms-0-a-0-0", labels{names.LabelModelServing: "other", names.LabelGroup: "ms-1", names.LabelRole: "", names.LabelRoleID: "a-7", names.LabelEntry: ""})
				edit(f, "ms-0-a-0-1", labels{names.LabelEntry: "true"})
			},
			want: pods{
				"ms-0-a-0-0": {names.LabelModelServing: "ms", names.LabelGroup: "ms-0", names.LabelRole: "a", names.LabelRoleID: "a-0", names.LabelEntry: "true"},
				"ms-0-a-0-1": {names.LabelEntry: "deleted"},
			},
		},
		"labels of other clients are kept": {
			ms:   plain(),
			edit: func(f *fixture) { edit(f, "ms-0-a-0-0", labels{"theirs.example/team": "x"}) },
			want: pods{},
		},
		"a terminating Pod is not updated": {
			ms: plain().RecoveryPolicy(workloadv1alpha1.RecoverNone),
			edit: func(f *fixture) {
				f.Nodes = map[string]*corev1.Node{"node-0": {}}
				edit(f, "ms-0-a-0-0", labels{names.LabelRole: "b"})
				f.pod("ms-0-a-0-0").Terminating(f.now)
			},
			want: pods{},
		},
		"a Pod that this plan deletes is not updated": {
			ms: plain(),
			edit: func(f *fixture) {
				edit(f, "ms-0-a-0-0", labels{names.LabelRole: "b"})
				f.pod("ms-0-a-0-1").Failed(f.now, "Evicted", "")
			},
			want: pods{},
		},
		"the revision, restored from the other Pods of the group": {
			ms:   plain(),
			edit: func(f *fixture) { edit(f, "ms-0-a-0-0", labels{names.LabelRevision: "wrong"}) },
			want: pods{"ms-0-a-0-0": {names.LabelRevision: "REVISION"}},
		},
		"the role hash, restored from the revision": {
			ms:   plain(),
			edit: func(f *fixture) { edit(f, "ms-0-a-0-0", labels{names.LabelRoleTemplateHash: ""}) },
			want: pods{"ms-0-a-0-0": {names.LabelRoleTemplateHash: "HASH"}},
		},
		"the revision of the only Pod, restored from its PodGroup": {
			ms:   oneRole(1),
			edit: func(f *fixture) { edit(f, "ms-0-a-0-0", labels{names.LabelRevision: ""}) },
			want: pods{"ms-0-a-0-0": {names.LabelRevision: "REVISION"}},
		},
		"the revision of the only Pod, restored from the role hash": {
			ms:   oneRole(1).SchedulerName("default-scheduler"),
			edit: func(f *fixture) { edit(f, "ms-0-a-0-0", labels{names.LabelRevision: "wrong"}) },
			want: pods{"ms-0-a-0-0": {names.LabelRevision: "REVISION"}},
		},
		"a label that names another existing revision is not trusted": {
			ms: oneRole(1).Partition("1").SchedulerName("default-scheduler"),
			edit: func(f *fixture) {
				edit(f, "ms-0-a-0-0", labels{names.LabelRevision: second(f)})
			},
			want: pods{"ms-0-a-0-0": {names.LabelRevision: "REVISION"}},
		},
		"a revision with additional roles is not that of the group": {
			ms: plain().Partition("1"),
			edit: func(f *fixture) {
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
					ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, gangwaytesting.MakeRole("c").Obj())
				})
				f.storeStatus(f.compute())
				// The revision of the group is deleted; the new one has equal templates of its roles.
				f.Revisions = f.Revisions[1:]
			},
			want: pods{},
		},
		"a Pod with two wrong hashes and unknown content keeps them": {
			ms: plain(),
			edit: func(f *fixture) {
				edit(f, "ms-0-b-0-0", labels{names.LabelRevision: "wrong", names.LabelRoleTemplateHash: "wrong", names.LabelRoleID: "wrong"})
				f.pod("ms-0-b-0-0").Spec.Containers[0].Image = "other"
				f.ModelServing.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Paused: true}
			},
			want: pods{"ms-0-b-0-0": {names.LabelRoleID: "b-0"}},
		},
		"under RoleRollingUpdate, the role hash determines the revision": {
			ms: plain().Rollout(workloadv1alpha1.RoleRollingUpdate),
			edit: func(f *fixture) {
				update := second(f)
				f.ModelServing.Spec.RolloutStrategy.Paused = true
				for _, pod := range []string{"ms-0-a-0-0", "ms-0-a-0-1"} {
					edit(f, pod, labels{names.LabelRevision: update})
				}
			},
			want: pods{"ms-0-a-0-0": {names.LabelRevision: "REVISION"}, "ms-0-a-0-1": {names.LabelRevision: "REVISION"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReadyFixture(t, tc.ms)
			f.t = t
			first := f.Revisions[0]
			tc.edit(f)
			p := f.compute()
			for _, want := range tc.want {
				for k, v := range want {
					switch v {
					case "REVISION":
						want[k] = first.Labels[names.LabelRevision]
					case "HASH":
						want[k] = roleHashOf(t, first, "a")
					}
				}
			}
			if diff := cmp.Diff(tc.want, updatedLabels(f, p)); diff != "" {
				t.Errorf("restored labels (-want +got):\n%s", diff)
			}
		})
	}
}

// Volcano adds a Pod to the PodGroup that its annotation names.
func TestChangedGangAnnotationsAreRestored(t *testing.T) {
	for name, tc := range map[string]struct {
		scheduler string
		change    func(annotations map[string]string)
		want      []string
	}{
		"no change":          {"volcano", func(map[string]string) {}, nil},
		"group-name removed": {"volcano", func(a map[string]string) { delete(a, names.AnnotationGroupName) }, []string{"ms-0/0: Update Pod ms-0-a-0-0 (Drift)"}},
		"group-name changed": {"volcano", func(a map[string]string) { a[names.AnnotationGroupName] = "ms-1" }, []string{"ms-0/0: Update Pod ms-0-a-0-0 (Drift)"}},
		"task-spec changed":  {"volcano", func(a map[string]string) { a[names.AnnotationTaskSpec] = "b" }, []string{"ms-0/0: Update Pod ms-0-a-0-0 (Drift)"}},
		"another annotation": {"volcano", func(a map[string]string) { a["theirs.example/note"] = "x" }, nil},
		"another scheduler":  {"default-scheduler", func(a map[string]string) { a[names.AnnotationGroupName] = "theirs" }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReadyFixture(t, oneRole(1).SchedulerName(tc.scheduler))
			pod := f.pod("ms-0-a-0-0")
			if pod.Annotations == nil {
				pod.Annotations = map[string]string{}
			}
			tc.change(pod.Annotations)
			p := f.expectWrites(tc.want...)
			if len(tc.want) == 0 {
				return
			}
			got := p.Sequences[0].Stages[0][0].Object.GetAnnotations()
			want := map[string]string{names.AnnotationGroupName: "ms-0", names.AnnotationTaskSpec: "a"}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("annotations (-want +got):\n%s", diff)
			}
		})
	}
}

// A wrong label must not make a group look outdated.
func TestChangedLabelRestartsNoPods(t *testing.T) {
	for _, key := range names.ReservedLabels() {
		for _, value := range []string{"", "wrong"} {
			f := newReadyFixture(t, oneRole(2))
			for _, pod := range []string{"ms-0-a-0-0", "ms-1-a-0-0"} {
				f.pod(pod).Labels[key] = value
				if value == "" {
					delete(f.pod(pod).Labels, key)
				}
			}
			before := f.ModelServing.Status
			p := f.expectWrites("ms-0/0: Update Pod ms-0-a-0-0 (Drift)", "ms-1/0: Update Pod ms-1-a-0-0 (Drift)")
			if diff := cmp.Diff(before, p.Status); diff != "" {
				t.Errorf("label %s %q: status (-before +after):\n%s", key, value, diff)
			}
		}
	}
}

// The update needs the observed resourceVersion, and must not modify the cache.
func TestLabelsAreRestoredInACopyOfTheObservedPod(t *testing.T) {
	f := newReadyFixture(t, oneRole(1))
	observed := f.pod("ms-0-a-0-0")
	observed.ResourceVersion = "7"
	observed.Labels[names.LabelRole] = "wrong"
	want := observed.DeepCopy()
	want.Labels[names.LabelRole] = "a"
	p := f.compute()
	got := p.Sequences[0].Stages[0][0].Object.(*corev1.Pod)
	if diff := cmp.Diff(want, got); diff != "" || observed.Labels[names.LabelRole] != "wrong" {
		t.Errorf("the Pod that is written (-want +got):\n%s", diff)
	}
}

// The hash of the revision is a label of the Pods, so a new hash would replace all of them.
func TestMissingControllerRevisionRestartsNoPods(t *testing.T) {
	first := func(f *fixture) *appsv1.ControllerRevision { return f.Revisions[0] }
	t.Run("it was deleted, or lost its label or its owner", func(t *testing.T) {
		f := newReadyFixture(t, oneRole(2))
		rev := first(f)
		f.Revisions = nil
		p := f.expectWrites(createRevision)
		a := p.Before[0]
		if a.Object.GetName() != rev.Name || !a.Optional || p.Status.CollisionCount != nil {
			t.Errorf("creates %s, optional %v, collisionCount %v; want %s", a.Object.GetName(), a.Optional, p.Status.CollisionCount, rev.Name)
		}
		fault := action.Fault{Action: a, Kind: action.NameConflict, Message: "is not ours"}
		st, events := p.StatusAfter(f.Snapshot, []action.Fault{fault}, f.now)
		c := meta.FindStatusCondition(st.Conditions, workloadv1alpha1.ConditionReady)
		if st.CollisionCount != nil || c.Reason != workloadv1alpha1.ReasonNameConflict || len(events) != 1 {
			t.Errorf("collisionCount %v, Ready %+v, Events %v", st.CollisionCount, c, events)
		}
		fault.Kind = action.HashCollision
		if st, _ := p.StatusAfter(f.Snapshot, []action.Fault{fault}, f.now); ptr.Deref(st.CollisionCount, 0) != 1 {
			t.Errorf("collisionCount %v after a collision with one of ours, want 1", st.CollisionCount)
		}
	})
	t.Run("it is being deleted", func(t *testing.T) {
		f := newReadyFixture(t, oneRole(2))
		rev := first(f).DeepCopy()
		rev.DeletionTimestamp = new(metav1.NewTime(f.now))
		f.Revisions = []*appsv1.ControllerRevision{rev}
		f.expectWrites()
	})
	t.Run("its labels were removed", func(t *testing.T) {
		f := newReadyFixture(t, oneRole(2).Partition("2"))
		f.setImage(0, "registry.example/llm:2")
		f.storeStatus(f.compute())
		want := maps.Clone(f.Revisions[0].Labels)
		f.Revisions[0] = f.Revisions[0].DeepCopy()
		f.Revisions[0].Labels = nil
		p := f.expectWrites("before: Update *v1.ControllerRevision (Drift)")
		if diff := cmp.Diff(want, p.Before[0].Object.GetLabels()); diff != "" || !p.Before[0].Optional {
			t.Errorf("optional %v, labels (-want +got):\n%s", p.Before[0].Optional, diff)
		}
	})
	t.Run("it has another name, because an object of another owner took the original one", func(t *testing.T) {
		f := newReadyFixture(t, oneRole(2).Partition("1"))
		rev := first(f).DeepCopy()
		rev.Name += "-1"
		f.Revisions = []*appsv1.ControllerRevision{rev}
		if p := f.expectWrites(); p.Status.UpdateRevision != rev.Name || p.Status.CurrentRevision != rev.Name {
			t.Errorf("update revision %s, current revision %s; want %s", p.Status.UpdateRevision, p.Status.CurrentRevision, rev.Name)
		}
		f.setImage(0, "registry.example/llm:2")
		f.expectWrites(createRevision, "ms-1/0: Delete Pod ms-1-a-0-0 (Rollout)", "ms-1/1: Delete PodGroup ms-1 (Rollout)")
	})
	t.Run("its annotation with the number of role replicas is invalid", func(t *testing.T) {
		f := newReadyFixture(t, oneRole(2).Partition("2"))
		f.setImage(0, "registry.example/llm:2")
		f.storeStatus(f.compute())
		rev := first(f).DeepCopy()
		rev.Annotations = map[string]string{"gangway.dev/role-replicas": "many"}
		f.Revisions[0] = rev
		f.removePods("ms-0-a-0-0")
		f.ModelServing.Status.Roles = nil
		p := f.expectWrites("ms-0/0: Create Pod ms-0-a-0-0 (Create)")
		if got := p.Sequences[0].Stages[0][0].Object.GetLabels()[names.LabelRevision]; got != rev.Labels[names.LabelRevision] {
			t.Errorf("of revision %s, want %s", got, rev.Labels[names.LabelRevision])
		}
	})
}

// The Pods determine the revision of the PodGroup.
func TestRevisionLabelOfPodGroupIsRestored(t *testing.T) {
	f := newReadyFixture(t, oneRole(1).Partition("1"))
	f.setImage(0, "registry.example/llm:2")
	f.storeStatus(f.compute())
	pg := gangtest.PodGroups(f.Gangs)[0].DeepCopy()
	pg.Labels[names.LabelRevision] = f.Revisions[1].Labels[names.LabelRevision]
	f.Gangs = []gang.Object{pg}
	p := f.expectWrites("ms-0/0: Update PodGroup ms-0 (Drift)")
	i := slices.IndexFunc(p.Sequences, func(l action.Sequence) bool { return l.Name == "ms-0" })
	if got, want := p.Sequences[i].Stages[0][0].Object.GetLabels()[names.LabelRevision], f.Revisions[0].Labels[names.LabelRevision]; got != want {
		t.Errorf("revision %s, want %s", got, want)
	}
}
