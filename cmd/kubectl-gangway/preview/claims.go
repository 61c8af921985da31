package preview

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

var (
	claimTemplateKind = schema.GroupKind{Group: resourcev1.GroupName, Kind: "ResourceClaimTemplate"}
	claimKind         = schema.GroupKind{Group: resourcev1.GroupName, Kind: "ResourceClaim"}
	computeDomainKind = schema.GroupKind{Group: "resource.nvidia.com", Kind: "ComputeDomain"}
)

// immutableSpec is the error for a changed ResourceClaim or ResourceClaimTemplate. It replaces the API server's
// message, which prints the whole spec and does not suggest a fix.
const immutableSpec = "spec: field is immutable; give the changed object a new name, and use that name in the model's resourceClaims"

// inputClaims holds the accepted ResourceClaimTemplates and ResourceClaims in the input. They are applied together with
// the models, so the plan assumes that they exist.
type inputClaims struct {
	templates []resourcev1.ResourceClaimTemplate
	claims    []resourcev1.ResourceClaim
}

func isClaim(obj *unstructured.Unstructured) bool {
	kind := obj.GroupVersionKind().GroupKind()
	return kind == claimTemplateKind || kind == claimKind
}

// planClaims collects the DRA objects in the input, and returns those that kubectl apply would fail on.
func (p *planner) planClaims(ctx context.Context) (rejected []Object, _ error) {
	p.rejectedClaims = map[objectID]bool{}
	for _, obj := range p.applier.input {
		if obj.GroupVersionKind().GroupKind() == computeDomainKind {
			// NVIDIA's controller creates this template, which requests no GPUs.
			name, _, _ := unstructured.NestedString(obj.Object, "spec", "channel", "resourceClaimTemplate", "name")
			p.claims.templates = append(p.claims.templates, resourcev1.ResourceClaimTemplate{Namespace: obj.GetNamespace(), Name: name})
		}
		if !isClaim(obj) {
			continue
		}
		errs, err := p.applier.checkClaim(ctx, obj)
		if err != nil {
			return nil, err
		}
		if len(errs) > 0 {
			rejected = append(rejected, describeApplied(applied{local: obj, errors: errs}))
			p.rejectedClaims[idOf(obj)] = true
		} else {
			p.claims.add(obj)
		}
	}
	return rejected, nil
}

func (c *inputClaims) add(obj *unstructured.Unstructured) {
	spec, _ := decodeClaim(obj) // The object was accepted, so any unknown fields belong to a newer Kubernetes release.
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
	stored, readErr := a.stored(ctx, local)
	switch {
	case meta.IsNoMatchError(readErr):
		return []string{"apiVersion: the cluster does not serve " + local.GetAPIVersion()}, nil
	case readErr != nil && !apierrors.IsForbidden(readErr):
		return nil, readErr
	}
	_, errs = decodeClaim(local)
	if len(errs) == 0 && changesSpec(stored, local) {
		errs = []string{immutableSpec}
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
		// The user may lack permission to apply the object, or its namespace may not exist yet. The model's plan
		// reports both cases.
		return errs, nil
	case !errors.As(err, &status) || status.Status().Code >= 500 || apierrors.IsUnauthorized(err):
		return nil, fmt.Errorf("apply %s %q in a dry run: %w", local.GetKind(), local.GetName(), err)
	}
	return reasons(status.Status()), nil
}

// changesSpec reports whether a manifest changes the spec of a stored object, which can be nil. A template's spec includes the labels
// and annotations of its claims.
func changesSpec(stored, local *unstructured.Unstructured) bool {
	if stored == nil {
		return false
	}
	before, invalid := decodeClaim(stored)
	after, _ := decodeClaim(local)
	if len(invalid) == 0 && !equality.Semantic.DeepEqual(before, after) {
		return true
	}
	return slices.ContainsFunc([]string{"labels", "annotations"}, func(field string) bool {
		from, _, _ := unstructured.NestedStringMap(stored.Object, "spec", "metadata", field)
		to, _, _ := unstructured.NestedStringMap(local.Object, "spec", "metadata", field)
		return !maps.Equal(from, to)
	})
}

// decodeClaim returns the claim spec of a ResourceClaimTemplate or ResourceClaim as the API server would store it in
// version v1. It also returns error messages for fields that it cannot decode.
func decodeClaim(obj *unstructured.Unstructured) (spec *resourcev1.ResourceClaimSpec, errs []string) {
	template, claim := &resourcev1.ResourceClaimTemplate{}, &resourcev1.ResourceClaim{}
	var into any = template
	spec = &template.Spec.Spec
	if obj.GetKind() == claimKind.Kind {
		into, spec = claim, &claim.Spec
	}
	obj = obj.DeepCopy()
	convertClaim(obj)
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

// convertClaim converts a v1beta1 ResourceClaim or ResourceClaimTemplate to v1 in place, by nesting its requests under
// the field "exactly", which v1beta1 lacks.
func convertClaim(obj *unstructured.Unstructured) {
	if obj.GroupVersionKind().Version != "v1beta1" {
		return
	}
	obj.SetAPIVersion(resourcev1.SchemeGroupVersion.String())
	path := []string{"spec", "spec", "devices", "requests"}
	if obj.GetKind() == claimKind.Kind {
		path = path[1:]
	}
	requests, _, _ := unstructured.NestedFieldNoCopy(obj.Object, path...)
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
