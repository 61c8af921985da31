// Package redact removes passwords, tokens and keys from objects and logs, so that a support bundle can be shared.
//
// It finds secrets in two ways. The first is by name: environment variables, arguments, headers, labels and annotations
// with names such as HF_TOKEN or --api-key. Values that are found by name are then removed wherever else they occur,
// for example in logs and in the templates of ControllerRevisions. The second is by format, which covers some kinds of
// tokens, private keys, and passwords in URLs.
//
// All objects must be passed to the Redactor before the first text is redacted. A secret that has neither a
// recognizable name nor a known format is not found, so users must review the result before they share it.
package redact

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Placeholder is the text that replaces a redacted secret.
const Placeholder = "REDACTED"

// minLength is the minimum length of a secret that is also removed wherever else it occurs. Shorter values, such as "1"
// or "true", occur in too many unrelated places.
const minLength = 6

// Redactor removes secrets from objects and text. It remembers the values that it finds by name, so that it can also
// remove them from everything that it processes later.
type Redactor struct {
	values   map[string]bool
	replacer *strings.Replacer
	removed  map[string]int
}

// New returns a Redactor that has not seen any secrets yet.
func New() *Redactor { return &Redactor{values: map[string]bool{}, removed: map[string]int{}} }

// Removed returns a sorted list that describes what was redacted, such as "the value of HF_TOKEN", with a count for
// each entry that was found more than once.
func (r *Redactor) Removed() []string {
	var out []string
	for _, what := range slices.Sorted(maps.Keys(r.removed)) {
		line := what
		if n := r.removed[what]; n > 1 {
			line = fmt.Sprintf("%s (%d times)", what, n)
		}
		out = append(out, line)
	}
	return out
}

// Object redacts the secrets that it recognizes in obj, and remembers the values that it finds by name. It also removes
// the managed fields and the last-applied annotation, which duplicate the object.
func (r *Redactor) Object(obj *unstructured.Unstructured) {
	obj.SetManagedFields(nil)
	annotations := obj.GetAnnotations()
	delete(annotations, corev1.LastAppliedConfigAnnotation)
	if len(annotations) == 0 {
		annotations = nil
	}
	obj.SetAnnotations(annotations)
	obj.Object = r.find(obj.Object).(map[string]any)
}

// find recursively redacts the secrets that it recognizes in a decoded JSON value, and returns the redacted value.
func (r *Redactor) find(value any) any {
	switch v := value.(type) {
	case map[string]any:
		// A map with a name and a value is an environment variable or an HTTP header.
		if name, ok := v["name"].(string); ok {
			if secret, ok := v["value"].(string); ok && isSecret(name, secret) {
				v["value"] = r.remove("the value of "+name, secret)
			}
		}
		for key, item := range v {
			if key == "annotations" || key == "labels" {
				r.findInMetadata(item)
			}
			v[key] = r.find(item)
		}
	case []any:
		for i := range v {
			if flag, value := flagOf(v, i); flag != "" && isSecret(flag, value) {
				v[i] = strings.TrimSuffix(v[i].(string), value) + r.removeList("the value of "+flag, value)
			} else {
				v[i] = r.find(v[i])
			}
		}
	case string:
		return r.findInText(v)
	}
	return value
}

// flagOf returns the value in arguments[i] and the command-line flag that the value belongs to. The flag is "" if there
// is none.
func flagOf(arguments []any, i int) (flag, value string) {
	value, _ = arguments[i].(string)
	if strings.HasPrefix(value, "--") {
		flag, value, _ = strings.Cut(value, "=")
		if strings.Contains(flag, " ") {
			return "", ""
		}
		return flag, value
	}
	for j := i - 1; j >= 0; j-- {
		flag, _ = arguments[j].(string)
		if !strings.HasPrefix(flag, "-") {
			continue
		}
		// vLLM takes all arguments up to the next flag as API keys.
		if !strings.ContainsAny(flag, "= ") && (j == i-1 || isAPIKeyFlag(flag)) {
			return flag, value
		}
		break
	}
	return "", ""
}

// removeList is like remove, but for a value that can be a comma-separated list of secrets, such as the value of
// llama.cpp's --api-key.
func (r *Redactor) removeList(what, secrets string) string {
	for secret := range strings.SplitSeq(secrets, ",") {
		r.remember(secret)
	}
	return r.remove(what, secrets)
}

func (r *Redactor) findInMetadata(item any) {
	entries, ok := item.(map[string]any)
	if !ok {
		return
	}
	for key, v := range entries {
		value, _ := v.(string)
		var embedded map[string]any
		if isSecret(key, value) {
			entries[key] = r.remove("the value of "+key, value)
		} else if json.Unmarshal([]byte(value), &embedded) == nil {
			// A ControllerRevision stores an earlier spec in an annotation, whose environment variables might not appear anywhere
			// else. The annotation keeps its formatting unless it contains a secret.
			before, _ := json.Marshal(embedded) // Marshal cannot fail on a value that was decoded from JSON.
			if after, _ := json.Marshal(r.find(embedded)); !bytes.Equal(before, after) {
				entries[key] = string(after)
			}
		}
	}
}

// remove counts one redaction under the description what, remembers the secret, and returns the placeholder that
// replaces it.
func (r *Redactor) remove(what, secret string) string {
	r.removed[what]++
	r.remember(secret)
	return Placeholder
}

func (r *Redactor) remember(secret string) {
	secret = strings.Trim(secret, `"'`)
	if len(secret) >= minLength && !r.values[secret] && secret != Placeholder {
		r.values[secret] = true
		r.replacer = nil
	}
}

// Text returns text without the secrets that the Redactor has seen so far, and without anything else that looks like a
// secret.
func (r *Redactor) Text(text string) string {
	if r.replacer == nil {
		r.replacer = newReplacer(r.values)
	}
	return r.findInText(r.replacer.Replace(text))
}

// Value applies Text to every string in a decoded JSON value. It modifies maps and slices in place.
func (r *Redactor) Value(value any) any {
	switch v := value.(type) {
	case map[string]any:
		for key := range v {
			v[key] = r.Value(v[key])
		}
	case []any:
		for i := range v {
			v[i] = r.Value(v[i])
		}
	case string:
		return r.Text(v)
	}
	return value
}

// newReplacer returns a replacer that substitutes Placeholder for each value, including its base64-encoded and escaped
// forms. Longer values are matched first, because they can contain shorter values.
func newReplacer(values map[string]bool) *strings.Replacer {
	var encoded []string
	for value := range values {
		encoded = append(encoded, value, base64.StdEncoding.EncodeToString([]byte(value)))
		if quoted, err := json.Marshal(value); err == nil {
			encoded = append(encoded, string(quoted[1:len(quoted)-1]))
		}
		encoded = append(encoded, strings.Trim(fmt.Sprintf("%q", value), `"`))
	}
	slices.SortFunc(encoded, func(a, b string) int { return cmp.Or(cmp.Compare(len(b), len(a)), cmp.Compare(a, b)) })
	pairs := make([]string, 0, 2*len(encoded))
	for _, value := range slices.Compact(encoded) {
		pairs = append(pairs, value, Placeholder)
	}
	return strings.NewReplacer(pairs...)
}
