// Package unknownfields handles the fields that an installed CRD has and a Go type lacks, because the two are from
// different versions of an API. Decoding an object into the Go type silently drops those fields.
package unknownfields

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	kjson "sigs.k8s.io/json"
)

// Field is a field that a CRD has and a Go type lacks.
type Field struct {
	// Path has no list indexes, as in spec.rules.sessionPersistence.idleTimeout.
	Path string
	// Default is the value that the API server sets if the user does not, or nil.
	Default any
}

// InCRD returns the fields of a CRD's served versions that a struct type lacks, sorted by path. It omits the fields
// below an unknown field.
func InCRD(crd *apiextensionsv1.CustomResourceDefinition, t reflect.Type) ([]Field, error) {
	byPath := map[string]Field{}
	for _, version := range crd.Spec.Versions {
		if !version.Served || version.Schema == nil || version.Schema.OpenAPIV3Schema == nil {
			continue
		}
		defaults := map[string]*apiextensionsv1.JSON{}
		document, err := json.Marshal(withAllFields(version.Schema.OpenAPIV3Schema, "", defaults))
		if err != nil {
			return nil, err
		}
		unknown, err := kjson.UnmarshalStrict(document, reflect.New(t).Interface(), kjson.DisallowUnknownFields)
		if err != nil {
			return nil, fmt.Errorf("version %s has a field of a different type: %w", version.Name, err)
		}
		for _, e := range unknown {
			f := Field{Path: strings.ReplaceAll(e.(kjson.FieldError).FieldPath(), "[0]", "")} //nolint:errorlint // Strict errors are not wrapped.
			if value := defaults[f.Path]; value != nil {
				if err := kjson.UnmarshalCaseSensitivePreserveInts(value.Raw, &f.Default); err != nil {
					return nil, err
				}
			}
			byPath[f.Path] = f
		}
	}
	return slices.SortedFunc(maps.Values(byPath), func(a, b Field) int { return strings.Compare(a.Path, b.Path) }), nil
}

// withAllFields returns a value that has every field of a schema, and records the fields' defaults by path. Lists have
// one item. Scalars are null, which decodes into any type.
func withAllFields(schema *apiextensionsv1.JSONSchemaProps, path string, defaults map[string]*apiextensionsv1.JSON) any {
	if schema.Items != nil && schema.Items.Schema != nil {
		return []any{withAllFields(schema.Items.Schema, path, defaults)}
	}
	if len(schema.Properties) == 0 {
		return nil
	}
	object := map[string]any{}
	for name, property := range schema.Properties {
		child := strings.TrimPrefix(path+"."+name, ".")
		object[name], defaults[child] = withAllFields(&property, child, defaults), property.Default
	}
	return object
}

// CanBeIn reports whether an object, which was converted from the Go type, has the parent of the field.
func (f Field) CanBeIn(object map[string]any) bool {
	parent, _, isNested := strings.CutLast(f.Path, ".")
	return !isNested || len(valuesAt(object, parent)) > 0
}

// IsSetIn reports whether an object, as the API server stores it, sets the field to a value other than its default.
func (f Field) IsSetIn(object map[string]any) bool {
	return slices.ContainsFunc(valuesAt(object, f.Path), func(value any) bool { return !reflect.DeepEqual(value, f.Default) })
}

// valuesAt returns the values at a path. It searches every item of any list along the path.
func valuesAt(value any, path string) (found []any) {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			found = append(found, valuesAt(item, path)...)
		}
	case map[string]any:
		name, rest, isNested := strings.Cut(path, ".")
		if isNested {
			return valuesAt(value[name], rest)
		}
		if value[name] != nil {
			return []any{value[name]}
		}
	}
	return found
}

// Keep returns next with the unknown fields of stored added, so that writing the result does not drop them. known is
// stored without its unknown fields. All three are unstructured values. A list item keeps its unknown fields only if it
// is unchanged, because nothing else identifies the item.
func Keep(stored, known, next any) any {
	switch next := next.(type) {
	case map[string]any:
		stored, _ := stored.(map[string]any)
		known, _ := known.(map[string]any)
		result := map[string]any{}
		for name, value := range stored {
			if _, isKnown := known[name]; !isKnown {
				result[name] = value
			}
		}
		for name, value := range next {
			result[name] = Keep(stored[name], known[name], value)
		}
		return result
	case []any:
		stored, _ := stored.([]any)
		known, _ := known.([]any)
		result := slices.Clone(next)
		for i, item := range next {
			if j := slices.IndexFunc(known, func(k any) bool { return reflect.DeepEqual(k, item) }); j >= 0 {
				result[i] = stored[j]
			}
		}
		return result
	default:
		return next
	}
}
