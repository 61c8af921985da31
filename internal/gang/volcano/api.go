package volcano

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// API uses Volcano's PodGroups as gangs.
var API gang.API = PodGroupAPI{}

// PodGroup is Volcano's PodGroup. Other packages use this name, because only this package imports Volcano's API.
type PodGroup = schedulingv1beta1.PodGroup

// PodGroupAPI implements gang.API for Volcano's PodGroups.
type PodGroupAPI struct{}

// SchedulerName implements gang.API.
func (PodGroupAPI) SchedulerName() string { return podmeta.SchedulerVolcano }

// AddToScheme implements gang.API.
func (PodGroupAPI) AddToScheme(s *runtime.Scheme) error { return schedulingv1beta1.AddToScheme(s) }

// NewGang implements gang.API.
func (PodGroupAPI) NewGang() gang.Object { return &schedulingv1beta1.PodGroup{} }

// NewGangList implements gang.API.
func (PodGroupAPI) NewGangList() gang.List { return &schedulingv1beta1.PodGroupList{} }

// GangKind implements gang.API.
func (PodGroupAPI) GangKind() schema.GroupVersionKind {
	return schedulingv1beta1.SchemeGroupVersion.WithKind("PodGroup")
}

// IsGang implements gang.API.
func (PodGroupAPI) IsGang(o runtime.Object) bool {
	_, is := o.(*schedulingv1beta1.PodGroup)
	return is
}

// Changed reports whether a PodGroup's spec, phase or conditions differ. It ignores a condition's time and transition
// ID, because Volcano updates them in every scheduling session while a gang does not fit.
func (PodGroupAPI) Changed(before, after gang.Object) bool {
	a, b := before.(*schedulingv1beta1.PodGroup), after.(*schedulingv1beta1.PodGroup)
	return !equality.Semantic.DeepEqual(a.Spec, b.Spec) || a.Status.Phase != b.Status.Phase ||
		!slices.EqualFunc(a.Status.Conditions, b.Status.Conditions, func(a, b schedulingv1beta1.PodGroupCondition) bool {
			return a.Type == b.Type && a.Status == b.Status && a.Reason == b.Reason && a.Message == b.Message
		})
}

// State implements gang.API.
func (PodGroupAPI) State(o gang.Object) gang.State {
	pg := o.(*schedulingv1beta1.PodGroup)
	return gang.State{
		MinPods: int(pg.Spec.MinMember), MinMembers: int(pg.Spec.MinMember), Queue: cmp.Or(pg.Spec.Queue, schedulingv1beta1.DefaultQueue),
		Phase: string(cmp.Or(pg.Status.Phase, schedulingv1beta1.PodGroupPending)), Running: pg.Status.Phase == schedulingv1beta1.PodGroupRunning,
	}
}

// MinReplicas implements gang.API.
func (PodGroupAPI) MinReplicas(o gang.Object, role string, size int) int {
	return int(MinReplicas(o.(*schedulingv1beta1.PodGroup), role, size))
}

// Join implements gang.API.
func (PodGroupAPI) Join(pod *corev1.Pod, name string) {
	for _, a := range Membership(name, pod.Labels[podmeta.LabelRole]) {
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, a.Key, a.Value)
	}
}

// Membership returns the annotations that make a Pod with the given role a member of a Volcano PodGroup.
func Membership(podGroup, role string) [2]struct{ Key, Value string } {
	return [...]struct{ Key, Value string }{{podmeta.AnnotationGroupName, podGroup}, {podmeta.AnnotationTaskSpec, role}}
}

// GangOf implements gang.API.
func (PodGroupAPI) GangOf(pod *corev1.Pod) string {
	return pod.Annotations[podmeta.AnnotationGroupName]
}
