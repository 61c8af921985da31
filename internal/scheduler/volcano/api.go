package volcano

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	"github.com/gangway-serving/gangway/internal/scheduler"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/gang"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// API has Volcano's PodGroups as its gangs.
var API scheduler.API = PodGroupAPI{}

// PodGroupAPI implements scheduler.API.
type PodGroupAPI struct{}

// SchedulerName implements scheduler.API.
func (PodGroupAPI) SchedulerName() string { return names.SchedulerVolcano }

// AddToScheme implements scheduler.API.
func (PodGroupAPI) AddToScheme(s *runtime.Scheme) error { return schedulingv1beta1.AddToScheme(s) }

// NewGang implements scheduler.API.
func (PodGroupAPI) NewGang() action.Object { return &schedulingv1beta1.PodGroup{} }

// NewGangList implements scheduler.API.
func (PodGroupAPI) NewGangList() scheduler.List { return &schedulingv1beta1.PodGroupList{} }

// GangKind implements scheduler.API.
func (PodGroupAPI) GangKind() schema.GroupVersionKind {
	return schedulingv1beta1.SchemeGroupVersion.WithKind("PodGroup")
}

// IsGang implements scheduler.API.
func (PodGroupAPI) IsGang(o runtime.Object) bool {
	_, is := o.(*schedulingv1beta1.PodGroup)
	return is
}

// Changed ignores the time and the transition ID of a condition. While a gang does not fit, Volcano updates them in every
// scheduling session.
func (PodGroupAPI) Changed(before, after action.Object) bool {
	a, b := before.(*schedulingv1beta1.PodGroup), after.(*schedulingv1beta1.PodGroup)
	return !equality.Semantic.DeepEqual(a.Spec, b.Spec) || a.Status.Phase != b.Status.Phase ||
		!slices.EqualFunc(a.Status.Conditions, b.Status.Conditions, func(a, b schedulingv1beta1.PodGroupCondition) bool {
			return a.Type == b.Type && a.Status == b.Status && a.Reason == b.Reason && a.Message == b.Message
		})
}

// State implements scheduler.API.
func (PodGroupAPI) State(o action.Object) scheduler.State {
	pg := o.(*schedulingv1beta1.PodGroup)
	return scheduler.State{
		MinPods: int(pg.Spec.MinMember), Queue: cmp.Or(pg.Spec.Queue, schedulingv1beta1.DefaultQueue),
		Phase: string(cmp.Or(pg.Status.Phase, schedulingv1beta1.PodGroupPending)), Running: pg.Status.Phase == schedulingv1beta1.PodGroupRunning,
	}
}

// MinReplicas implements scheduler.API.
func (PodGroupAPI) MinReplicas(o action.Object, role string, size int) int {
	return int(gang.MinReplicas(o.(*schedulingv1beta1.PodGroup), role, size))
}

// Gangs returns the gangs of a snapshot, whose released field has Volcano's type.
func Gangs(s *state.Snapshot) []action.Object {
	gangs := make([]action.Object, len(s.PodGroups))
	for i, pg := range s.PodGroups {
		gangs[i] = pg
	}
	return gangs
}

// SetGangs is the opposite of Gangs.
func SetGangs(s *state.Snapshot, gangs []action.Object) {
	s.PodGroups = nil
	for _, o := range gangs {
		s.PodGroups = append(s.PodGroups, o.(*schedulingv1beta1.PodGroup))
	}
}
