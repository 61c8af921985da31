package preview

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/room"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// manifestUID is the UID of a model or a ModelAutoscaler that was not read from a cluster: it is the manifest that was
// applied before. Its Pods are not in the directory either, so they are assumed to be complete and Ready.
const manifestUID types.UID = "manifest"

// manifestAge is the time since an earlier manifest was applied. All deadlines have passed since then.
const manifestAge = 24 * time.Hour

// clusterScoped are the kinds without a namespace that the planners read.
var clusterScoped = []string{"Namespace", "Node", "GatewayClass"}

// directory returns the objects below --from-dir. The Gateways and GatewayClasses of the input replace those of the
// directory, because they are applied together with the models.
func (o *options) directory(ctx context.Context, namespace string, schemas admission.Schemas, input []*unstructured.Unstructured) (observe.Source, error) {
	existing, err := readDir(o.fromDir)
	if err != nil {
		return nil, err
	}
	var all []*unstructured.Unstructured
	for _, obj := range slices.Concat(gatewaysIn(input), existing) { // Of two objects with one name, the first is read.
		if obj.GetNamespace() == "" && !slices.Contains(clusterScoped, obj.GetKind()) {
			obj.SetNamespace(namespace)
		}
		invalid, err := store(ctx, obj, schemas)
		if err != nil {
			return nil, fmt.Errorf("read %s %q under %s: %w", obj.GetKind(), obj.GetName(), o.fromDir, err)
		}
		// An invalid manifest is no error, because the input may be what corrects it. Kthena's CRD has other rules.
		if len(invalid) > 0 && !o.fromKthena {
			o.note(fmt.Sprintf("%s %q under %s cannot have been applied, so the plan ignores it: %v", obj.GetKind(), obj.GetName(), o.fromDir, invalid[0]))
			continue
		}
		all = append(all, obj)
	}
	source, err := observe.Files(all)
	if err != nil {
		return nil, err
	}
	return source, autoscaleManifests(ctx, source, all, o.Clock.Now())
}

// store changes a model or a ModelAutoscaler to what a cluster would have stored. For a manifest, it also returns why the
// CRD would have rejected it.
func store(ctx context.Context, obj *unstructured.Unstructured, schemas admission.Schemas) (field.ErrorList, error) {
	if !isPlanned(obj) {
		return nil, nil
	}
	isManifest := obj.GetUID() == ""
	if isManifest {
		if err := markManifest(obj); err != nil {
			return nil, err
		}
	}
	if _, err := schemas.Default(obj); err != nil || !isManifest {
		return nil, err
	}
	if obj.GroupVersionKind() == autoscalerKind {
		delete(obj.Object, "status") // The default status would say that the autoscaler does not work yet.
	}
	return schemas.Validate(ctx, obj, nil), nil
}

func gatewaysIn(all []*unstructured.Unstructured) []*unstructured.Unstructured {
	var gateways []*unstructured.Unstructured
	for _, obj := range all {
		kind := obj.GroupVersionKind()
		if kind.Group == gatewayv1.GroupName && (kind.Kind == "Gateway" || kind.Kind == "GatewayClass") {
			gateways = append(gateways, obj)
		}
	}
	return gateways
}

// markManifest makes an object look like one that was stored by kubectl apply.
func markManifest(obj *unstructured.Unstructured) error {
	manifest, err := obj.MarshalJSON()
	if err != nil {
		return err
	}
	annotations := obj.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	annotations[corev1.LastAppliedConfigAnnotation] = string(manifest)
	obj.SetAnnotations(annotations)
	obj.SetUID(manifestUID)
	obj.SetGeneration(1)
	delete(obj.Object, "status")
	return nil
}

// assumeController adds the name of the Gateway controller that accepts the route in a forecast, if the GatewayClass could
// not be read.
func (p *planner) assumeController(in *route.Input) {
	readable := !slices.ContainsFunc(p.observer.Missing(), func(message string) bool { return strings.HasPrefix(message, "gateway") })
	if p.applier.cluster == nil || !readable {
		room.AssumeController(in)
	}
}

// addPods adds the objects to a snapshot that the controllers created for the earlier manifest.
func (p *planner) addPods(ctx context.Context, old *workloadv1alpha1.ModelServing, s *state.Snapshot) error {
	before, err := p.observer.ModelServing(ctx, old)
	if err != nil {
		return err
	}
	p.assumeController(&before.Route)
	room.AssumeClaim(&before.Weights)
	f, err := forecast.Run(forecast.Input{Snapshot: before, Now: p.now.Add(-manifestAge)})
	if err != nil {
		return fmt.Errorf("forecast the Pods of the earlier ModelServing %q: %w", old.Name, err)
	}
	ms := *s.ModelServing
	ms.Status = f.End.ModelServing.Status
	s.ModelServing = &ms
	s.Weights.Job = f.End.Weights.Job
	s.Revisions, s.Pods, s.Services = f.End.Revisions, f.End.Pods, f.End.Services
	s.PodGroups, s.Gang.Scheduler = schedulers.Store(schedulers.Gangs(f.End.PodGroups, f.End.Gang.Scheduler), s.Gang.Scheduler)
	s.Route.Service, s.Route.HTTPRoute = f.End.Route.Service, f.End.Route.HTTPRoute
	return nil
}

// addDeployment adds the objects to a snapshot that the controllers created for the earlier manifest.
func (p *planner) addDeployment(ctx context.Context, old *aiinfrav1alpha1.VLLMService, s *vllm.Snapshot) error {
	before, err := p.observer.VLLMService(ctx, old)
	if err != nil {
		return err
	}
	p.assumeController(&before.Route)
	before, _ = afterDownload(before, p.now.Add(-manifestAge))
	for _, sequence := range vllm.Compute(before, p.now.Add(-manifestAge)).Sequences {
		for _, stage := range sequence.Stages {
			for _, a := range stage {
				addObject(s, a.Object)
			}
		}
	}
	return nil
}

func addObject(s *vllm.Snapshot, obj action.Object) {
	switch o := obj.(type) {
	case *appsv1.Deployment:
		s.Deployment = o
		o.Status.AvailableReplicas = *o.Spec.Replicas
	case *corev1.Service:
		s.Route.Service = o
	case *gatewayv1.HTTPRoute:
		s.Route.HTTPRoute = o
	case *unstructured.Unstructured:
		s.ServiceMonitor = o
	}
}
