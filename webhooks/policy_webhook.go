package webhooks

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// +kubebuilder:rbac:groups=gangway.dev,resources=tokenpolicies;backendlbpolicies,verbs=list
// +kubebuilder:rbac:groups=gangway.dev,resources=rolescalingadapters,verbs=get
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=backendtlspolicies,verbs=list
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=grpcroutes;listenersets,verbs=get
// +kubebuilder:rbac:groups=autoscaling,resources=horizontalpodautoscalers,verbs=list

const pathPolicy = "/validate-policy"

// policyHandler is a webhook that warns about policies, AIServices and ModelAutoscalers, and allows every request. It
// exists because a CRD's validation rules can neither warn nor see other objects. Like the object's status, its
// warnings only reveal information from the object's own namespace.
type policyHandler struct {
	// live reads from the API server rather than a cache, because a single kubectl apply creates a target and its
	// policies within milliseconds.
	live client.Reader
}

// Handle implements admission.Handler. It skips objects that are being deleted.
func (h *policyHandler) Handle(ctx context.Context, req admission.Request) admission.Response {
	allowed := admission.Allowed("")
	policy := newPolicy(req.Kind.Kind)
	if err := json.Unmarshal(req.Object.Raw, policy); err != nil {
		return allowed.WithWarnings("the object was not checked: " + err.Error())
	}
	if policy.GetDeletionTimestamp() != nil {
		return allowed
	}
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	state, err := h.state(ctx, policy)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Targets and conflicts not checked")
	}
	warnings := validating.Policy(policy, state)
	if a, isAutoscaler := policy.(*gangwayv1alpha1.ModelAutoscaler); isAutoscaler && a.Spec.MaxReplicas > 1 {
		for _, w := range readWeightsClaim(ctx, h.live, state.Targets[0].Model, *a).warnings() {
			w.Field += " of the model"
			warnings = append(warnings, w)
		}
	}
	return allowed.WithWarnings(warningTexts(warnings)...)
}

// newPolicy returns an empty object of the given kind to decode a request into, or nil if the webhook does not handle
// that kind.
func newPolicy(kind string) client.Object {
	for _, k := range policies.Kinds {
		if k.Name == kind {
			return k.New()
		}
	}
	if kind == "ModelAutoscaler" {
		return &gangwayv1alpha1.ModelAutoscaler{}
	}
	return nil
}

// state reads a policy's targets and the objects that may conflict with the policy. If a lookup fails, it returns the
// partial state along with the error.
func (h *policyHandler) state(ctx context.Context, policy client.Object) (s validating.PolicyState, err error) {
	refs := policies.TargetsOf(policy)
	switch p := policy.(type) {
	case *gangwayv1alpha1.AIService, *gangwayv1alpha1.WasmPlugin: // These kinds are not subject to policy conflicts, so there are no other objects to read.
	case *gangwayv1alpha1.ModelAutoscaler:
		ref := p.Spec.ScaleTargetRef
		refs = []policies.Target{{Group: schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).Group, Kind: ref.Kind, Name: ref.Name}}
		s.Rival, s.Others, err = h.otherAutoscalers(ctx, p)
	default:
		s.Others, err = h.otherPolicies(ctx, policy)
	}
	targets, targetsErr := targetReader{h.live, policy.GetNamespace()}.readAll(ctx, refs)
	s.Targets = targets
	var balancingErr error
	if _, isAutoscaler := policy.(*gangwayv1alpha1.ModelAutoscaler); isAutoscaler && targets[0].Model != nil {
		s.Balancing, balancingErr = balancingOf(ctx, h.live, targets[0].Model)
	}
	return s, errors.Join(err, targetsErr, balancingErr)
}

func (h *policyHandler) otherPolicies(ctx context.Context, policy client.Object) ([]metav1.Object, error) {
	kind, _ := policies.Read(policy)
	list := kind.NewList()
	if err := h.live.List(ctx, list, client.InNamespace(policy.GetNamespace())); err != nil {
		return nil, fmt.Errorf("list %s: %w", kind.CRD, err)
	}
	return slices.DeleteFunc(policies.Items(list), func(o metav1.Object) bool { return o.GetName() == policy.GetName() }), nil
}

func (h *policyHandler) otherAutoscalers(ctx context.Context, a *gangwayv1alpha1.ModelAutoscaler) (competitor string, displaced []metav1.Object, _ error) {
	all, err := modelautoscalers.Read(ctx, h.live, a.Namespace, *a)
	if err != nil {
		return "", nil, err
	}
	competitor, err = all.Competitor(ctx, h.live, a)
	return competitor, all.DisplacedBy(a), err
}
