package preview

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/footprint"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/forbidden"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// simulator runs Gangway's planners for the models in an in-memory Store, and stores what the controllers would write.
type simulator struct {
	store    *memoryclient.Store
	observer *observe.Observer
	// ends holds the final Pods, revisions and gangs of each simulated ModelServing. They are not in the Store, because
	// other models do not read them.
	ends map[client.ObjectKey]state.Snapshot
}

func newSimulator(store *memoryclient.Store) (*simulator, error) {
	observer, err := observe.New(store)
	return &simulator{store, observer, map[client.ObjectKey]state.Snapshot{}}, err
}

// fork returns a simulator that starts in the same state as c, and whose changes do not affect c.
func (c *simulator) fork() (*simulator, error) {
	forked, err := newSimulator(memoryclient.New(c.store))
	maps.Copy(forked.ends, c.ends)
	return forked, err
}

func (c *simulator) modelServing(ctx context.Context, ms *workloadv1alpha1.ModelServing) (state.Snapshot, error) {
	s, err := c.observer.ModelServing(ctx, ms)
	footprint.AssumePVC(&s.Weights)
	if end, isSimulated := c.ends[client.ObjectKeyFromObject(ms)]; isSimulated {
		s.Weights.Job = end.Weights.Job
		s.Revisions, s.Pods, s.Services, s.Gangs = end.Revisions, end.Pods, end.Services, end.Gangs
	}
	return s, err
}

func (c *simulator) vllmService(ctx context.Context, v *aiinfrav1alpha1.VLLMService) (vllm.Snapshot, error) {
	s, err := c.observer.VLLMService(ctx, v)
	if s.PVC == nil && memoryclient.IsOffline(c.store) { // Files rarely include the PersistentVolumeClaim, so assume that it is bound.
		s.PVC = &corev1.PersistentVolumeClaim{Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound}}
	}
	return s, err
}

// adopt simulates a VLLMService's adoption of its orphaned objects, and returns those writes. It is a separate step,
// because the controller does nothing else until the adoptions have succeeded.
func (c *simulator) adopt(ctx context.Context, v *aiinfrav1alpha1.VLLMService, now time.Time) ([]forecast.Write, error) {
	s, err := c.vllmService(ctx, v)
	if err != nil {
		return nil, err
	}
	writes := []forecast.Write{}
	for _, a := range workloadActions(vllm.Compute(s, now)) {
		if obj, isObject := a.Object.(client.Object); isObject && a.Reason == action.ReasonAdopt {
			writes, err = append(writes, forecast.NewWrite(a)), errors.Join(err, c.store.Put(obj))
		}
	}
	return writes, err
}

func (c *simulator) route(ctx context.Context, obj *unstructured.Unstructured) (route.Input, error) {
	model, err := decodeModel(obj)
	if err != nil {
		return route.Input{}, err
	}
	if v, isVLLMService := model.(*aiinfrav1alpha1.VLLMService); isVLLMService {
		s, err := c.vllmService(ctx, v)
		return s.Route, err
	}
	s, err := c.modelServing(ctx, model.(*workloadv1alpha1.ModelServing))
	return s.Route, err
}

// assumeController fills in the name of the Gateway controller that will accept the route in a forecast, if the
// GatewayClass could not be read.
func (c *simulator) assumeController(in *route.Input) {
	isHidden := slices.ContainsFunc(c.observer.Missing(), forbidden.IsAboutGateway)
	if isHidden || memoryclient.IsOffline(c.store) {
		footprint.AssumeController(in)
	}
}

const (
	// maxRounds limits how many times settle reconciles each model. Moving a served model name from one model to
	// another takes three rounds.
	maxRounds = 6
	// roundTime is the simulated time between rounds. It is longer than a typical forecast, so that a round does not
	// see timestamps in the future.
	roundTime = time.Hour
)

// settle simulates the controllers for the given models in order, so the oldest model should come first. It repeats
// that for models that share a hostname until the assignment of served names to models stops changing, for at most
// maxRounds rounds.
func (c *simulator) settle(ctx context.Context, models []*unstructured.Unstructured, start time.Time) error {
	for round := range maxRounds {
		var sharingHost []*unstructured.Unstructured
		isStable := true
		for _, before := range models {
			after, sharesHost, err := c.reconcile(ctx, before, start.Add(time.Duration(round)*roundTime))
			if err != nil {
				return fmt.Errorf("simulate the controller for %s %q: %w", before.GetKind(), before.GetName(), err)
			}
			if sharesHost {
				sharingHost = append(sharingHost, after)
				isStable = isStable && round > 0 && len(changedFields(before, after, "status", "host")) == 0
			}
		}
		if isStable {
			break
		}
		models = sharingHost
	}
	return nil
}

