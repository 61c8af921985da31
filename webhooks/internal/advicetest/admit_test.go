package advicetest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/vllm"
	"github.com/gangway-serving/gangway/webhooks/internal/authwarnings"
	"github.com/gangway-serving/gangway/webhooks/internal/fallbacklookup"
	"github.com/gangway-serving/gangway/webhooks/internal/firstpod"
	"github.com/gangway-serving/gangway/webhooks/mutating"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// complaint is an error or a warning.
type complaint struct {
	rule, message string
	isError       bool
}

func (c complaint) String() string { return "[" + c.rule + "] " + c.message }

type complaints []complaint

func (all *complaints) add(errs field.ErrorList, warnings []validating.Warning) {
	for _, err := range errs {
		*all = append(*all, complaint{err.Origin, err.Error(), true})
	}
	for _, w := range warnings {
		*all = append(*all, complaint{w.Rule, w.String(), false})
	}
}

// messageOf returns all that a rule says, or "".
func (all complaints) messageOf(rule string) (message string) {
	for _, c := range all {
		if c.rule == rule {
			message += c.message + "\n"
		}
	}
	return message
}

// admit applies the model, the policy and the Pod of a user, and gives the rules what the webhooks would read for them.
func (w *world) admit() (all complaints) {
	var old client.Object
	if w.running != nil {
		old = w.running.deploy("model").model
	}
	switch model := w.object("model").(type) {
	case *workloadv1alpha1.ModelServing:
		was, isUpdate := old.(*workloadv1alpha1.ModelServing)
		switch {
		case w.settings().Scales:
			all.add(validating.Scale(was, *model.Spec.Replicas), nil)
		case isUpdate:
			model.Status = was.Status
			all.add(validating.ModelServingUpdate(model, was, w.clusterState(model)))
		default:
			all.add(validating.ModelServing(model, w.clusterState(model)))
		}
		all.add(validating.Memory(model, was, w.settings().ManagerMiB<<20), nil)
		if pod := get[*corev1.Pod](w, "member"); pod != nil && mutating.IsMember(pod) {
			if _, err := mutating.ForPod(pod, model); err != nil {
				all.add(field.ErrorList{err}, nil)
			}
		}
	case *aiinfrav1alpha1.VLLMService:
		if was, isUpdate := old.(*aiinfrav1alpha1.VLLMService); isUpdate {
			model.Status = was.Status
			all.add(validating.VLLMServiceUpdate(model, was, w.clusterState(model)))
		} else {
			all.add(validating.VLLMService(model, w.clusterState(model)))
		}
	}
	if r := get[*gatewayv1.HTTPRoute](w, "route"); r != nil {
		all.add(nil, authwarnings.CORSWarnings(r))
		all = slices.DeleteFunc(all, func(c complaint) bool {
			return fallbacklookup.IsUnknownFallback(validating.Warning{Rule: c.rule}) && fallbacklookup.HasFallback(r, w.routeInput(w.object("model")))
		})
	}
	if policy := w.object("policy"); policy != nil {
		all.add(nil, validating.Policy(policy, w.policyState(policy)))
	}
	if policy := get[*gangwayv1alpha1.TokenPolicy](w, "policy"); policy != nil {
		all.add(nil, w.surroundings(policy).Warnings())
	}
	all.add(nil, w.aliasWarnings())
	for _, applied := range w.guardedObjects() {
		all.add(nil, authwarnings.Warnings(applied, w.guardsState()))
	}
	return all
}

func presence(isMissing bool) validating.Presence {
	if isMissing {
		return validating.Absent
	}
	return validating.Present
}

func (w *world) clusterState(model client.Object) validating.ClusterState {
	settings, in := w.settings(), w.routeInput(model)
	s := validating.ClusterState{
		Volcano: presence(settings.NoVolcano), GatewayAPI: presence(settings.NoGatewayAPI), RequireGateway: settings.RequireGateway,
		Gateway: in.Gateway, ControllerName: in.ControllerName, Claims: in.Claims,
		ResourceClaimTemplates: map[string]*resourcev1.ResourceClaimSpec{},
	}
	for name, gpus := range claimTemplates {
		s.ResourceClaimTemplates[name] = new(nvidia.ClaimSpec(dra.ClassGPU, int64(gpus)))
	}
	if name, hasWeights := w.value("spec.weights.claimName").(string); hasWeights {
		s.WeightsClaim = validating.WeightsClaim(model, name, w.claim(name), "")
	}
	ms, isModelServing := model.(*workloadv1alpha1.ModelServing)
	switch v, _ := model.(*aiinfrav1alpha1.VLLMService); {
	case settings.NoVolcano:
	case isModelServing && ms.Spec.SchedulerName == names.SchedulerVolcano:
		scheduler := w.volcano(ms.Annotations)
		s.QueueRefusal, s.SchedulerIgnores = scheduler.Refusal(), scheduler.Ignored(ms)
	case !isModelServing && v.Spec.SchedulerName == names.SchedulerVolcano:
		scheduler := w.volcano(v.Spec.PodAnnotations)
		s.QueueRefusal, s.SchedulerIgnores = scheduler.Refusal(), scheduler.IgnoredInPod(&vllm.Deployment(v).Spec.Template.Spec)
	}
	if settings.DryRuns {
		s.PodTemplates = []validating.PodTemplateResult{w.podTemplateResult(ms)}
	}
	w.addKueue(&s, model)
	return s
}

