// Package scheduler is what the controllers, the planner, the status and admission ask of a gang scheduler. A package
// below it answers for one scheduler.
package scheduler

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/revision"
)

// API is the kind of object that a scheduler has for a gang. It is known without a cluster.
type API interface {
	// SchedulerName is that of the Pods which the scheduler places.
	SchedulerName() string
	// GangKind, AddToScheme, NewGang and NewGangList are what a client needs to list and watch gangs.
	GangKind() schema.GroupVersionKind
	AddToScheme(*runtime.Scheme) error
	NewGang() action.Object
	NewGangList() List
	// IsGang reports whether an object is of that kind. The methods below take only such objects.
	IsGang(runtime.Object) bool
	// Changed reports whether an update of the spec or the status of a gang can change a plan.
	Changed(before, after action.Object) bool
	// State reads a gang.
	State(gang action.Object) State
	// MinReplicas returns how many replicas of a role, of size Pods each, a gang requires.
	MinReplicas(gang action.Object, role string, size int) int
}

// List is a list of objects.
type List interface {
	metav1.ListInterface
	runtime.Object
}

// State is what a gang asks for, and how far it has come.
type State struct {
	// MinPods is the number of Pods that start together.
	MinPods int
	Queue   string
	// Phase is the scheduler's own word. Running: that means that the gang is scheduled.
	Phase   string
	Running bool
}

// Scheduler is a gang scheduler as it was observed for one model: its version, its configuration and the model's queue.
// The methods are pure. What could not be observed blocks nothing.
type Scheduler interface {
	API
	// Gang returns the gang of the ServingGroups whose Pods are created from t; nil if they have none.
	Gang(ms *workloadv1alpha1.ModelServing, t revision.Template) Gang
	// Refusal returns why no new Pod of the model would be scheduled, however much room there is; nil for no reason.
	Refusal() *Refusal
	// Ignored returns the parts of a spec that do not have the effect that the user expects.
	Ignored(ms *workloadv1alpha1.ModelServing) []Finding
	// IgnoredInPod is Ignored for a Pod outside a gang. The fields start with "spec".
	IgnoredInPod(spec *corev1.PodSpec) []Finding
	// Diagnose returns the scheduler's message about a gang, if any, and the obstacles that this message does not
	// mention. waiting are the Pods that need nodes together.
	Diagnose(gang action.Object, waiting []*corev1.Pod) (message string, obstacles []string)
}

// Gang builds the objects that make the Pods of a ServingGroup a gang.
type Gang interface {
	// New returns the object for the ServingGroup with an ordinal.
	New(group int) action.Object
	// Update returns a corrected copy of an observed object, if it needs one.
	Update(current action.Object) (updated action.Object, changed bool)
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
type Get func(ctx context.Context, key types.NamespacedName, into action.Object) error
