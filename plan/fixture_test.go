package plan_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/write"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// fixture is a snapshot that a test changes step by step.
type fixture struct {
	t testing.TB
	state.Snapshot
	now time.Time
}

// newReadyFixture returns a converged ModelServing whose Pods have been Ready for an hour.
func newReadyFixture(t testing.TB, ms *gangwaytesting.ModelServingWrapper) *fixture {
	t.Helper()
	s, now := reconcileUntilStable(t, state.Snapshot{ModelServing: ms.Obj(), Schedulers: gangtest.Volcano()})
	return &fixture{t, s, now}
}

// updateSpec changes the spec and increments the generation.
func (f *fixture) updateSpec(change func(*workloadv1alpha1.ModelServing)) {
	f.ModelServing = f.ModelServing.DeepCopy()
	change(f.ModelServing)
	f.ModelServing.Generation++
}

func (f *fixture) setImage(role int, setImage string) {
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
		r := &ms.Spec.Template.Roles[role]
		r.EntryTemplate.Spec.Containers[0].Image = setImage
		if r.WorkerTemplate != nil {
			r.WorkerTemplate.Spec.Containers[0].Image = setImage
		}
	})
}

func (f *fixture) pod(name string) *gangwaytesting.PodWrapper {
	f.t.Helper()
	for i, p := range f.Pods {
		if p.Name == name {
			w := &gangwaytesting.PodWrapper{Pod: *p.DeepCopy()}
			f.Pods[i] = &w.Pod
			return w
		}
	}
	f.t.Fatalf("no Pod %q", name)
	return nil
}

// removePods removes Pods from the snapshot.
func (f *fixture) removePods(pods ...string) {
	f.Pods = slices.DeleteFunc(slices.Clone(f.Pods), func(p *corev1.Pod) bool { return slices.Contains(pods, p.Name) })
}

// storeStatus carries out only the status update and the creation of the ControllerRevision, as if the
// manager had stopped then.
func (f *fixture) storeStatus(p plan.Plan) {
	f.ModelServing = f.ModelServing.DeepCopy()
	f.ModelServing.Status = p.Status
	for _, a := range p.Before {
		if a.Verb == action.Create {
			f.Revisions = append(slices.Clone(f.Revisions), a.Object.(*appsv1.ControllerRevision))
		}
	}
}

func (f *fixture) compute() plan.Plan { return plan.Compute(f.Snapshot, f.now) }

// writes formats the writes of a plan, as SEQUENCE/STAGE: WRITE. It leaves out the status, and its copy on the update revision.
func writes(p plan.Plan) []string {
	var out []string
	for _, a := range p.Before {
		if a.Reason != write.ReasonProgress {
			out = append(out, fmt.Sprintf("before: %s %T (%s)", a.Verb, a.Object, a.Reason))
		}
	}
	for _, sequence := range p.Sequences {
		for i, stage := range sequence.Stages {
			for _, a := range stage {
				out = append(out, fmt.Sprintf("%s/%d: %s %s %s (%s)", sequence.Name, i, a.Verb, action.KindOf(a.Object), a.Object.GetName(), a.Reason))
			}
		}
	}
	for _, a := range p.After {
		out = append(out, fmt.Sprintf("after: %s %s %s (%s)", a.Verb, action.KindOf(a.Object), a.Object.GetName(), a.Reason))
	}
	return out
}

func (f *fixture) expectWrites(want ...string) plan.Plan {
	f.t.Helper()
	p := f.compute()
	if diff := cmp.Diff(want, writes(p)); diff != "" {
		f.t.Errorf("writes (-want +got):\n%s", diff)
	}
	return p
}

func twoRoles() *gangwaytesting.ModelServingWrapper {
	return gangwaytesting.MakeModelServing("ms").
		Role(gangwaytesting.MakeRole("a").Workers(1).Obj()).
		Role(gangwaytesting.MakeRole("b").Obj())
}

func oneRole(groups int32) *gangwaytesting.ModelServingWrapper {
	return gangwaytesting.MakeModelServing("ms").Replicas(groups).Role(gangwaytesting.MakeRole("a").Obj())
}

func roleHashOf(t *testing.T, rev *appsv1.ControllerRevision, role string) string {
	t.Helper()
	template, err := revision.Decode(rev)
	if err != nil {
		t.Fatal(err)
	}
	return template.RoleHashes[role]
}
