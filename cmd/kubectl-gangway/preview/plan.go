package preview

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/fields"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/footprint"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/route"
)

// Plan is what happens if the input is applied.
type Plan struct {
	// Objects are the ModelServings and VLLMServices, in the order of the input. They are followed by the other models
	// that a ModelAutoscaler of the input scales or wakes, by these ModelAutoscalers, and by any rejected
	// ResourceClaimTemplates and ResourceClaims.
	Objects []Object `json:"objects"`
}

// Result is what kubectl apply does with an object.
type Result string

const (
	// Created means that the object does not exist yet.
	Created Result = "created"
	// Configured means that the object exists and changes.
	Configured Result = "configured"
	// Unchanged means that the object exists and does not change.
	Unchanged Result = "unchanged"
	// Rejected means that the API server does not accept the object.
	Rejected Result = "rejected"
	// TakenOver means that nothing is applied, and Gangway manages the object instead of Kthena.
	TakenOver Result = "taken over"
)

// Object is what happens to a ModelServing or VLLMService and to its Pods, or to a ModelAutoscaler.
type Object struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Result    Result `json:"result"`

	// Errors are the reasons why the object is rejected, and Warnings what the API server warns of. Both start with the
	// path of the field, if they are about one.
	Errors   []string `json:"errors"`
	Warnings []string `json:"warnings"`
	// Changes are the fields that change in an existing object.
	Changes []fields.Change `json:"changes"`
	// Serving is the number of ServingGroups of a ModelServing, or of Pods of a VLLMService, that can serve requests now. A
	// ServingGroup can, if each role that it needs has a Ready replica. MinServing is the lowest number until the end.
	Serving    int `json:"serving"`
	MinServing int `json:"minServing"`
	// Reduced is the highest number of ServingGroups that serve while some of their role replicas are replaced.
	Reduced int `json:"reduced"`

	// Forecast is what the controllers then do with a ModelServing; nil for other kinds and rejected objects.
	Forecast *forecast.Forecast `json:"forecast,omitempty"`
	// Deployment is what then happens to the Deployment of a VLLMService; nil for other kinds and rejected objects.
	Deployment *Deployment `json:"deployment,omitempty"`
	// Commands are those of the roles of a ModelServing that have the plugin vllm or sglang.
	Commands []EngineCommand `json:"commands,omitempty"`
	// Room says in sentences whether the new Pods have room on the nodes now; nil without new Pods or without a cluster.
	Room []string `json:"room,omitempty"`

	steps   []*step
	demands footprint.Demands
	// takesTurns says that the model has yieldSeconds.
	takesTurns bool
	// wakes says that the model sleeps, and that a window of the input wakes it.
	wakes bool
	// failsRequests is true if requests can fail beside Pods that serve. A warning says why.
	failsRequests bool
	// needsNewQuota is true if a replica that the rollout stops does not pass its Kueue quota to its successor.
	needsNewQuota bool
}

func newObject(obj *unstructured.Unstructured) Object {
	return Object{Kind: obj.GetKind(), Namespace: obj.GetNamespace(), Name: obj.GetName(), Errors: []string{}, Warnings: []string{}, Changes: []fields.Change{}}
}

// planner computes Objects.
type planner struct {
	applier *applier
	// after is the cluster once the input is applied, but before the controllers react.
	after *simulator
	now   time.Time
	// claims are the accepted DRA objects of the input, and rejectedClaims the others.
	claims         inputClaims
	rejectedClaims map[objectID]bool
	// autoscalers are the accepted ModelAutoscalers of the input, as they would be stored.
	autoscalers []gangwayv1alpha1.ModelAutoscaler
	// finalClaims has an entry for each changed model that shares its host with another changed model. The entry lists the other
	// models' claims to that host, which are unrelated to DRA claims.
	finalClaims map[modelinfo.ID][]route.Claim
	// skipped says which objects of the input could not be planned, and why.
	skipped []string
}

