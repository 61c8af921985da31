package preview

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/webhooks/validating"
)

var (
	claimTemplateKind = schema.GroupKind{Group: resourcev1.GroupName, Kind: "ResourceClaimTemplate"}
	claimKind         = schema.GroupKind{Group: resourcev1.GroupName, Kind: "ResourceClaim"}
	computeDomainKind = schema.GroupKind{Group: "resource.nvidia.com", Kind: "ComputeDomain"}
)

// immutableSpec replaces the API server's message, which prints the whole spec and does not suggest a fix.
const immutableSpec = "spec: field is immutable; give the changed object a new name, and use that name in the model's resourceClaims"

// inputClaims are the accepted DRA objects of the input. They are applied together with the models, so the plan assumes that they exist.
type inputClaims struct {
	templates []resourcev1.ResourceClaimTemplate
	claims    []resourcev1.ResourceClaim
	// specs has the spec of each object that the input spells out, which excludes the templates of ComputeDomains.
	specs map[claimKey]*resourcev1.ResourceClaimSpec
}

type claimKey struct{ kind, namespace, name string }

func isClaim(obj *unstructured.Unstructured) bool {
	kind := obj.GroupVersionKind().GroupKind()
	return kind == claimTemplateKind || kind == claimKind
}

// planClaims collects the DRA objects in the input, and returns those that kubectl apply would fail on.
func (p *planner) planClaims(ctx context.Context) (rejected []Object, _ error) {
	p.claims.specs = map[claimKey]*resourcev1.ResourceClaimSpec{}
	for _, obj := range p.applier.input {
		obj = obj.DeepCopy()
		obj.SetNamespace(cmp.Or(obj.GetNamespace(), p.namespace))
		if obj.GroupVersionKind().GroupKind() == computeDomainKind {
			// NVIDIA's controller creates this template, which requests no GPUs.
			name, _, _ := unstructured.NestedString(obj.Object, "spec", "channel", "resourceClaimTemplate", "name")
			p.claims.templates = append(p.claims.templates, resourcev1.ResourceClaimTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: obj.GetNamespace(), Name: name}})
		}
		if !isClaim(obj) {
			continue
		}
		errs, err := p.applier.checkClaim(ctx, obj)
		if err != nil {
			return nil, err
		}
		if len(errs) > 0 {
			rejected = append(rejected, describeApplied(obj, applied{errors: errs}))
		} else {
			p.claims.add(obj)
		}
	}
	return rejected, nil
}

func (c *inputClaims) add(obj *unstructured.Unstructured) {
	spec, _ := decodeClaim(obj) // The object was accepted, so any unknown fields belong to a newer Kubernetes release.
	c.specs[claimKey{obj.GetKind(), obj.GetNamespace(), obj.GetName()}] = spec
	name := metav1.ObjectMeta{Namespace: obj.GetNamespace(), Name: obj.GetName()}
	if obj.GetKind() == claimKind.Kind {
		c.claims = append(c.claims, resourcev1.ResourceClaim{ObjectMeta: name, Spec: *spec})
	} else {
		c.templates = append(c.templates, resourcev1.ResourceClaimTemplate{ObjectMeta: name, Spec: resourcev1.ResourceClaimTemplateSpec{Spec: *spec}})
	}
}

// checkClaim returns why a ResourceClaimTemplate or a ResourceClaim would be rejected. If the API server cannot be asked, only
// malformed fields and a changed spec are detected.
func (a *applier) checkClaim(ctx context.Context, local *unstructured.Unstructured) (errs []string, _ error) {
	if local.GetName() == "" {
		return []string{"metadata.name: Required value"}, nil
	}
	stored := &unstructured.Unstructured{}
	stored.SetGroupVersionKind(local.GroupVersionKind())
	readErr := a.reader.Get(ctx, client.ObjectKeyFromObject(local), stored)
	switch {
	case meta.IsNoMatchError(readErr):
		return []string{"apiVersion: the cluster does not serve " + local.GetAPIVersion()}, nil
	case apierrors.IsNotFound(readErr), apierrors.IsForbidden(readErr):
		stored = nil
	case readErr != nil:
		return nil, fmt.Errorf("get %s %q: %w", local.GetKind(), local.GetName(), readErr)
	}
	spec, errs := decodeClaim(local)
	if stored != nil && len(errs) == 0 {
		if before, invalid := decodeClaim(stored); len(invalid) == 0 && !equality.Semantic.DeepEqual(before, spec) {
			errs = []string{immutableSpec}
		}
	}
	if a.cluster == nil || apierrors.IsForbidden(readErr) {
		return errs, nil
	}
	_, err := a.dryRun(ctx, local, stored)
	var status apierrors.APIStatus
	switch {
	case err == nil:
		return nil, nil
	case len(errs) > 0, apierrors.IsForbidden(err), apierrors.IsNotFound(err):
		// The user may not apply the object, or its namespace does not exist yet. The plan of the model reports both.
		return errs, nil
	case !errors.As(err, &status) || status.Status().Code >= 500 || apierrors.IsUnauthorized(err):
		return nil, fmt.Errorf("apply %s %q in a dry run: %w", local.GetKind(), local.GetName(), err)
	}
	return reasons(status.Status()), nil
}

