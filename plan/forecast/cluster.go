package forecast

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// stepTime is the simulated time between two plans. It is longer than a second, because some decisions compare times
// with one-second precision.
const stepTime = 5 * time.Second

// cluster is the simulated cluster. It copies the input's objects before it changes them.
type cluster struct {
	observed     state.Snapshot
	now          time.Time
	modelServing *workloadv1alpha1.ModelServing
	revisions    objects[*appsv1.ControllerRevision]
	pods         objects[*corev1.Pod]
	services     objects[*corev1.Service]
	// gangs holds the gangs separately for each scheduler, because gangs of different schedulers can have the same
	// name.
	gangs map[gang.API]*objects[gang.Object]
	route route.Input

	lastUID int
	kubelet kubelet
	// temporary contains the names of the Pods that the simulation has created and that did not exist initially.
	temporary map[string]bool
}

func newCluster(in Input) *cluster {
	s := in.Snapshot
	c := &cluster{
		observed: s, now: in.Now, modelServing: s.ModelServing, route: s.Route,
		revisions: newObjects(s.Revisions), pods: newObjects(s.Pods), services: newObjects(s.Services),
		gangs: map[gang.API]*objects[gang.Object]{}, temporary: map[string]bool{},
	}
	for _, api := range schedulers.APIs {
		c.gangs[api] = new(newObjects[gang.Object](nil))
	}
	for _, o := range s.Gangs {
		c.gangs[schedulers.APIOf(o)].put(o)
	}
	c.kubelet = newKubelet(c)
	return c
}

// snapshot returns what the controllers would observe at the current simulated time.
func (c *cluster) snapshot() state.Snapshot {
	c.route.Tenure = route.ForModelServing(c.modelServing).Tenure // Recompute Tenure, because it depends on the status.
	s := state.Snapshot{
		ModelServing: c.modelServing,
		Revisions:    c.revisions.list, Pods: c.pods.list, Services: c.services.list,
		Nodes: c.observed.Nodes, Schedulers: c.observed.Schedulers, Route: c.route, Orphans: c.observed.Orphans,
		Moves: c.observed.Moves, Blockers: c.observed.Blockers, Weights: c.observed.Weights,
	}
	for _, of := range c.gangs {
		s.Gangs = append(s.Gangs, of.list...)
	}
	return s
}

// objects holds the simulated objects of one kind, indexed by name.
type objects[T action.Object] struct {
	list  []T
	index map[string]int
}

func newObjects[T action.Object](list []T) objects[T] {
	o := objects[T]{list: slices.Clone(list), index: make(map[string]int, len(list))}
	for i := range o.list {
		o.index[o.list[i].GetName()] = i
	}
	return o
}

func (o *objects[T]) clone() objects[T] {
	return objects[T]{slices.Clone(o.list), maps.Clone(o.index)}
}

func (o *objects[T]) get(name string) (obj T, ok bool) {
	i, ok := o.index[name]
	if !ok {
		return obj, false
	}
	return o.list[i], true
}

func (o *objects[T]) put(obj T) {
	if i, ok := o.index[obj.GetName()]; ok {
		o.list[i] = obj
		return
	}
	o.index[obj.GetName()] = len(o.list)
	o.list = append(o.list, obj)
}

func (o *objects[T]) remove(name string) {
	i, ok := o.index[name]
	if !ok {
		return
	}
	last := len(o.list) - 1
	o.list[i] = o.list[last]
	o.index[o.list[i].GetName()] = i
	o.list = o.list[:last]
	delete(o.index, name)
}

// carryOut applies a plan's writes in the same order as controllers/apply. A sequence stops after a stage in which a
// required write fails.
func (c *cluster) carryOut(p plan.Plan) (writes []action.Action, faults []action.Fault) {
	do := func(stage []action.Action) (done bool) {
		done = true
		for _, a := range stage {
			if fault := c.write(a); fault != nil {
				faults = append(faults, *fault)
				done = done && a.Optional
				continue
			}
			writes = append(writes, a)
		}
		return done
	}
	for _, a := range p.Before {
		if !do([]action.Action{a}) {
			return writes, faults
		}
	}
	done := true
	for _, sequence := range p.Sequences {
		for _, stage := range sequence.Stages {
			if !do(stage) {
				done = false
				break
			}
		}
	}
	if done {
		do(p.After)
	}
	return writes, faults
}

