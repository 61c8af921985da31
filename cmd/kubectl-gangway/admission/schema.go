// Package admission does without a cluster what the API server does with a ModelServing or VLLMService before it stores
// it: it removes unknown fields, adds defaults, and checks the schema and the CEL rules of the CRD. It uses the code of
// the API server.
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

// Schemas are the schemas of Gangway's kinds.
type Schemas map[schema.GroupVersionKind]*kindSchema

type kindSchema struct {
	structural *structuralschema.Structural
	validator  schemavalidation.SchemaValidator
	rules      *cel.Validator
}

// NewSchemas returns the schemas of Gangway's CRDs.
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

// Default removes unknown fields from an object, adds the defaults, and returns the paths of the unknown fields. It does
// not change objects of other kinds.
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

// Validate checks a new object or, if old is not nil, an update.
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
		// Errors in parts that the update does not change are accepted.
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

// blocksRules reports whether the API server skips the CEL rules after an error, because they rely on the object's shape and size.
func blocksRules(err *field.Error) bool {
	return slices.Contains([]field.ErrorType{
		field.ErrorTypeNotSupported, field.ErrorTypeRequired, field.ErrorTypeTooLong, field.ErrorTypeTooMany, field.ErrorTypeTypeInvalid,
	}, err.Type)
}
