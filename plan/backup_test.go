package plan_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// restoreBackup leaves what docs/backup.md restores: the spec, and the ControllerRevisions without their owner.
func (f *fixture) restoreBackup() {
	f.ModelServing = f.ModelServing.DeepCopy()
	f.ModelServing.UID, f.ModelServing.Generation, f.ModelServing.Status = "restored", 1, workloadv1alpha1.ModelServingStatus{}
	f.Pods, f.Services, f.Gangs = nil, nil, nil
	orphan(f, &f.Revisions)
}

func (f *fixture) imagesOfPods() map[string]string {
	images := map[string]string{}
	for _, p := range f.Pods {
		images[p.Name] = p.Spec.Containers[0].Image
	}
	return images
}

func TestARestoreKeepsACanary(t *testing.T) {
	for _, script := range []string{
		"type group, replicas 4, partition 3, image a 2",
		"type group, replicas 4, partition 75%, image a 2",
		"type group, replicas 4, partition 1, image a 2",
		"type group, replicas 4, partition 3, image a 2, image a 3",
		"type group, replicas 4, image a 2, partition 3",
		"type group, replicas 4, image a 2, partition 3, image a 1",
		"type group, replicas 4, partition 3, image a 2, partition 0, partition 3",
		"type group, replicas 4, paused true, image a 2",
		"type role, roleReplicas a 4, rolePartition a 3, image a 2",
		"type role, roleReplicas a 4, rolePartition a 75%, image a 2, image b 2",
		"type role, roleReplicas a 4, roleReplicas b 2, rolePartition a 3, image a 2, image b 2, rolePartition b 1, image b 3",
	} {
		t.Run(script, func(t *testing.T) {
			f := newReadyFixture(t, twoRoles())
			for change := range strings.SplitSeq("image a 1, "+script, ", ") {
				f.set(strings.Fields(change)...)
				f.settle()
			}
			before := f.imagesOfPods()
			f.restoreBackup()
			if restore := f.settle(); len(restore.Temporary) > 0 {
				t.Errorf("the restore needs the Pods %v", restore.Temporary)
			}
			if diff := cmp.Diff(before, f.imagesOfPods()); diff != "" {
				t.Errorf("the images (-before +after):\n%s", diff)
			}
		})
	}
}

func TestARestoreDoesNotSpreadARevisionThatNeverServed(t *testing.T) {
	f := newReadyFixture(t, oneRole(4))
	f.setImage(0, "llm:broken")
	f.storeStatus(f.compute())
	f.restoreBackup()
	for _, adoption := range f.compute().Sequences[0].Stages[0] {
		f.Revisions = append(f.Revisions, adoption.Object.(*appsv1.ControllerRevision))
	}
	f.Orphans = nil
	p, broken := f.compute(), 0
	for _, sequence := range p.Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			if action.KindOf(a.Object) == "Pod" && names.Revision("ms", a.Object.GetLabels()[names.LabelRevision]) == p.Status.UpdateRevision {
				broken++
			}
		}
	}
	if broken != 1 {
		t.Errorf("%d of 4 groups get the revision, want 1: %v", broken, writes(p))
	}
}
