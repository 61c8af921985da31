package apply_test

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/controllers/apply"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// revision returns the update revision of the ModelServing as the planner creates it.
func (b *fixture) revision() *appsv1.ControllerRevision {
	b.Helper()
	rev, create, _, err := revision.Resolve(b.ms, nil)
	b.must(err)
	if !create {
		b.Fatal("there is nothing to create")
	}
	return rev
}

func TestRevisionNameIsTaken(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*appsv1.ControllerRevision)
		want   string
		labels bool
		// other: the ModelServing gets a revision with another name.
		other bool
	}{
		"same revision": {
			change: func(*appsv1.ControllerRevision) {}, labels: true,
		},
		"same revision without its labels": {
			change: func(r *appsv1.ControllerRevision) { r.Labels = map[string]string{"theirs.example/note": "keep"} }, labels: true,
		},
		"same content in another serialization": {
			change: func(r *appsv1.ControllerRevision) {
				r.Labels[names.LabelModelServing] = "x"
				r.Data.Raw = append([]byte(`{"later":1,`), r.Data.Raw[1:]...)
			},
			labels: true,
		},
		"other content, same owner": {
			change: func(r *appsv1.ControllerRevision) { r.Labels, r.Data.Raw = nil, []byte(`{"roles":[]}`) },
			want:   `HashCollision ControllerRevision "NAME" already exists with the same hash but different content`,
		},
		"no owner": {
			change: func(r *appsv1.ControllerRevision) { r.OwnerReferences = nil },
			labels: true, other: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newFixture(t)
			taken := b.revision()
			taken.Labels["theirs.example/note"] = "keep"
			tc.change(taken)
			owners := taken.OwnerReferences
			b.must(b.client.Create(context.Background(), taken))
			wanted := b.revision()
			result := b.writer.Do(context.Background(), b.ms, apply.Work{Before: create(wanted)})
			got := ""
			for _, f := range result.Faults {
				got += fmt.Sprintf("%s %s", f.Kind, f.Message)
			}
			if diff := cmp.Diff(strings.ReplaceAll(tc.want, "NAME", wanted.Name), got); diff != "" {
				t.Errorf("faults (-want +got):\n%s", diff)
			}
			now, _ := exists(b, wanted)
			labels := map[string]string(nil)
			if tc.labels {
				labels = map[string]string{"theirs.example/note": "keep"}
				maps.Copy(labels, wanted.Labels)
			}
			if diff := cmp.Diff(labels, now.Labels); diff != "" {
				t.Errorf("labels (-want +got):\n%s", diff)
			}
			if now.UID != taken.UID || !bytes.Equal(now.Data.Raw, taken.Data.Raw) || len(now.OwnerReferences) != len(owners) {
				t.Errorf("it was changed: %+v", now)
			}
			wanted.Name += "-1"
			if now, ok := exists(b, wanted); ok != tc.other || ok && !bytes.Equal(now.Data.Raw, wanted.Data.Raw) {
				t.Errorf("ControllerRevision %q exists: %v, want %v; %+v", wanted.Name, ok, tc.other, now)
			}
		})
	}
}

// The planner rebuilds a revision that the cache does not show. If it has only lost its labels, the original is better.
func TestRebuiltRevisionYieldsToTheOriginal(t *testing.T) {
	b := newFixture(t)
	original, rebuilt := b.revision(), b.revision()
	original.Labels, rebuilt.Revision, rebuilt.Data.Raw = nil, 0, []byte(`{"roles":[]}`)
	b.must(b.client.Create(context.Background(), original))
	faults := b.do(sequence(create(rebuilt)))
	if now, _ := exists(b, original); len(faults) > 0 || !cmp.Equal(now.Labels, rebuilt.Labels) || !revision.Equal(now, original) {
		t.Errorf("faults %q, and the revision is %+v", faults, now)
	}
}

func TestFailedOptionalActionBlocksNothing(t *testing.T) {
	b := newFixture(t)
	rev := b.revision()
	taken := rev.DeepCopy()
	taken.Data.Raw = []byte(`{"roles":[]}`)
	b.must(b.client.Create(context.Background(), taken))
	before := create(rev)
	before[0].Optional = true
	result := b.writer.Do(context.Background(), b.ms, apply.Work{Before: before, Sequences: []action.Sequence{sequence(create(b.pod(0, 0)))}})
	if len(result.Faults) != 1 || result.Faults[0].Kind != action.HashCollision {
		t.Errorf("faults %v, want a HashCollision", result.Faults)
	}
	if _, ok := exists(b, client.Object(b.pod(0, 0))); !ok {
		t.Error("the Pod was not created")
	}
}
