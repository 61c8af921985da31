package plan_test

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	volcanogang "github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// The simulation_*_test.go files test the planner against an in-memory cluster that contains one ModelServing. The
// planner is the real code. The API server, the nodes, the kubelets, the schedulers, the Gateway and the manager that
// applies the plans are simulated.
//
// # How a run works
//
// A run is a script: a header that describes the cluster, followed by steps such as "set image a 2" or "crash" (see
// simulation.step). A script is either written by hand or produced from a seed by a generator. The same script always
// gives the same run.
//
// The manager works in passes. A pass takes a snapshot from the caches, computes a plan, and applies it one write at a
// time, so other steps can happen between any two writes. Each kind of object has its own cache, which can lag behind
// the API server (see store). Stored objects are never modified, so that the caches can share them.
//
// The check... methods are the invariants. They run when a plan is computed, at each write, and when the cluster is at
// rest, which means that nothing changes any more. A failed check calls simulation.violate. Most runs end by repairing
// all failures and checking that the cluster converges to the spec. A failing random script is shrunk and printed.
//
// # Terms
//
//   - A unit is what a rollout replaces as a whole: a ServingGroup or, with RoleRollingUpdate, a role replica.
//   - A pool is a set of units with common rollout limits (see unitPool).
//   - A position is the ordinal that partitions and scaling use. A replacement replica has a new ordinal, but takes the
//     position of the original.
//   - The partners of a prefill or decode replica are the replicas of the other role in its group that have the same
//     weights.
//   - "Another client" is any API client other than the manager.
//
// # Extending the simulation
//
//   - To add an event, add a case to simulation.step, document it there, and let a generator produce it.
//   - To add an invariant, call a new check from manager.startPass (plans), simulation.write or manager.writeStatus
//     (writes), or checkAtRest or checkConverged (results). The first two words of its message identify the failure
//     while a script is shrunk.
//   - To exempt a case from an invariant, add a counted exception to simulation_exceptions_test.go.
//   - To add a kind of random run, add an entry to the generators table.
//   - To keep a failure as a regression test, save its script in testdata/simulation.

// simulation is an in-memory cluster with one ModelServing and the manager that reconciles it. It holds the API
// server's objects, the nodes, the clock and the injected failures, together with the history that the invariants need.
// Tests drive it by calling step, and read the first failed invariant from violation.
type simulation struct {
	// swapState is the model swapping state that the Gateway's control plane reports. It is the argument of the last
	// "turn" step, or "" if there was none.
	swapState string

	now    time.Time
	stores map[kind]*store
	nodes  map[string]*corev1.Node
	gang   schedulers.Set
	// hungPods contains the UIDs of the Pods that do not terminate promptly when they are deleted.
	hungPods map[types.UID]bool
	// stuckPods contains the hung Pods that do not terminate even after their grace period.
	stuckPods map[types.UID]bool
	// sickPods contains the UIDs of the Pods that cannot become Ready until they are healed.
	sickPods map[types.UID]bool
	// probeFailures records when each Pod's readiness probe last began to fail.
	probeFailures map[types.UID]time.Time
	// limitsChangedIn maps a role name to the generation that last changed the role's size or rollout limits. The key
	// "" stands for the groups.
	limitsChangedIn map[string]int64
	// checksProofs makes checkProof limit versions that have not served yet. The step "check-proofs" sets it.
	checksProofs bool
	// gpus is the number of Pods that fit on the nodes, or 0 for no limit.
	gpus int
	// lastRequest records, for each Pod, the last time that a pass saw the Pod receiving requests.
	lastRequest map[types.UID]time.Time
	gateway     ownGateway
	volume      volume
	disks       disks
	kueue       kueueCluster
	// controller is the Gateway's controller name, or "" if the cluster has no Gateway. httpRoute is the model's
	// HTTPRoute, or nil.
	controller gatewayv1.GatewayController
	httpRoute  *gatewayv1.HTTPRoute
	// wasRouted is true for the Pods whose served model name has appeared in the HTTPRoute.
	wasRouted map[types.UID]bool
	// mostScheduled is the highest number of scheduled role replicas so far, keyed by "group/role".
	mostScheduled map[string]int32
	// specHashes caches the role template hashes of each spec, keyed by "UID/generation".
	specHashes map[string]map[string]string

	lastUID, lastVersion int
	failures             failures
	versionHistory       versionHistory
	// hasBeenReady contains the UIDs of the Pods that have ever been Ready.
	hasBeenReady map[types.UID]bool
	// quota is the maximum number of Pods that the API server accepts, or 0 for no limit.
	quota int
	// damaged contains the original ControllerRevisions that another client has deleted, replaced or disowned, keyed by
	// hash.
	damaged map[string]*appsv1.ControllerRevision
	// roleReplicas is each role's replica count in the last spec that contained the role and that the manager recorded.
	roleReplicas map[string]int
	// templates caches decoded revisions by hash.
	templates map[string]decodedRevision
	indexes   indexes

	manager *manager
	// plannedFor is the ModelServing that the last pass planned for.
	plannedFor *workloadv1alpha1.ModelServing
	groups     map[int]*groupRecord
	decisions  map[string]decision
	events     []action.Event
	violation  error
	// clockStopped makes run return instead of advancing the clock to the manager's next requeue time.
	clockStopped bool
	// log and the on... callbacks let a test observe the run. By default, they do nothing.
	log             func(format string, args ...any)
	onPassStarted   func(*pass)
	onWrite         func(action.Action)
	onRoundFinished func()
}

