package compatibility

// oasdiff asks only whether a request is still accepted, and knows nothing of Kubernetes. To it, another default is mere
// information. This file compares what the API server makes of a request that it accepts.

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// promises lists what commands, scripts and autoscalers depend on outside the schema. A later version may add to it.
func (d definition) promises() []string {
	names := d.Spec.Names
	all := []string{
		"the singular " + cmp.Or(names.Singular, strings.ToLower(names.Kind)),
		"the list kind " + cmp.Or(names.ListKind, names.Kind+"List"),
	}
	for _, name := range names.ShortNames {
		all = append(all, "the short name "+name)
	}
	for _, category := range names.Categories {
		all = append(all, "the category "+category)
	}
	for _, v := range d.Spec.Versions {
		if v.Served {
			all = append(all, v.promises()...)
		}
	}
	return all
}

func (v version) promises() (all []string) {
	add := func(format string, args ...any) { all = append(all, fmt.Sprintf(format, args...)+" in "+v.Name) }
	scale := v.Subresources["scale"]
	for _, name := range slices.Sorted(maps.Keys(scale)) {
		add("the %s %s", name, scale[name])
	}
	// With that subresource, the API server drops the status from a write of the object.
	if _, ok := v.Subresources["status"]; !ok {
		add("a status that is written with the object")
	}
	for _, c := range v.Columns {
		add("the column %s with the %s %s", c.Name, c.Type, c.JSONPath)
		if c.Priority == 0 {
			add("the column %s without -o wide", c.Name)
		}
	}
	for _, field := range v.SelectableFields {
		add("the selectable field %s", field.JSONPath)
	}
	return all
}

func without(all, others []string) []string {
	return slices.DeleteFunc(all, func(s string) bool { return slices.Contains(others, s) })
}

// fixedKeywords decide what is stored for an object and how server-side apply merges it, or add rules that oasdiff
// overlooks. Each has the value that its absence stands for.
var fixedKeywords = map[string]any{
	"allOf":                          nil,
	"anyOf":                          nil,
	"oneOf":                          nil,
	"not":                            nil,
	"default":                        nil,
	"nullable":                       false,
	"x-kubernetes-embedded-resource": false,
	"x-kubernetes-list-map-keys":     nil,
	"x-kubernetes-list-type":         "atomic",
	"x-kubernetes-map-type":          "granular",
}

// wideningKeywords let a field take more values. It may gain them, but not lose them.
var wideningKeywords = []string{anyValue, "x-kubernetes-int-or-string", "additionalProperties"}

// changedKeywords returns the changes of these keywords in a schema and in all fields that it had before.
func changedKeywords(at string, before, after any) (lines []string) {
	old, existed := before.(map[string]any)
	current, exists := after.(map[string]any)
	if !existed || !exists {
		return nil
	}
	for keyword, absent := range fixedKeywords {
		if was, is := valueOf(old, keyword, absent), valueOf(current, keyword, absent); was != is {
			lines = append(lines, fmt.Sprintf("%s: changed %s from %s to %s", at, keyword, was, is))
		}
	}
	for _, keyword := range wideningKeywords {
		if valueOf(old, keyword, false) != "false" && valueOf(current, keyword, false) == "false" {
			lines = append(lines, fmt.Sprintf("%s: removed %s", at, keyword))
		}
	}
	fieldsBefore, _ := old["properties"].(map[string]any)
	fieldsAfter, _ := current["properties"].(map[string]any)
	for name, field := range fieldsBefore {
		lines = append(lines, changedKeywords(at+"."+name, field, fieldsAfter[name])...)
	}
	for _, elements := range []string{"items", "additionalProperties"} {
		lines = append(lines, changedKeywords(at+"[]", old[elements], current[elements])...)
	}
	slices.Sort(lines)
	return lines
}

// valueOf returns a keyword as JSON, in which the number 1 differs from the text "1".
func valueOf(schema map[string]any, keyword string, absent any) string {
	value, ok := schema[keyword]
	if !ok {
		value = absent
	}
	if value == nil {
		return "none"
	}
	text, _ := json.Marshal(value) // It was read from JSON.
	return string(text)
}