// podTemplateResult asks the API server about the entry template of the first role.
func (w *world) podTemplateResult(ms *workloadv1alpha1.ModelServing) validating.PodTemplateResult {
	name, spec := metav1.ObjectMeta{Namespace: namespace, Name: "dry-run"}, ms.Spec.Template.Roles[0].EntryTemplate.Spec
	if ms.Spec.Weights != nil {
		spec = firstpod.OfRole(ms, &ms.Spec.Template.Roles[0], 0).Spec
	}
	pod := w.dryRun(&corev1.Pod{ObjectMeta: name, Spec: spec})
	result := validating.PodTemplateResult{Paths: []string{"spec.template.roles[0].entryTemplate"}, Warnings: pod.warnings}
	template := w.dryRun(&corev1.PodTemplate{ObjectMeta: name, Template: corev1.PodTemplateSpec{Spec: spec}})
	switch invalid, isInvalid := errors.AsType[*apierrors.StatusError](template.err); {
	case isInvalid:
		result.Causes = invalid.Status().Details.Causes
	case pod.err != nil:
		result.Rejection = pod.err.Error()
	default:
		result.Dropped = w.lostFields("spec", spec, pod.stored.(*corev1.Pod).Spec)
	}
	return result
}

// routeInput returns a model's gatewayRef with what it refers to, and with the claim of the other model.
func (w *world) routeInput(model client.Object) route.Input {
	in, _ := route.For(model)
	in.Installed = !w.settings().NoGatewayAPI
	if in.Ref == nil {
		return in
	}
	if g := get[*gatewayv1.Gateway](w, "gateway"); g != nil && g.Name == in.Ref.Name && g.Namespace == in.Ref.Namespace {
		in.Gateway, in.ControllerName = g, get[*gatewayv1.GatewayClass](w, "class").Spec.ControllerName
	}
	for _, key := range []string{"model", "other"} {
		rival, exists := route.For(w.object(key))
		isRival := exists && rival.Owner.UID != in.Owner.UID && rival.Ref != nil && rival.Ref.SectionName == in.Ref.SectionName
		if isRival && hostpattern.Overlap(rival.Ref.Host, in.Ref.Host) {
			in.Claims = append(in.Claims, rival.Claim())
		}
	}
	return in
}

// claim returns nil if there is none of this name.
func (w *world) claim(name string) *corev1.PersistentVolumeClaim {
	if claim := get[*corev1.PersistentVolumeClaim](w, "claim"); claim != nil && claim.Name == name {
		return claim
	}
	return nil
}

// volcano returns the scheduler as it is observed for a model with some annotations.
func (w *world) volcano(annotations map[string]string) *volcano.Scheduler {
	settings := w.settings()
	if settings.NoVolcano {
		return &volcano.Scheduler{}
	}
	read := func(_ context.Context, key types.NamespacedName, into gang.Object) error {
		if configMap, isConfig := into.(*corev1.ConfigMap); isConfig {
			configMap.Data = map[string]string{volcano.ConfigKey: fmt.Sprintf("{actions: %q, tiers: [{plugins: [{name: %s}]}]}", settings.VolcanoActions,
				strings.Replace(strings.Join(settings.VolcanoPlugins, "}, {name: "), "gang", "gang, enablePreemptable: false", 1))}
			return nil
		}
		if queue := get[*volcano.QueueObject](w, "queue"); queue.Name == key.Name {
			*into.(*volcano.QueueObject) = *queue
			return nil
		}
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	support := volcano.Support{PodGroups: true, SubGroups: true}
	scheduler, err := volcano.Observe(w.t.Context(), read, support, annotations)
	if err != nil {
		w.t.Fatal(err)
	}
	return scheduler
}

func (w *world) policyState(policy client.Object) validating.PolicyState {
	s, refs := validating.PolicyState{Targets: map[int]validating.PolicyTarget{}}, policies.TargetsOf(policy)
	if a, isAutoscaler := policy.(*gangwayv1alpha1.ModelAutoscaler); isAutoscaler {
		refs = []policies.Target{{Kind: a.Spec.ScaleTargetRef.Kind, Name: a.Spec.ScaleTargetRef.Name}}
		all, err := modelautoscalers.Read(w.t.Context(), apiServer.Client, namespace, w.autoscalers()...)
		if err == nil {
			s.Rival, err = all.Competitor(w.t.Context(), apiServer.Client, a)
		}
		if err != nil {
			w.t.Fatal(err)
		}
	} else if other := w.object("otherPolicy"); other != nil {
		s.Others = []metav1.Object{other}
	}
	for i, ref := range refs {
		s.Targets[i] = validating.PolicyTarget{}
		for _, key := range []string{"model", "other", "gateway"} {
			target := w.object(key)
			if target == nil || target.GetName() != ref.Name {
				continue
			}
			switch kind := target.GetObjectKind().GroupVersionKind().Kind; {
			case key == "gateway" && ref.Kind == kind:
				s.Targets[i] = validating.PolicyTarget{Object: target}
			case key != "gateway" && slices.Contains([]string{kind, "HTTPRoute", "Service"}, ref.Kind):
				s.Targets[i] = validating.PolicyTarget{Object: target, Model: target}
			}
		}
	}
	return s
}

func (w *world) autoscalers() (all []gangwayv1alpha1.ModelAutoscaler) {
	for _, key := range []string{"policy", "otherPolicy"} {
		if a := get[*gangwayv1alpha1.ModelAutoscaler](w, key); a != nil {
			all = append(all, *a)
		}
	}
	return all
}
