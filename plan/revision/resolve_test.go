package revision_test

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

func withImage(image string) *workloadv1alpha1.ModelServing {
	return gangwaytesting.MakeModelServing("m").
		Role(gangwaytesting.MakeRole("r").Replicas(2).Image(image).Obj()).Obj()
}

func TestResolveCreatesTheFirstRevision(t *testing.T) {
	ms := withImage("i:1")
	got, create, count, err := revision.Resolve(ms, nil)
	if err != nil {
		t.Fatal(err)
	}
	h := hash(t, revision.TemplateOf(ms))
	want := &appsv1.ControllerRevision{
		APIVersion: "apps/v1", Kind: "ControllerRevision",
		Name:        "m-" + h,
		Namespace:   "default",
		Labels:      map[string]string{names.LabelModelServing: "m", names.LabelRevision: h},
		Annotations: map[string]string{"gangway.dev/role-replicas": `{"r":2}`, "gangway.dev/inherited": "{}"},
		OwnerReferences: []metav1.OwnerReference{{
			APIVersion: "workload.serving.volcano.sh/v1alpha1", Kind: "ModelServing",
			Name: "m", UID: "m-uid", Controller: new(true), BlockOwnerDeletion: new(true),
		}},
		Data: runtime.RawExtension{Raw: []byte(
			`{"roles":[{"entryTemplate":{"spec":{"containers":[{"image":"i:1","name":"server"}]}},"name":"r"}],"schedulerName":"volcano"}`)},
		Revision: 1,
	}
	if !create || count != nil {
		t.Errorf("create = %v, collisionCount = %v; want true, nil", create, count)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("revision (-want +got):\n%s", diff)
	}
}

func TestResolve(t *testing.T) {
	first := stored(t, withImage("i:1"), nil)
	second := stored(t, withImage("i:2"), []*appsv1.ControllerRevision{first})

	collided := second.DeepCopy()
	collided.Data.Raw = []byte(`{"roles":[]}`)

	older := first.DeepCopy()
	older.Data.Raw = []byte(`{"schedulerName":"volcano","roles":[{"name":"r","workerReplicas":0,"entryTemplate":{"metadata":{},"spec":{"containers":[{"name":"server","image":"i:1","resources":{}}]}}}]}`)
	older.Labels = map[string]string{names.LabelModelServing: "m", names.LabelRevision: "oldhash"}
	older.Name = "m-oldhash"

	newer := older.DeepCopy()
	newer.Name, newer.Labels[names.LabelRevision], newer.Revision = "m-newer", "newer", 2

	terminating := first.DeepCopy()
	terminating.DeletionTimestamp = new(metav1.Now())
	terminatingNewer := newer.DeepCopy()
	terminatingNewer.DeletionTimestamp = new(metav1.Now())

	scaled := withImage("i:1")
	scaled.Spec.Template.Roles[0].Replicas = ptr.To[int32](5)

	inUse := withImage("i:1")
	inUse.Status.UpdateRevision = "m-oldhash"

	counted := withImage("i:3")
	counted.Status.CollisionCount = ptr.To[int32](4)

	type result struct {
		Name     string
		Hash     string
		Number   int64
		Replicas string
		Create   bool
		// Copied: the result is not a pointer from owned.
		Copied bool
		Count  *int32
	}
	name := func(ms *workloadv1alpha1.ModelServing, count *int32) (string, string) {
		h := revision.Hash(content(t, revision.TemplateOf(ms)), count)
		return "m-" + h, h
	}
	name1, hash1 := name(withImage("i:1"), nil)
	name2, hash2 := name(withImage("i:2"), nil)
	name2b, hash2b := name(withImage("i:2"), ptr.To[int32](1))
	name3, hash3 := name(withImage("i:3"), ptr.To[int32](4))

	cases := map[string]struct {
		ms    *workloadv1alpha1.ModelServing
		owned []*appsv1.ControllerRevision
		want  result
	}{
		"an unchanged spec returns the pointer": {
			withImage("i:2"),
			[]*appsv1.ControllerRevision{first, second},
			result{Name: name2, Hash: hash2, Number: 2, Replicas: `{"r":2}`},
		},
		"a new image creates a revision with the next number": {
			withImage("i:2"),
			[]*appsv1.ControllerRevision{first},
			result{Name: name2, Hash: hash2, Number: 2, Replicas: `{"r":2}`, Create: true, Copied: true},
		},
		"a rollback gives the old revision the highest number": {
			withImage("i:1"),
			[]*appsv1.ControllerRevision{second, first},
			result{Name: name1, Hash: hash1, Number: 3, Replicas: `{"r":2}`, Copied: true},
		},
		"changed role replicas are recorded without a new number": {
			scaled,
			[]*appsv1.ControllerRevision{first},
			result{Name: name1, Hash: hash1, Number: 1, Replicas: `{"r":5}`, Copied: true},
		},
		"a revision with other data and the same hash increases the collision count": {
			withImage("i:2"),
			[]*appsv1.ControllerRevision{first, collided},
			result{Name: name2b, Hash: hash2b, Number: 3, Replicas: `{"r":2}`, Create: true, Copied: true, Count: ptr.To[int32](1)},
		},
		"the collision count of the status is used": {
			counted,
			[]*appsv1.ControllerRevision{first},
			result{Name: name3, Hash: hash3, Number: 2, Replicas: `{"r":2}`, Create: true, Copied: true, Count: ptr.To[int32](4)},
		},
		"an equal revision of an older Gangway with another hash is kept": {
			withImage("i:1"),
			[]*appsv1.ControllerRevision{older},
			result{Name: "m-oldhash", Hash: "oldhash", Number: 1, Replicas: `{"r":2}`},
		},
		"of two equal revisions the newest is used": {
			withImage("i:1"),
			[]*appsv1.ControllerRevision{newer, older},
			result{Name: "m-newer", Hash: "newer", Number: 2, Replicas: `{"r":2}`},
		},
		"of two equal revisions the one in use is kept, even if it is older": {
			inUse,
			[]*appsv1.ControllerRevision{newer, older},
			result{Name: "m-oldhash", Hash: "oldhash", Number: 3, Replicas: `{"r":2}`, Copied: true},
		},
		"a terminating revision is used until it is deleted": {
			withImage("i:1"),
			[]*appsv1.ControllerRevision{terminating},
			result{Name: name1, Hash: hash1, Number: 1, Replicas: `{"r":2}`},
		},
		"a terminating revision is used only if there is no other": {
			withImage("i:1"),
			[]*appsv1.ControllerRevision{older, terminatingNewer},
			result{Name: "m-oldhash", Hash: "oldhash", Number: 3, Replicas: `{"r":2}`, Copied: true},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			before := make([]*appsv1.ControllerRevision, len(tc.owned))
			for i := range tc.owned {
				before[i] = tc.owned[i].DeepCopy()
			}
			rev, create, count, err := revision.Resolve(tc.ms, tc.owned)
			if err != nil {
				t.Fatal(err)
			}
			got := result{
				Name: rev.Name, Hash: rev.Labels[names.LabelRevision], Number: rev.Revision,
				Replicas: rev.Annotations["gangway.dev/role-replicas"], Create: create, Copied: true, Count: count,
			}
			for _, o := range tc.owned {
				if o == rev {
					got.Copied = false
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("result (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(before, tc.owned, cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("owned was changed (-before +after):\n%s", diff)
			}
			for _, o := range tc.owned {
				if o.Name == rev.Name && !bytes.Equal(o.Data.Raw, rev.Data.Raw) {
					t.Errorf("data of %s changed", o.Name)
				}
			}
		})
	}
}