// decodeClaim returns the requests of a ResourceClaimTemplate or a ResourceClaim as the API server would store them in version v1.
// It also returns an error for each field that it cannot read.
func decodeClaim(obj *unstructured.Unstructured) (spec *resourcev1.ResourceClaimSpec, errs []string) {
	template, claim := &resourcev1.ResourceClaimTemplate{}, &resourcev1.ResourceClaim{}
	var into any = template
	spec, path := &template.Spec.Spec, []string{"spec", "spec"}
	if obj.GetKind() == claimKind.Kind {
		into, spec, path = claim, &claim.Spec, path[1:]
	}
	obj = obj.DeepCopy()
	if obj.GroupVersionKind().Version == "v1beta1" {
		requests, _, _ := unstructured.NestedFieldNoCopy(obj.Object, append(path, "devices", "requests")...)
		nestExactRequests(requests)
	}
	// Unlike the converter for unstructured objects, the JSON decoder names the field whose value has the wrong type.
	data, err := obj.MarshalJSON()
	if err == nil {
		err = json.Unmarshal(data, into)
	}
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(obj.Object, into, true)
	}
	if wrong, isWrongType := errors.AsType[*json.UnmarshalTypeError](err); isWrongType {
		errs = []string{fmt.Sprintf("%s: must be of type %s, not %s", wrong.Field, wrong.Type.Kind(), wrong.Value)}
	} else if err != nil {
		errs = reasons(metav1.Status{Message: err.Error()})
	}
	setClaimDefaults(spec)
	return spec, errs
}

// nestExactRequests converts the requests of v1beta1, which does not have the field "exactly" yet.
func nestExactRequests(requests any) {
	list, _ := requests.([]any)
	for i := range list {
		if request, isObject := list[i].(map[string]any); isObject && request["firstAvailable"] == nil {
			list[i] = map[string]any{"name": request["name"], "exactly": request}
			delete(request, "name")
		}
	}
}

func setClaimDefaults(spec *resourcev1.ResourceClaimSpec) {
	set := func(mode *resourcev1.DeviceAllocationMode, count *int64, tolerations []resourcev1.DeviceToleration) {
		*mode = cmp.Or(*mode, resourcev1.DeviceAllocationModeExactCount)
		if *mode == resourcev1.DeviceAllocationModeExactCount {
			*count = cmp.Or(*count, 1)
		}
		for i := range tolerations {
			tolerations[i].Operator = cmp.Or(tolerations[i].Operator, resourcev1.DeviceTolerationOpEqual)
		}
	}
	for _, request := range spec.Devices.Requests {
		if r := request.Exactly; r != nil {
			set(&r.AllocationMode, &r.Count, r.Tolerations)
		}
		for i := range request.FirstAvailable {
			r := &request.FirstAvailable[i]
			set(&r.AllocationMode, &r.Count, r.Tolerations)
		}
	}
}

// checkWithClaims adds what the webhook will report once the DRA objects of the input exist, and reports whether that includes
// errors. A dry run cannot show this, because it does not store these objects.
func (p *planner) checkWithClaims(ctx context.Context, o *Object, validate validator) bool {
	if len(p.claims.specs) == 0 {
		return false
	}
	state := validating.ClusterState{GatewayAPI: validating.Present, GatewayHidden: true}
	otherErrs, otherWarnings := validate(state)
	state.ResourceClaimTemplates, state.ResourceClaims = p.claimSpecs(ctx, claimTemplateKind, o.Namespace), p.claimSpecs(ctx, claimKind, o.Namespace)
	errs, warnings := validate(state)
	errs = slices.DeleteFunc(errs, func(err *field.Error) bool {
		return slices.ContainsFunc(otherErrs, func(other *field.Error) bool { return other.Error() == err.Error() })
	})
	warnings = slices.DeleteFunc(warnings, func(w validating.Warning) bool {
		isSame := func(other validating.Warning) bool { return other.String() == w.String() }
		return slices.ContainsFunc(otherWarnings, isSame) || slices.Contains(o.Warnings, w.String())
	})
	return o.check(errs, warnings)
}

// claimSpecs returns the specs of one kind by name, as they are after the input is applied. The stored ones show whether a model
// already had too few GPUs before the change.
func (p *planner) claimSpecs(ctx context.Context, kind schema.GroupKind, namespace string) map[string]*resourcev1.ResourceClaimSpec {
	specs := map[string]*resourcev1.ResourceClaimSpec{}
	stored := &unstructured.UnstructuredList{}
	stored.SetGroupVersionKind(resourcev1.SchemeGroupVersion.WithKind(kind.Kind + "List"))
	_ = p.applier.reader.List(ctx, stored, client.InNamespace(namespace)) // Like the webhook, the plan skips what it cannot read.
	for i := range stored.Items {
		specs[stored.Items[i].GetName()], _ = decodeClaim(&stored.Items[i])
	}
	for key, spec := range p.claims.specs {
		if key.kind == kind.Kind && key.namespace == namespace {
			specs[key.name] = spec
		}
	}
	return specs
}

// validator runs the webhook's rules for one change of a model.
type validator func(validating.ClusterState) (field.ErrorList, []validating.Warning)

// validatorOf picks the rules for a new model or, if old is not nil, for an update.
func validatorOf[T any](
	model, old *T,
	create func(*T, validating.ClusterState) (field.ErrorList, []validating.Warning),
	update func(_, _ *T, _ validating.ClusterState) (field.ErrorList, []validating.Warning),
) validator {
	return func(state validating.ClusterState) (field.ErrorList, []validating.Warning) {
		if old == nil {
			return create(model, state)
		}
		return update(model, old, state)
	}
}
