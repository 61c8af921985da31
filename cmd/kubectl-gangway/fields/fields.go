// Package fields compares API objects field by field, so that commands can show users exactly what has changed.
package fields

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

// Change is a field that differs between two versions of an object.
type Change struct {
	// Field is the path of the field. List items are indexed by their name, as in spec.template.roles[decode].replicas.
	Field string `json:"field"`
	// From and To are the old and new values. A value is nil if the field is not set in that version.
	From any `json:"from"`
	To   any `json:"to"`
}

// Compare returns the differences between two JSON values, each at the deepest field that it can identify. path is the
// path of the two values, and prefixes each Change.Field.
func Compare(path string, from, to any) []Change {
	if Equal(from, to) {
		return nil
	}
	a, b := children(from), children(to)
	if a == nil || b == nil {
		return []Change{{path, from, to}}
	}
	keys := maps.Clone(a)
	maps.Copy(keys, b)
	var all []Change
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		all = append(all, Compare(path+key, a[key], b[key])...)
	}
	if len(all) == 0 { // Only the order of a list differs.
		return []Change{{path, from, to}}
	}
	return all
}

// Equal reports whether two values have the same JSON encoding.
func Equal(a, b any) bool {
	x, errX := json.Marshal(a)
	y, errY := json.Marshal(b)
	return errX == nil && errY == nil && bytes.Equal(x, y)
}

// children returns the fields of a JSON object, or the items of a list, keyed by their path segment, such as .spec or
// [decode]. It returns nil for other values, and for lists whose items do not have unique names.
func children(value any) map[string]any {
	all := map[string]any{}
	switch v := value.(type) {
	case map[string]any:
		for key, child := range v {
			if isIdentifier(key) {
				all["."+key] = child
			} else {
				all["["+key+"]"] = child
			}
		}
	case []any:
		for _, item := range v {
			fields, ok := item.(map[string]any)
			if !ok || fields["name"] == nil {
				return nil
			}
			key := fmt.Sprintf("[%v]", fields["name"])
			if _, exists := all[key]; exists {
				return nil // Names can repeat, for example if a volume is mounted several times.
			}
			all[key] = item
		}
	default:
		return nil
	}
	return all
}

func isIdentifier(key string) bool {
	return !slices.ContainsFunc([]rune(key), func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9')
	})
}
