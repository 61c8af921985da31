package revision_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/revision"
)

func recordedOfKind[T any](t *testing.T, recorded []byte, kind string) (all []*T) {
	t.Helper()
	for _, o := range gangwaytesting.RecordedObjects(t, recorded) {
		if o.GetKind() == kind {
			all = append(all, new(T))
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, all[len(all)-1]); err != nil {
				t.Fatal(err)
			}
		}
	}
	return all
}

// Whatever the plugins add today, an edit of one role leaves the others of a recorded model alone, and a new image is only that.
func TestEditsKeepTheDefaultsOfEachRelease(t *testing.T) {
	gangwaytesting.ForEachRelease(t, "models-with-weights.yaml", func(t *testing.T, recorded []byte) {
		revisions, tested := recordedOfKind[appsv1.ControllerRevision](t, recorded, "ControllerRevision"), 0
		for _, ms := range recordedOfKind[workloadv1alpha1.ModelServing](t, recorded, "ModelServing") {
			if engineplugin.SourceOf(ms) == nil {
				continue
			}
			tested++
			var owned []*appsv1.ControllerRevision
			for _, r := range revisions {
				if metav1.IsControlledBy(r, ms) {
					owned = append(owned, r)
				}
			}
			t.Run(ms.Name, func(t *testing.T) { testEditsKeepDefaults(t, ms, owned) })
		}
		if tested == 0 {
			t.Error("no model has a plugin")
		}
	})
}

func TestRevertingAStuckRolloutReturnsToTheRevisionOfEachRelease(t *testing.T) {
	for _, file := range []string{"models.yaml", "models-with-weights.yaml"} {
		gangwaytesting.ForEachRelease(t, file, func(t *testing.T, recorded []byte) {
			for _, ms := range recordedOfKind[workloadv1alpha1.ModelServing](t, recorded, "ModelServing") {
				owned := slices.DeleteFunc(recordedOfKind[appsv1.ControllerRevision](t, recorded, "ControllerRevision"),
					func(r *appsv1.ControllerRevision) bool { return !metav1.IsControlledBy(r, ms) })
				resolve := func() (name string, isNew bool) {
					update, create, _, err := revision.Resolve(ms, owned)
					if err != nil {
						t.Fatal(err)
					}
					owned = append(slices.DeleteFunc(owned, func(r *appsv1.ControllerRevision) bool { return r.Name == update.Name }), update)
					ms.Status.UpdateRevision, ms.Status.ObservedGeneration = update.Name, ms.Generation
					ms.Generation++
					return update.Name, create
				}
				// The first call must not record anything on the revision, because an earlier release would not have done so.
				stored := slices.Clone(owned)
				working, _ := resolve()
				owned = stored
				image := &ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image
				*image += "-typo"
				resolve()
				*image = strings.TrimSuffix(*image, "-typo")
				if got, isNew := resolve(); got != working || isNew {
					t.Errorf("%s returns to revision %s, want the existing %s", ms.Name, got, working)
				}
			}
		})
	}
}

func testEditsKeepDefaults(t *testing.T, recorded *workloadv1alpha1.ModelServing, owned []*appsv1.ControllerRevision) {
	after := func(edit func(ms *workloadv1alpha1.ModelServing, first *workloadv1alpha1.Role)) revision.Template {
		t.Helper()
		ms := recorded.DeepCopy()
		ms.Generation++
		ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.RoleRollingUpdate, UpdateMethod: workloadv1alpha1.UpdateInPlace}
		edit(ms, &ms.Spec.Template.Roles[0])
		update, _, _, err := revision.Resolve(ms, owned)
		if err != nil {
			t.Fatal(err)
		}
		template, err := revision.Decode(update)
		if err != nil {
			t.Fatal(err)
		}
		return template
	}
	stored, first := after(func(*workloadv1alpha1.ModelServing, *workloadv1alpha1.Role) {}), recorded.Spec.Template.Roles[0].Name

	withImage := after(func(_ *workloadv1alpha1.ModelServing, r *workloadv1alpha1.Role) {
		r.EntryTemplate.Spec.Containers[0].Image += "-cu130"
	})
	if withImage.RoleHashes[first] == stored.RoleHashes[first] || !stored.DiffersOnlyInImages(withImage, first) {
		t.Errorf("a new image is no update in place: %+v", withImage.Roles[0])
	}

	withLabel := after(func(_ *workloadv1alpha1.ModelServing, r *workloadv1alpha1.Role) {
		r.EntryTemplate.Metadata = &workloadv1alpha1.PodMetadata{Labels: map[string]string{"edited": "true"}}
	})
	changed := maps.Clone(withLabel.RoleHashes)
	maps.DeleteFunc(changed, func(role, hash string) bool { return stored.RoleHashes[role] == hash })
	if len(changed) != 1 || changed[first] == "" {
		t.Errorf("an edit of role %s changes the roles %v", first, changed)
	}

	withDefault := after(func(_ *workloadv1alpha1.ModelServing, r *workloadv1alpha1.Role) {
		r.EntryTemplate.Spec.EnableServiceLinks = new(false)
	})
	if withDefault.Hash != stored.Hash {
		t.Errorf("a value that the Pods have already leads from revision %s to %s", stored.Hash, withDefault.Hash)
	}
}