const (
	namespace        = "default"
	modelServingName = "m"
	nodeCount        = 3
)

func newSimulation(ms *workloadv1alpha1.ModelServing, support schedulers.Set) *simulation {
	sim := &simulation{
		now:             time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC),
		stores:          map[kind]*store{jobs: newStore(), workloads: newStore()},
		nodes:           map[string]*corev1.Node{},
		gang:            support,
		hungPods:        map[types.UID]bool{},
		stuckPods:       map[types.UID]bool{},
		sickPods:        map[types.UID]bool{},
		probeFailures:   map[types.UID]time.Time{},
		lastRequest:     map[types.UID]time.Time{},
		wasRouted:       map[types.UID]bool{},
		mostScheduled:   map[string]int32{},
		specHashes:      map[string]map[string]string{},
		limitsChangedIn: map[string]int64{},
		failures:        newFailures(),
		versionHistory:  versionHistory{map[string]bool{}, map[string]bool{}, map[string]string{}},
		hasBeenReady:    map[types.UID]bool{},
		roleReplicas:    map[string]int{},
		templates:       map[string]decodedRevision{},
		damaged:         map[string]*appsv1.ControllerRevision{},
		groups:          map[int]*groupRecord{},
		log:             func(string, ...any) {},
		onPassStarted:   func(*pass) {},
		onWrite:         func(action.Action) {},
		onRoundFinished: func() {},
	}
	for _, k := range kinds {
		sim.stores[k] = newStore()
	}
	for i := range nodeCount {
		name := "node-" + strconv.Itoa(i)
		sim.nodes[name] = &corev1.Node{Name: name}
	}
	ms.UID = ""
	sim.createObject(ms)
	sim.manager = newManager(sim)
	return sim
}

// violate records that an invariant has failed. Only the first violation is kept.
func (sim *simulation) violate(format string, args ...any) {
	if sim.violation == nil {
		sim.violation = fmt.Errorf(format, args...)
	}
}

// timestamp returns the simulated time truncated to seconds, which is the precision of API timestamps.
func (sim *simulation) timestamp() metav1.Time { return metav1.NewTime(sim.now.Truncate(time.Second)) }

func (sim *simulation) modelServing() *workloadv1alpha1.ModelServing {
	return sim.stores[modelServings].objects[modelServingName].(*workloadv1alpha1.ModelServing)
}

func (sim *simulation) pod(name string) *corev1.Pod {
	p, _ := sim.stores[pods].objects[name].(*corev1.Pod)
	return p
}

func controlledBy(o metav1.Object, uid types.UID) bool {
	ref := metav1.GetControllerOfNoCopy(o)
	return ref != nil && ref.UID == uid
}

// createObject stores a new object and sets its metadata.
func (sim *simulation) createObject(o action.Object) {
	sim.lastUID++
	o.SetUID(types.UID("uid-" + strconv.Itoa(sim.lastUID)))
	o.SetCreationTimestamp(sim.timestamp())
	o.SetNamespace(namespace)
	if o.GetGeneration() == 0 {
		o.SetGeneration(1)
	}
	sim.storeObject(o)
}