// reconcile simulates the controller for one model. It stores the model with its new status and the objects that it
// controls, and returns the updated model. sharesHost is true if other models use the same hostname.
func (c *simulator) reconcile(ctx context.Context, obj *unstructured.Unstructured, now time.Time) (_ *unstructured.Unstructured, sharesHost bool, _ error) {
	model, err := decodeModel(obj)
	if err != nil {
		return nil, false, err
	}
	var in route.Input
	var status any
	switch m := model.(type) {
	case *workloadv1alpha1.ModelServing:
		in, err = c.reconcileModelServing(ctx, m, now)
		status = &m.Status
	case *aiinfrav1alpha1.VLLMService:
		in, err = c.reconcileVLLMService(ctx, m, now)
		status = &m.Status
	}
	if err != nil {
		return nil, false, err
	}
	// Update only the status. Encoding the whole model would change how its spec is serialized, and the plan would list
	// that as a change.
	obj = obj.DeepCopy()
	if obj.Object["status"], err = runtime.DefaultUnstructuredConverter.ToUnstructured(status); err != nil {
		return nil, false, err
	}
	return obj, len(in.Claims) > 0, c.store.Put(obj)
}

func (c *simulator) reconcileModelServing(ctx context.Context, ms *workloadv1alpha1.ModelServing, now time.Time) (route.Input, error) {
	if modelinfo.TotalPods(&ms.Spec, ptr.Deref(ms.Spec.Replicas, 1)) > names.MaxPods {
		return route.Input{}, nil // Admission rejects a model this large, and simulating its Pods would exhaust memory.
	}
	s, err := c.modelServing(ctx, ms)
	if err != nil {
		return s.Route, err
	}
	c.assumeController(&s.Route)
	f, err := forecast.Run(forecast.Input{Snapshot: s, Now: now})
	if err != nil {
		return s.Route, err
	}
	ms.Status = f.End.ModelServing.Status
	c.ends[client.ObjectKeyFromObject(ms)] = f.End
	for _, workload := range admittedWorkloads(f.End.Pods) {
		if err := c.store.Put(workload); err != nil {
			return s.Route, err
		}
	}
	if service := f.End.Route.Service; service != nil {
		err = c.store.Put(service)
	}
	if r := f.End.Route.HTTPRoute; r != nil && err == nil {
		return s.Route, c.store.Put(r)
	}
	if s.Route.HTTPRoute != nil {
		c.store.Delete(schema.GroupKind{Group: gatewayv1.GroupName, Kind: "HTTPRoute"}, client.ObjectKeyFromObject(s.Route.HTTPRoute))
	}
	return s.Route, err
}

func (c *simulator) reconcileVLLMService(ctx context.Context, v *aiinfrav1alpha1.VLLMService, now time.Time) (in route.Input, _ error) {
	for range 2 { // The second pass computes the status that results from the first pass's writes.
		s, err := c.vllmService(ctx, v)
		if err != nil {
			return in, err
		}
		c.assumeController(&s.Route)
		s, _ = afterDownload(s, now)
		p := planAfterLoadQuery(s, now)
		for _, a := range workloadActions(p) {
			if err := c.write(a); err != nil {
				return in, err
			}
		}
		in, v.Status = s.Route, p.Status
	}
	return in, nil
}

// write applies one of a VLLMService's actions to the Store. A Deployment is assumed to become available immediately.
func (c *simulator) write(a action.Action) error {
	obj, isObject := a.Object.(client.Object)
	switch {
	case !isObject:
		return nil
	case a.Verb == action.Delete:
		kind, err := apiutil.GVKForObject(obj, memoryclient.Scheme())
		c.store.Delete(kind.GroupKind(), client.ObjectKeyFromObject(obj))
		return err
	}
	if d, isDeployment := obj.(*appsv1.Deployment); isDeployment {
		n := ptr.Deref(d.Spec.Replicas, 1)
		d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: n, UpdatedReplicas: n, ReadyReplicas: n, AvailableReplicas: n}
	}
	return c.store.Put(obj)
}
