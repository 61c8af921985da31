// Package redact removes passwords, tokens and keys from objects and logs.
//
// It finds them in two ways. First, by their names: environment variables, arguments, headers, labels and annotations
// with names such as HF_TOKEN or --api-key. All values that it finds in this way are then removed wherever they occur,
// for example from logs and from the templates in ControllerRevisions. Second, by their format: some kinds of tokens,
// private keys, and passwords in URLs.
//
// All objects must be collected before the first text is cleaned. No rule finds a secret that has neither a telling name
// nor a known format, so users must look at the result before they share it.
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

// Placeholder replaces what was removed.
const Placeholder = "REDACTED"

// minLength is the length from which a value is also removed from other places. Shorter ones, such as "1" or "true",
// occur in too many.
const minLength = 6

// Redactor removes secrets.
type Redactor struct {
	values   map[string]bool
	replacer *strings.Replacer
	removed  map[string]int
}

// New returns a Redactor that knows no secrets.
func New() *Redactor { return &Redactor{values: map[string]bool{}, removed: map[string]int{}} }

// Removed returns what was removed by its name, with the number of places, sorted.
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

// Object removes the secrets of an object that have a telling name, and remembers their values. It also removes fields
// that repeat the object.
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

// find removes the secrets of a value that have a telling name.
func (r *Redactor) find(value any) any {
	switch v := value.(type) {
	case map[string]any:
		// An environment variable or an HTTP header.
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

// flagOf returns the value in an argument, and the flag that it belongs to, or "" for none.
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

// removeList is remove for a value that can have several secrets, as that of llama.cpp's --api-key.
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
			before, _ := json.Marshal(embedded) // It was decoded from JSON.
			if after, _ := json.Marshal(r.find(embedded)); !bytes.Equal(before, after) {
				entries[key] = string(after)
			}
		}
	}
}

// remove remembers a secret and returns its replacement.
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

// Text removes all known secrets from a text, and what looks like a secret.
func (r *Redactor) Text(text string) string {
	if r.replacer == nil {
		r.replacer = newReplacer(r.values)
	}
	return r.findInText(r.replacer.Replace(text))
}

// Value is Text for all strings in an object.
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

// newReplacer replaces all values, also where they are encoded. Longer values are first, because they can contain others.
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