func (sim *simulation) storeObject(o action.Object) {
	sim.lastVersion++
	o.SetResourceVersion(strconv.Itoa(sim.lastVersion))
	sim.stores[kindOf(o)].put(o)
}

// updateObject applies change to a copy of o and stores the copy. It simulates a write by a client other than the
// manager.
func updateObject[T action.Object](sim *simulation, o T, change func(T)) {
	c := o.DeepCopyObject().(T)
	change(c)
	sim.storeObject(c)
}

// response is the API server's response to a write.
type response struct {
	kind    action.FaultKind
	message string
}

var success response

// write applies one of the manager's actions to the simulated API server, as controllers/apply does, and checks the
// invariants for that write.
func (sim *simulation) write(a action.Action) response {
	if route, isRoute := a.Object.(*gatewayv1.HTTPRoute); isRoute {
		sim.writeRoute(a.Verb, route)
		return success
	}
	if w, isWorkload := a.Object.(*kueue.Workload); isWorkload {
		return sim.writeWorkload(a, w)
	}
	k, name := kindOf(a.Object), a.Object.GetName()
	s := sim.stores[k]
	uid := sim.manager.pass.snapshot.ModelServing.UID
	if !controlledBy(a.Object, uid) {
		sim.violate("%s %s %s, which the ModelServing does not control", a.Verb, k, name)
	}
	current := s.objects[name]
	defer func() { s.ownWrites = len(s.events) }()
	if k == jobs {
		sim.manager.trigger()
	}
	if k == revisions && a.Verb == action.Create {
		return sim.createRevision(a.Object.(*appsv1.ControllerRevision), uid)
	}
	switch a.Verb {
	case action.Create:
		switch {
		case k == pods && current == nil && sim.quota > 0 && len(s.objects) >= sim.quota:
			return response{action.QuotaExceeded, fmt.Sprintf("pods %q is forbidden: exceeded quota: pods", name)}
		case current == nil:
			sim.create(k, a.Object.DeepCopyObject().(action.Object))
		case current.GetDeletionTimestamp() != nil:
			return response{action.Transient, fmt.Sprintf("%s %q is still terminating", k, name)}
		case !controlledBy(current, uid):
			return response{action.NameConflict, fmt.Sprintf("%s %q exists already and is not ours", k, name)}
		}
	case action.Update:
		switch {
		case current == nil:
			return response{action.Transient, fmt.Sprintf("%s %q not found", k, name)}
		case current.GetResourceVersion() != a.Object.GetResourceVersion():
			return response{action.Transient, fmt.Sprintf("%s %q: %s", k, name, conflictMessage)}
		}
		if a.Reason == action.ReasonInPlace {
			pod := sim.changeImages(current.(*corev1.Pod), a.Object.(*corev1.Pod))
			allowed := current.(*corev1.Pod).DeepCopy()
			allowed.Spec.Containers[0].Image = pod.Spec.Containers[0].Image
			current, a.Object = allowed, pod
		}
		sim.checkUpdate(current, a.Object)
		sim.storeObject(a.Object.DeepCopyObject().(action.Object))
	case action.Delete, action.ForceDelete:
		if current == nil || current.GetUID() != a.Object.GetUID() {
			return success
		}
		if a.IfUnchanged && current.GetResourceVersion() != a.Object.GetResourceVersion() {
			return response{action.Changed, fmt.Sprintf("%s %q: the resourceVersion in the precondition is outdated", k, name)}
		}
		if uid == sim.modelServing().UID {
			sim.checkDelete(k, current, a)
		}
		sim.delete(k, current, a.Verb == action.ForceDelete)
	default:
		sim.violate("there is no verb %q", a.Verb)
	}
	return success
}

// conflictMessage is the end of the error message for an update whose resourceVersion is outdated.
const conflictMessage = "the object has been modified"

