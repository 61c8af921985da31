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

// Plan describes what would happen if the input were applied. It is the command's output with -o json and -o yaml.
type Plan struct {
	// Objects lists the ModelServings and VLLMServices in input order. They are followed by other models that the
	// input's ModelAutoscalers would rescale or scale up from zero, then by those ModelAutoscalers, and finally by any
	// rejected ResourceClaimTemplates and ResourceClaims.
	Objects []Object `json:"objects"`
}

// Result is the outcome of kubectl apply for one object.
type Result string

const (
	// Created means that the object does not exist yet and would be created.
	Created Result = "created"
	// Configured means that the object exists and would change.
	Configured Result = "configured"
	// Unchanged means that the object exists and would not change.
	Unchanged Result = "unchanged"
	// Rejected means that the API server would not accept the object.
	Rejected Result = "rejected"
	// TakenOver means that nothing is applied, and that Gangway would manage the object instead of Kthena. It is the
	// result with --from-kthena.
	TakenOver Result = "taken over"
)

// Object describes what would happen to one object: a ModelServing or VLLMService and its Pods, a ModelAutoscaler, or a
// rejected DRA claim.
type Object struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Result    Result `json:"result"`

	// Errors lists the reasons why the object would be rejected, and Warnings lists the warnings from the API server
	// and the plan. A message about a field starts with the field's path.
	Errors   []string `json:"errors"`
	Warnings []string `json:"warnings"`
	// Changes lists the fields that would change in an existing object.
	Changes []fields.Change `json:"changes"`
	// Serving is the number of a ModelServing's ServingGroups, or a VLLMService's Pods, that can serve requests now. A
	// ServingGroup can serve if each role that it needs has a Ready replica. MinServing is the lowest value that this
	// number reaches during the change.
	Serving    int `json:"serving"`
	MinServing int `json:"minServing"`
	// Reduced is the maximum number of ServingGroups that, at any one time, keep serving while some of their role
	// replicas are being replaced.
	Reduced int `json:"reduced"`

	// Forecast is what the controllers would do with a ModelServing after it is applied. It is nil for other kinds and
	// for rejected objects.
	Forecast *forecast.Forecast `json:"forecast,omitempty"`
	// Deployment is what would happen to a VLLMService's Deployment. It is nil for other kinds and for rejected
	// objects.
	Deployment *Deployment `json:"deployment,omitempty"`
	// Commands lists the engine command lines of the ModelServing roles that use the vllm or sglang plugin.
	Commands []EngineCommand `json:"commands,omitempty"`
	// Room describes whether the cluster currently has capacity for the new Pods, as lines of text. It is nil if there
	// are no new Pods, or if the plan was made without a cluster.
	Room []string `json:"room,omitempty"`

	steps   []*step
	demands footprint.Demands
	// usesSwapping is true if the model uses model swapping, which yieldSeconds enables.
	usesSwapping bool
	// scalesUpFromZero is true if the model is scaled to zero, and an autoscaler schedule in the input would activate
	// it.
	scalesUpFromZero bool
	// failsRequests is true if the change can make requests fail even while Pods are serving. A warning explains why.
	failsRequests bool
	// needsNewQuota is true if a replica that the rollout stops does not pass its Kueue quota to its replacement.
	needsNewQuota bool
}

func newObject(obj *unstructured.Unstructured) Object {
	return Object{Kind: obj.GetKind(), Namespace: obj.GetNamespace(), Name: obj.GetName(), Errors: []string{}, Warnings: []string{}, Changes: []fields.Change{}}
}

// planner computes a Plan by simulating kubectl apply for the input, and then the controllers' reaction.
type planner struct {
	applier *applier
	// after simulates the cluster once the input is applied, but before the controllers react.
	after *simulator
	now   time.Time
	// claims holds the input's accepted DRA objects, and rejectedClaims identifies the rejected ones.
	claims         inputClaims
	rejectedClaims map[objectID]bool
	// autoscalers lists the input's accepted ModelAutoscalers, as they would be stored.
	autoscalers []gangwayv1alpha1.ModelAutoscaler
	// finalClaims has an entry for each changed model that shares its hostname with another changed model. The entry
	// lists the other models' final claims to that hostname, which are unrelated to DRA claims.
	finalClaims map[modelinfo.ID][]route.Claim
	// skipped holds a message for each input object that could not be planned, with the reason.
	skipped []string
}

// planAll returns the plan for all models and ModelAutoscalers in the input. It handles the ModelAutoscalers first,
// because their limits apply to the models.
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

// describeApplied describes what kubectl apply would do with the object itself, excluding the controllers' reaction.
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
	o.failsRequests = old != nil && failsRequests(admission.ModelServing(ms, old, snapshot.Route, snapshot.Schedulers.Volcano.Support.PodGroups))
	p.after.assumeController(&snapshot.Route) // This comes after the admission check, which must not warn about an assumed controller.
	if err := p.followSchedules(ctx, &snapshot.Route, ms.Spec.Replicas, o); err != nil {
		return err
	}
	in := forecast.Input{Snapshot: snapshot, Now: p.now}
	f, err := forecast.Run(in)
	if err != nil {
		return fmt.Errorf("forecast the rollout of ModelServing %q: %w", ms.Name, err)
	}
	o.Forecast, o.steps = &f, steps(&f, rollsOutPairs(snapshot, p.now))
	o.demands, o.usesSwapping = footprint.OfModelServing(in, &f), usesSwapping(ms)
	o.needsNewQuota = kueue.QueueOf(ms) != "" && kueue.NeedsNewQuota(plan.Compute(snapshot, p.now).Status.Conditions)
	o.setCapacity(snapshot, old, p.now)
	o.Commands, err = engineCommands(snapshot)
	return err
}

// typed decodes a result's objects after and before the change into type T. old is nil for a new object.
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
