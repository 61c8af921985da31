package kubernetes

import (
	"cmp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	schedulingv1beta1 "k8s.io/api/scheduling/v1beta1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/gang"
)

// These are the annotations that Gangway sets on its PodGroups.
const (
	// annotationRequired records how many Pods of each role a ServingGroup requires, as in "prefill=4,decode=2". The
	// PodGroup's minCount can be lower, because a replica that runs outside the main PodGroup also counts toward the
	// minimum.
	annotationRequired = "gangway.dev/required-pods"
	// annotationClass records the priorityClassName of the Pod templates. The PodGroup's spec cannot be used for this,
	// because admission replaces an empty class with the default class.
	annotationClass = "gangway.dev/priority-class"
)

// API uses Kubernetes PodGroups as gangs.
var API gang.API = podGroupAPI{}

type (
	podGroupAPI struct{}
	podGroup    = schedulingv1beta1.PodGroup
)

func (podGroupAPI) SchedulerName() string               { return corev1.DefaultSchedulerName }
func (podGroupAPI) AddToScheme(s *runtime.Scheme) error { return schedulingv1beta1.AddToScheme(s) }
func (podGroupAPI) NewGang() gang.Object                { return &podGroup{} }
func (podGroupAPI) NewGangList() gang.List              { return &schedulingv1beta1.PodGroupList{} }

func (podGroupAPI) GangKind() schema.GroupVersionKind {
	return schedulingv1beta1.SchemeGroupVersion.WithKind("PodGroup")
}

func (podGroupAPI) IsGang(o runtime.Object) bool {
	_, is := o.(*podGroup)
	return is
}

func (podGroupAPI) Join(pod *corev1.Pod, name string) {
	pod.Spec.SchedulingGroup = &corev1.PodSchedulingGroup{PodGroupName: &name}
}

func (podGroupAPI) GangOf(pod *corev1.Pod) string {
	if pod.Spec.SchedulingGroup == nil {
		return ""
	}
	return ptr.Deref(pod.Spec.SchedulingGroup.PodGroupName, "")
}

func (podGroupAPI) Changed(before, after gang.Object) bool {
	a, b := before.(*podGroup), after.(*podGroup)
	return minCount(a) != minCount(b) || !equality.Semantic.DeepEqual(a.Status.Conditions, b.Status.Conditions)
}

// State implements gang.API. Running stays true once the gang has been scheduled, because the PodGroup's condition
// never returns to False.
func (podGroupAPI) State(o gang.Object) gang.State {
	pg := o.(*podGroup)
	s := gang.State{MinMembers: minCount(pg), Phase: "Pending", OutlivesDeletion: true}
	if c := meta.FindStatusCondition(pg.Status.Conditions, schedulingv1beta1.PodGroupInitiallyScheduled); c != nil {
		s.Phase, s.Running = cmp.Or(c.Reason, s.Phase), c.Status == metav1.ConditionTrue
	}
	for _, n := range requiredPods(pg) {
		s.MinPods += n
	}
	// A minCount of 1 is the lowest that the API accepts, and does not make any Pod wait.
	if s.MinMembers > 1 {
		s.MinPods = max(s.MinPods, s.MinMembers)
	}
	return s
}

func (podGroupAPI) MinReplicas(o gang.Object, role string, size int) int {
	return requiredPods(o.(*podGroup))[role] / size
}

func minCount(pg *podGroup) int {
	return int(ptr.Deref(pg.Spec.SchedulingPolicy.Gang, schedulingv1beta1.GangSchedulingPolicy{}).MinCount)
}

func formatRequiredPods(roles []gang.Role) string {
	entries := make([]string, len(roles))
	for i, role := range roles {
		entries[i] = role.Name + "=" + strconv.Itoa(role.Required*sizeOf(role.Role))
	}
	return strings.Join(entries, ",")
}

// requiredPods parses annotationRequired into the number of required Pods by role. It skips entries that another client
// has corrupted. The next reconciliation restores them.
func requiredPods(pg *podGroup) map[string]int {
	pods := map[string]int{}
	for entry := range strings.SplitSeq(pg.Annotations[annotationRequired], ",") {
		role, count, _ := strings.Cut(entry, "=")
		if n, err := strconv.ParseUint(count, 10, 31); err == nil {
			pods[role] = int(n)
		}
	}
	return pods
}
