// Package admission reproduces, without a cluster, what the API server does to a ModelServing or VLLMService before
// storing it: it removes unknown fields, applies defaults, and checks the CRD's schema and CEL rules. It uses the API
// server's own code for these steps, and can also run the checks of Gangway's validating webhook.
package admission

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/model"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	schemavalidation "k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	metavalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"k8s.io/apiserver/pkg/cel/common"

	"github.com/gangway-serving/gangway/config"
)

// Schemas holds the CRD schema of each Gangway kind, prepared for defaulting and validation.
type Schemas map[schema.GroupVersionKind]*kindSchema

type kindSchema struct {
	structural *structuralschema.Structural
	validator  schemavalidation.SchemaValidator
	rules      *cel.Validator
}

// NewSchemas builds the schemas from the Gangway CRDs that are embedded in this program.
func NewSchemas() (Schemas, error) {
	crds, err := config.CRDs()
	if err != nil {
		return nil, err
	}
	all := Schemas{}
	for _, crd := range crds {
		for i := range crd.Spec.Versions {
			v := &crd.Spec.Versions[i]
			s, err := newKindSchema(v.Schema.OpenAPIV3Schema)
			if err != nil {
				return nil, fmt.Errorf("read the schema of the CRD %s: %w", crd.Name, err)
			}
			all[schema.GroupVersionKind{Group: crd.Spec.Group, Version: v.Name, Kind: crd.Spec.Names.Kind}] = s
		}
	}
	return all, nil
}

func newKindSchema(v1 *apiextensionsv1.JSONSchemaProps) (*kindSchema, error) {
	props := &apiextensions.JSONSchemaProps{}
	if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(v1, props, nil); err != nil {
		return nil, err
	}
	structural, err := structuralschema.NewStructural(props)
	if err != nil {
		return nil, err
	}
	if err := defaulting.PruneDefaults(structural); err != nil {
		return nil, err
	}
	validator, _, err := schemavalidation.NewSchemaValidator(props)
	if err != nil {
		return nil, err
	}
	return &kindSchema{structural, validator, cel.NewValidator(structural, true, celconfig.PerCallLimit)}, nil
}

// Default removes unknown fields from obj, applies the schema's defaults, and returns the paths of the removed fields.
// It does not change an object whose kind has no schema in s.
func (s Schemas) Default(obj *unstructured.Unstructured) (unknown []string, err error) {
	k := s[obj.GroupVersionKind()]
	if k == nil {
		return nil, nil
	}
	metadata, found, unknown, err := objectmeta.GetObjectMetaWithOptions(obj.Object, objectmeta.ObjectMetaOptions{ReturnUnknownFieldPaths: true})
	if err != nil {
		return nil, err
	}
	unknown = append(unknown, pruning.PruneWithOptions(obj.Object, k.structural, true, structuralschema.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})...)
	if found {
		if err := objectmeta.SetObjectMeta(obj.Object, metadata); err != nil {
			return nil, err
		}
	}
	defaulting.PruneNonNullableNullsWithoutDefaults(obj.Object, k.structural)
	defaulting.Default(obj.Object, k.structural)
	return unknown, nil
}

// Validate checks obj against the schema and the CEL rules of its CRD, as a new object or, if old is not nil, as an
// update.
func (s Schemas) Validate(ctx context.Context, obj, old *unstructured.Unstructured) field.ErrorList {
	k := s[obj.GroupVersionKind()]
	if k == nil {
		return nil
	}
	errs := metavalidation.ValidateObjectMetaAccessor(obj, true, metavalidation.NameIsDNSSubdomain, field.NewPath("metadata"))
	var oldContent any
	var options []cel.Option
	if old == nil {
		errs = append(errs, schemavalidation.ValidateCustomResource(nil, obj.Object, k.validator)...)
		errs = append(errs, listtype.ValidateListSetsAndMaps(nil, k.structural, obj.Object)...)
	} else {
		// Errors in fields that the update does not change are tolerated (validation ratcheting).
		unchanged := common.NewCorrelatedObject(obj.Object, old.Object, &model.Structural{Structural: k.structural})
		oldContent, options = old.Object, append(options, cel.WithRatcheting(unchanged))
		errs = append(errs, schemavalidation.ValidateCustomResourceUpdate(nil, obj.Object, old.Object, k.validator, schemavalidation.WithRatcheting(unchanged))...)
		if len(listtype.ValidateListSetsAndMaps(nil, k.structural, old.Object)) == 0 {
			errs = append(errs, listtype.ValidateListSetsAndMaps(nil, k.structural, obj.Object)...)
		}
	}
	if k.rules == nil || slices.ContainsFunc(errs, blocksRules) {
		return errs
	}
	broken, _ := k.rules.Validate(ctx, nil, k.structural, obj.Object, oldContent, celconfig.RuntimeCELCostBudget, options...)
	return append(errs, broken...)
}

// blocksRules reports whether err makes the API server skip the CEL rules, which rely on the object having a valid
// shape and size.
func blocksRules(err *field.Error) bool {
	return slices.Contains([]field.ErrorType{
		field.ErrorTypeNotSupported, field.ErrorTypeRequired, field.ErrorTypeTooLong, field.ErrorTypeTooMany, field.ErrorTypeTypeInvalid,
	}, err.Type)
}
