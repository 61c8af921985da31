// Package gang defines what the controllers, the planner, the status and admission need from a gang scheduler. Packages volcano,
// kubernetes and kueue each implement one scheduler, and package schedulers selects the one that applies to a model.
//
// A ServingGroup has a main gang, which has its name. A scheduler may add more objects, whose names start with that one.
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

// List is a list of objects.
type List interface {
	metav1.ListInterface
	runtime.Object
}

// API is the kind of object that a scheduler has for a gang. It is known without a cluster.
type API interface {
	// SchedulerName returns the schedulerName that selects this scheduler, or "" if something else selects it.
	SchedulerName() string
	// GangKind, AddToScheme, NewGang and NewGangList are what a client needs to list and watch gangs.
	GangKind() schema.GroupVersionKind
	AddToScheme(*runtime.Scheme) error
	NewGang() Object
	NewGangList() List

	// Join makes a new Pod, which has its labels, a member of a gang. GangOf returns the name of that; "" for none.
	Join(pod *corev1.Pod, gang string)
	GangOf(*corev1.Pod) string

	// IsGang reports whether an object is of that kind. The methods below take only such objects.
	IsGang(runtime.Object) bool
	// Changed reports whether an update of the spec or the status of a gang can change a plan.
	Changed(before, after Object) bool
	// State reads a gang.
	State(gang Object) State
	// MinReplicas returns how many replicas of a role, of size Pods each, a main gang requires.
	MinReplicas(gang Object, role string, size int) int
}

// State is what a gang asks for, and how far it has come.
type State struct {
	// MinPods is the number of Pods that start together. MinMembers of them are members of this object.
	MinPods, MinMembers int
	// Queue is "" for a scheduler without queues.
	Queue string
	// Phase is the scheduler's own word. Running: that means that the gang is scheduled.
	Phase   string
	Running bool
	// IsHeldBack is true if the scheduler would not start the gang even if there were enough capacity.
	IsHeldBack bool
	// OutlivesDeletion: it stays, and works, as long as it has members.
	OutlivesDeletion bool
}

// Scheduler is a gang scheduler as it was observed for one model: its version, its configuration and the model's queue.
// The methods are pure. What could not be observed blocks nothing.
type Scheduler interface {
	API
	released
	// FormsGangs reports whether the Pods of a model that have a schedulerName get gangs of this scheduler.
	FormsGangs(ms *workloadv1alpha1.ModelServing, schedulerName string) bool
	// WhyNoGangs returns why FormsGangs is false for the spec; nil if it is true.
	WhyNoGangs(ms *workloadv1alpha1.ModelServing) *Refusal
	// GangFor returns the gang of the ServingGroups whose Pods are created from t. FormsGangs must be true for them.
	GangFor(ms *workloadv1alpha1.ModelServing, t Template) Gang
	// Dissolve returns the writes for a group that has objects of this scheduler, and should have none.
	Dissolve(ms *workloadv1alpha1.ModelServing, g Group) Layout

	// Refusal returns why no new Pod of the model would be scheduled, however much room there is; nil for no reason.
	Refusal() *Refusal
	// Ignored returns the parts of a spec that do not have the effect that the user expects.
	Ignored(ms *workloadv1alpha1.ModelServing) []Finding
	// IgnoredInPod is Ignored for a Pod outside a gang. The fields start with "spec".
	IgnoredInPod(spec *corev1.PodSpec) []Finding
	// Diagnose returns the scheduler's message about a gang, if any, and the obstacles that this message does not
	// mention. waiting are the Pods that need nodes together.
	Diagnose(gang Object, waiting []*corev1.Pod) (message string, obstacles []string)
}

// Support has the fields of state.GangSupport, which converts to it and documents them.
type Support struct {
	PodGroups         bool
	SubGroups         bool
	NamespaceQueue    string
	NoNetworkTopology bool
	Scheduler         Scheduler
}

// Refusal is the reason and the message of a condition.
type Refusal struct{ Queue, Reason, Message string }

// Finding is a part of a spec that the scheduler ignores.
type Finding struct {
	// Field is a path, and Message contains the way out.
	Field, Message string
	// Certain is false if it depends on what cannot be observed, or may be intended. Then only admission reports it.
	Certain bool
}

func (f Finding) String() string { return f.Field + ": " + f.Message }

// Get reads one of the scheduler's objects. Its errors are those of the API server.
type Get func(ctx context.Context, key types.NamespacedName, into Object) error

// NotAskedFor is why a spec gets gangs of no scheduler.
func NotAskedFor(ms *workloadv1alpha1.ModelServing) *Refusal {
	return &Refusal{Reason: workloadv1alpha1.ReasonSchedulerHasNoGangs, Message: fmt.Sprintf(
		`schedulerName is %q; gang scheduling requires "volcano", or "default-scheduler" and a gangPolicy`, ms.Spec.SchedulerName)}
}