// planAll plans the ModelAutoscalers first, because their limits apply to the models.
func (p *planner) planAll(ctx context.Context, input []*unstructured.Unstructured) (Plan, error) {
	plan := Plan{Objects: make([]Object, 0, len(input))}
	results, err := p.applyAll(ctx, input)
	if err != nil {
		return plan, err
	}
	autoscalers, err := p.planAutoscalers(results)
	if err != nil {
		return plan, err
	}
	results = slices.DeleteFunc(results, func(r applied) bool { return !isModel(r.local) })
	if err := p.divideHosts(ctx, results); err != nil {
		return plan, err
	}
	for _, result := range results {
		model, err := p.planModel(ctx, result)
		if err != nil {
			return plan, err
		}
		plan.Objects = append(plan.Objects, model)
	}
	plan.Objects, err = p.appendScaledModels(ctx, plan.Objects)
	plan.Objects = append(plan.Objects, autoscalers...)
	return plan, err
}

func (p *planner) planModel(ctx context.Context, result applied) (Object, error) {
	scalers, err := p.followAutoscalers(ctx, &result)
	if err != nil {
		return Object{}, err
	}
	if err := p.followAdapters(ctx, &result, scalers); err != nil {
		return Object{}, err
	}
	o := describeApplied(result)
	switch {
	case o.Result == Rejected, result.isBeingDeleted():
	case result.local.GroupVersionKind() == vllmServiceKind:
		err = p.vllmService(ctx, result, &o)
	default:
		err = p.modelServing(ctx, result, &o)
	}
	return o, err
}

// describeApplied returns what kubectl apply does with the object itself, without what the controllers do next.
func describeApplied(result applied) Object {
	o := newObject(result.local)
	o.Errors, o.Warnings = append(o.Errors, result.errors...), append(o.Warnings, result.warnings...)
	if result.after == nil {
		o.Result = Rejected
		return o
	}
	if result.isBeingDeleted() {
		o.Warnings = append(o.Warnings, "the object is being deleted, so the change has no effect; apply it again when the object no longer exists")
	}
	o.Result = Created
	if result.before != nil {
		o.Result = Unchanged
		o.Changes = changes(result.before, result.after)
		if len(o.Changes) > 0 {
			o.Result = Configured
		}
	}
	return o
}

func (p *planner) modelServing(ctx context.Context, result applied, o *Object) error {
	ms, old, err := typed[workloadv1alpha1.ModelServing](result)
	if err != nil {
		return err
	}
	if err := p.markOutsideQueue(result, &ms.Status.Conditions); err != nil {
		return err
	}
	snapshot, err := p.after.modelServing(ctx, ms)
	if err != nil {
		return err
	}
	p.useFinalClaims(&snapshot.Route)
	o.failsRequests = old != nil && failsRequests(admission.ModelServing(ms, old, snapshot.Route, snapshot.Gang.PodGroups))
	p.after.assumeController(&snapshot.Route) // Admission must not warn about an assumed controller.
	if err := p.followWindows(ctx, &snapshot.Route, ms.Spec.Replicas, o); err != nil {
		return err
	}
	in := forecast.Input{Snapshot: snapshot, Now: p.now}
	f, err := forecast.Run(in)
	if err != nil {
		return fmt.Errorf("forecast the rollout of ModelServing %q: %w", ms.Name, err)
	}
	o.Forecast, o.steps = &f, steps(&f, rollsOutPairs(snapshot, p.now))
	o.demands, o.takesTurns = footprint.OfModelServing(in, &f), takesTurns(ms)
	o.needsNewQuota = kueue.QueueOf(ms) != "" && kueue.NeedsNewQuota(plan.Compute(snapshot, p.now).Status.Conditions)
	o.setCapacity(snapshot, old, p.now)
	o.Commands, err = engineCommands(snapshot)
	return err
}

// typed returns the object after and before the change; old is nil if it is new.
func typed[T any](result applied) (obj, old *T, err error) {
	obj = new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(result.after.Object, obj); err != nil {
		return nil, nil, fmt.Errorf("decode %s %q: %w", result.after.GetKind(), result.after.GetName(), err)
	}
	if result.before == nil {
		return obj, nil, nil
	}
	old = new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(result.before.Object, old); err != nil {
		return nil, nil, fmt.Errorf("decode the stored %s %q: %w", result.before.GetKind(), result.before.GetName(), err)
	}
	return obj, old, nil
}