// write applies an action to the simulated cluster, as the API server would. It does not copy the object of a create or
// update, because that object belongs to the plan and is not used elsewhere.
func (c *cluster) write(a action.Action) *action.Fault {
	if a.Reason == action.ReasonAdopt {
		c.observed.Orphans = nil // A single plan adopts every orphan that can be adopted.
		if pod, ok := a.Object.(*corev1.Pod); ok {
			c.kubelet.initial[pod.Name] = pod
		}
	}
	if api := schedulers.APIOf(a.Object); api != nil {
		return write(c, c.gangs[api], a, gang.Object(a.Object))
	}
	switch o := a.Object.(type) {
	case *corev1.Pod:
		if was, ok := c.pods.get(o.Name); ok && a.Reason == action.ReasonInPlace && !sameImages(was, o) {
			c.kubelet.starting[o.Name] = true
		}
		if a.Verb == action.Create {
			o.Status = corev1.PodStatus{Phase: corev1.PodPending}
			c.kubelet.starting[o.Name] = true
			if _, existed := c.kubelet.initial[o.Name]; !existed {
				c.temporary[o.Name] = true
			}
		}
		return write(c, &c.pods, a, o)
	case *corev1.Service:
		if route.IsRouteObject(o) {
			c.route.Service = o
			if a.Verb == action.Delete {
				c.route.Service = nil
			}
		}
		return write(c, &c.services, a, o)
	case *appsv1.ControllerRevision:
		return write(c, &c.revisions, a, o)
	case *batchv1.Job:
		c.writeJob(a.Verb, o)
	case *gatewayv1.HTTPRoute:
		c.writeRoute(a.Verb, o)
	}
	return nil
}

// writeLike applies a write that was planned for another, equivalent object. An updated Pod keeps its own identity and
// status.
func (c *cluster) writeLike(a action.Action) {
	if like, isPod := a.Object.(*corev1.Pod); isPod && a.Verb == action.Update {
		old, ok := c.pods.get(like.Name)
		if !ok {
			return
		}
		pod := *old
		pod.Labels, pod.Annotations, pod.Spec.Containers = like.Labels, like.Annotations, like.Spec.Containers
		a.Object = &pod
	}
	c.write(a)
}

func write[T action.Object](c *cluster, in *objects[T], a action.Action, obj T) *action.Fault {
	switch a.Verb {
	case action.Create:
		if _, ok := in.get(obj.GetName()); ok {
			return &action.Fault{Action: a, Kind: action.Transient, Message: strconv.Quote(obj.GetName()) + " still exists"}
		}
		c.setMetadata(obj)
		in.put(obj)
	case action.Update:
		in.put(obj)
	default:
		in.remove(obj.GetName())
	}
	return nil
}

// setMetadata sets the UID, creation time and generation of a new object, as the API server would.
func (c *cluster) setMetadata(obj metav1.Object) {
	c.lastUID++
	obj.SetUID(types.UID(fmt.Sprintf("forecast-%d-%d", c.now.Unix(), c.lastUID)))
	obj.SetCreationTimestamp(c.timestamp())
	obj.SetGeneration(1)
}

// timestamp returns the simulated time, truncated to seconds like all API timestamps.
func (c *cluster) timestamp() metav1.Time { return metav1.NewTime(c.now.Truncate(time.Second)) }

// writeRoute applies a write to the HTTPRoute, and marks the route as accepted, as a Gateway controller would. Without
// a GatewayClass there is no controller, so the route gets no status.
func (c *cluster) writeRoute(verb action.Verb, r *gatewayv1.HTTPRoute) {
	if verb == action.Delete {
		c.route.HTTPRoute = nil
		return
	}
	if verb == action.Create {
		c.setMetadata(r)
	} else {
		r.Generation++
	}
	c.route.HTTPRoute = r
	before := r.Status.Parents
	r.Status.Parents = nil
	if c.route.ControllerName == "" {
		return
	}
	for _, ref := range r.Spec.ParentRefs {
		parent := gatewayv1.RouteParentStatus{ParentRef: ref, ControllerName: c.route.ControllerName}
		for _, t := range []gatewayv1.RouteConditionType{gatewayv1.RouteConditionAccepted, gatewayv1.RouteConditionResolvedRefs} {
			parent.Conditions = append(parent.Conditions, metav1.Condition{
				Type: string(t), Status: metav1.ConditionTrue, Reason: string(t), ObservedGeneration: r.Generation, LastTransitionTime: c.timestamp(),
			})
		}
		// Keep the Idle condition, so that a model that is scaled to zero on this listener stays that way.
		for _, p := range before {
			if idle := meta.FindStatusCondition(p.Conditions, names.ConditionIdle); idle != nil && reflect.DeepEqual(p.ParentRef, ref) {
				parent.Conditions = append(parent.Conditions, *idle)
			}
		}
		r.Status.Parents = append(r.Status.Parents, parent)
	}
}
