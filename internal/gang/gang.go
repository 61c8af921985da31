// Package gang defines the interface through which the controllers, the planner, status reporting and admission use a
// gang scheduler. Packages volcano, kubernetes and kueue each implement one scheduler, and package schedulers selects
// the scheduler that applies to a model.
//
// A gang is the scheduler's object for Pods that must start together, such as a PodGroup or a Kueue Workload. Each
// ServingGroup has a main gang with the same name as the group. A scheduler may add more gangs, whose names start with
// that name.
package gang

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Object is any Kubernetes API object.
type Object interface {
	metav1.Object
	runtime.Object
}

// List is any Kubernetes list object, such as a PodGroupList.
type List interface {
	metav1.ListInterface
	runtime.Object
}

// API describes the kind of object that represents a gang for one scheduler, such as a PodGroup. It does not depend on
// the state of a cluster.
type API interface {
	// SchedulerName returns the schedulerName that selects this scheduler, or "" if something else selects it.
	SchedulerName() string
	// GangKind, AddToScheme, NewGang and NewGangList provide the type information that a client needs to list and watch
	// gangs.
	GangKind() schema.GroupVersionKind
	AddToScheme(*runtime.Scheme) error
	NewGang() Object
	NewGangList() List

	// Join makes a new Pod a member of the named gang. The Pod must already have its labels. GangOf returns the name of
	// a Pod's gang, or "" if it has none.
	Join(pod *corev1.Pod, gang string)
	GangOf(*corev1.Pod) string

	// IsGang reports whether an object is one of this scheduler's gangs. The methods below accept only such objects.
	IsGang(runtime.Object) bool
	// Changed reports whether an update to a gang's spec or status can affect the planner's decisions.
	Changed(before, after Object) bool
	// State returns a gang's requirements and scheduling progress.
	State(gang Object) State
	// MinReplicas returns how many replicas of a role a ServingGroup's main gang requires. size is the number of Pods
	// in each replica.
	MinReplicas(gang Object, role string, size int) int
}

// State describes a gang's requirements and scheduling progress, independently of the scheduler.
type State struct {
	// MinPods is the number of Pods that must start together. MinMembers is how many of those Pods are members of this
	// gang object.
	MinPods, MinMembers int
	// Queue is the name of the gang's queue, or "" if the scheduler has no queues.
	Queue string
	// Phase is the gang's phase in the scheduler's own terms. Running is true if that phase means that the gang is
	// scheduled.
	Phase   string
	Running bool
	// IsHeldBack is true if the scheduler would not start the gang even if there were enough capacity.
	IsHeldBack bool
	// OutlivesDeletion is true if a deleted gang continues to exist and to work for as long as it has member Pods.
	OutlivesDeletion bool
}

// Scheduler is a snapshot of a gang scheduler as observed for one model: its version, its configuration and the model's
// queue. The methods are pure functions. Information that could not be observed never blocks a model.
type Scheduler interface {
	API
	// FormsGangs reports whether the model's Pods get gangs from this scheduler if they have the given schedulerName.
	FormsGangs(ms *workloadv1alpha1.ModelServing, schedulerName string) bool
	// WhyNoGangs explains why FormsGangs is false for the model's spec. It returns nil if FormsGangs is true.
	WhyNoGangs(ms *workloadv1alpha1.ModelServing) *Refusal
	// GangFor returns the Gang for the ServingGroups whose Pods are created from t. FormsGangs must be true for those
	// Pods.
	GangFor(ms *workloadv1alpha1.ModelServing, t Template) Gang
	// Dissolve returns the writes that remove this scheduler's gangs from a ServingGroup that should no longer have
	// them.
	Dissolve(ms *workloadv1alpha1.ModelServing, g Group) Layout

	// Refusal returns the reason why none of the model's new Pods would be scheduled, regardless of free capacity. It
	// returns nil if there is no such reason.
	Refusal() *Refusal
	// Ignored returns the parts of a model's spec that do not have the effect that the user expects with this
	// scheduler.
	Ignored(ms *workloadv1alpha1.ModelServing) []Finding
	// IgnoredInPod is like Ignored, but checks the spec of a Pod that is not in a gang. The field paths in the result
	// start with "spec".
	IgnoredInPod(spec *corev1.PodSpec) []Finding
	// Diagnose explains why a gang is not scheduled. It returns the scheduler's own message, if any, and the obstacles
	// that the message does not mention. waiting are the Pods that must get nodes together.
	Diagnose(gang Object, waiting []*corev1.Pod) (message string, obstacles Obstacles)
}

// Refusal explains why gang scheduling is blocked or not in effect, as the reason and message for a status condition.
// Queue names the queue involved, if any.
type Refusal struct{ Queue, Reason, Message string }

// Finding describes a part of a model's spec that the scheduler ignores.
type Finding struct {
	// Field is the path of the ignored field. Message explains the problem and how to fix it.
	Field, Message string
	// Certain is false if the finding depends on something that cannot be observed, or if the user may intend the
	// behavior. Only admission reports such findings.
	Certain bool
}

func (f Finding) String() string { return f.Field + ": " + f.Message }

// Get reads one of the scheduler's objects from the cluster. It returns the API server's errors unchanged.
type Get func(ctx context.Context, key types.NamespacedName, into Object) error

// NotAskedFor returns the Refusal for a model whose spec does not request gang scheduling from any scheduler.
func NotAskedFor(ms *workloadv1alpha1.ModelServing) *Refusal {
	return &Refusal{Reason: workloadv1alpha1.ReasonSchedulerHasNoGangs, Message: fmt.Sprintf(
		`schedulerName is %q; gang scheduling requires "volcano", or "default-scheduler" and a gangPolicy`, ms.Spec.SchedulerName)}
}
