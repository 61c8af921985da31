package change

import (
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/spec/undosettings"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// simulatedModel is a ModelServing without Pods, whose revisions and status come from the planner.
type simulatedModel struct {
	t         *testing.T
	ms        *workloadv1alpha1.ModelServing
	revisions []*appsv1.ControllerRevision
	// lastSpecs maps each revision's name to the model that it was last used for.
	lastSpecs map[string]*workloadv1alpha1.ModelServing
}

func parseModel(t *testing.T, spec string) *workloadv1alpha1.ModelServing {
	t.Helper()
	ms := &workloadv1alpha1.ModelServing{}
	if err := yaml.UnmarshalStrict([]byte("{metadata: {name: m, namespace: team, uid: m}, spec: {"+spec+"}}"), ms); err != nil {
		t.Fatalf("%v: %s", err, spec)
	}
	return ms
}

// admissionErrors validates ms as a new object, because an update can keep errors in fields that it does not change.
func admissionErrors(ms *workloadv1alpha1.ModelServing) field.ErrorList {
	errs, _ := validating.ModelServing(ms, validating.ClusterState{Kueue: &kueue.ForAdmission{Enabled: true}})
	return errs
}

func (m *simulatedModel) update(ms *workloadv1alpha1.ModelServing) {
	m.t.Helper()
	if m.ms != nil {
		ms.Generation, ms.Status = m.ms.Generation, m.ms.Status
	}
	ms.Generation++
	m.ms = ms
	for passes := 0; m.reconcile(); passes++ {
		if passes == 3 {
			m.t.Fatal("the planner keeps writing revisions")
		}
	}
	m.lastSpecs[m.history().update.Name] = ms
}

// reconcile reports whether the planner wrote a revision.
func (m *simulatedModel) reconcile() (wrote bool) {
	p := plan.Compute(state.Snapshot{ModelServing: m.ms, Revisions: m.revisions, Route: route.ForModelServing(m.ms)}, time.Unix(0, 0))
	for _, a := range p.Before {
		if rev, ok := a.Object.(*appsv1.ControllerRevision); ok {
			isReplaced := func(old *appsv1.ControllerRevision) bool { return old.Name == rev.Name }
			m.revisions, wrote = append(slices.DeleteFunc(m.revisions, isReplaced), rev), true
		}
	}
	m.ms.Status = p.Status
	return wrote
}

func (m *simulatedModel) finishRollout() { m.ms.Status.CurrentRevision = m.ms.Status.UpdateRevision }

func (m *simulatedModel) history() *history {
	m.t.Helper()
	var all []appsv1.ControllerRevision
	for _, rev := range m.revisions {
		all = append(all, *rev)
	}
	h, err := historyOf(m.ms, all)
	if err != nil {
		m.t.Fatal(err)
	}
	return h
}

func (m *simulatedModel) undo(target *appsv1.ControllerRevision) (warnings string, err error) {
	m.t.Helper()
	withoutPods := func(*workloadv1alpha1.ModelServing) (state.Snapshot, error) { return state.Snapshot{}, nil }
	var out strings.Builder
	obj := toUnstructured(m.t, m.ms)
	if _, err := (rollback{m.ms, m.history().revisions, target, withoutPods, &out}).apply(obj); err != nil {
		return "", err
	}
	ms, err := decodeModelServing(obj)
	if err != nil {
		m.t.Fatal(err)
	}
	m.update(ms)
	return out.String(), nil
}

func hasSettings(rev *appsv1.ControllerRevision) bool { return undosettings.Read(rev) != nil }

// removeSettings makes a revision look like one from an earlier release.
func removeSettings(rev *appsv1.ControllerRevision) { delete(rev.Annotations, undosettings.Annotation) }