// checkUpdate checks that an update changes only fields that the API server allows to change.
func (sim *simulation) checkUpdate(current, updated action.Object) {
	unchanged := true
	switch o := updated.(type) {
	case *corev1.Pod:
		unchanged = semanticallyEqual(current.(*corev1.Pod).Spec, o.Spec)
		sim.recordResubmission(o)
	case *schedulingv1beta1.PodGroup:
		sim.checkGangMinimum(current.(*schedulingv1beta1.PodGroup), o)
	case *appsv1.ControllerRevision:
		unchanged = bytes.Equal(current.(*appsv1.ControllerRevision).Data.Raw, o.Data.Raw)
	}
	if !unchanged || current.GetUID() != updated.GetUID() || !current.GetDeletionTimestamp().Equal(updated.GetDeletionTimestamp()) {
		sim.violate("the update of %s %s changes immutable fields", kindOf(updated), updated.GetName())
	}
}

func (sim *simulation) create(k kind, o action.Object) {
	if pod, ok := o.(*corev1.Pod); ok {
		if controlledBy(pod, sim.modelServing().UID) {
			sim.checkCreatePod(pod)
			sim.checkUnproven(pod)
			sim.checkRoleSurge(pod)
			sim.checkWeights(pod)
		}
		sim.mutatePod(pod)
		pod.Status.Phase = corev1.PodPending
		if isGated(pod) {
			pod.Status.Conditions = []corev1.PodCondition{{
				Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonSchedulingGated,
				Message: "Scheduling is blocked due to non-empty scheduling gates", LastTransitionTime: sim.timestamp(),
			}}
		}
		defer sim.checkSubmitted(pod) // The check needs the UID that createObject assigns.
	}
	if k == jobs {
		sim.volume.jobs++
	}
	if k == podGroups {
		if controlledBy(o, sim.modelServing().UID) {
			sim.checkCreatePodGroup(o)
			sim.checkWeights(o)
		}
		sim.manager.pass.createdPodGroups[o.GetName()] = true
	}
	sim.createObject(o)
}

// mutatePod simulates the Pod webhook. It also saves Gangway's labels in annotations, where originalLabel reads them.
func (sim *simulation) mutatePod(pod *corev1.Pod) {
	for _, key := range names.ReservedLabels() {
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, originalKeys[key], pod.Labels[key])
	}
	ms := sim.modelServing()
	pod.Spec.SchedulerName = ms.Spec.SchedulerName
	if pod.Spec.SchedulerName == corev1.DefaultSchedulerName {
		return
	}
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, names.AnnotationGroupName, originalLabel(pod, names.LabelGroup))
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, names.AnnotationTaskSpec, originalLabel(pod, names.LabelRole))
}

// delete deletes an object. A scheduled Pod that has not finished first terminates with a grace period of 30 seconds,
// unless force is true.
func (sim *simulation) delete(k kind, o action.Object, force bool) {
	pod, isPod := o.(*corev1.Pod)
	ended := isPod && (pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded)
	if !isPod || force || pod.Spec.NodeName == "" || ended {
		sim.stores[k].remove(o.GetName())
		return
	}
	if o.GetDeletionTimestamp() != nil {
		return
	}
	updateObject(sim, pod, func(p *corev1.Pod) {
		seconds := int64(30)
		p.DeletionTimestamp = &metav1.Time{Time: sim.timestamp().Add(30 * time.Second)}
		p.DeletionGracePeriodSeconds = &seconds
	})
}

func (sim *simulation) gangWanted() bool {
	return volcanogang.Enabled(sim.modelServing(), sim.gang.Volcano.Support)
}

// groupOf returns the ordinal of a Pod's group.
func groupOf(p *corev1.Pod) int {
	g, ok := names.GroupOrdinal(modelServingName, originalLabel(p, names.LabelGroup))
	if !ok {
		panic("no group: " + p.Name)
	}
	return g
}

func replicaOf(p *corev1.Pod) int {
	_, _, r, _, ok := names.ParsePod(modelServingName, p.Name)
	if !ok {
		panic("no role replica: " + p.Name)
	}
	return r
}

func isReady(p *corev1.Pod) bool {
	if p.DeletionTimestamp != nil || runsOtherImage(p) {
		return false
	}
	for i := range p.Status.Conditions {
		if p.Status.Conditions[i].Type == corev1.PodReady {
			return p.Status.Conditions[i].Status == corev1.ConditionTrue
		}
	}
	return false
}

func hasBrokenImage(p *corev1.Pod) bool {
	return strings.Contains(p.Spec.Containers[0].Image, "broken")
}
