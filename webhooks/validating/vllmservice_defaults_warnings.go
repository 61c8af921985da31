package validating

import (
	"encoding/json"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
)

var warnSmallDefaults = newRule(Rule{
	ID: "engine-defaults", Effect: Warns, Field: "spec.engineArgs.{maxModelLen,maxNumSeqs}",
	Requirement: "the default limits are too low for most workloads",
	Example:     "a manifest that sets neither field",
	Fix:         "set your own values, or let vLLM choose with engineArgs.omit",
})

// smallDefaults describes the effect of each engineArgs default that is too low for most workloads. The %s is replaced
// with the default value.
var smallDefaults = map[aiinfrav1alpha1.EngineArg]string{
	aiinfrav1alpha1.EngineArgMaxModelLen: "rejects requests of more than %s tokens (maxModelLen)",
	aiinfrav1alpha1.EngineArgMaxNumSeqs:  "runs only %s concurrent requests (maxNumSeqs)",
}

// smallDefaultWarnings warns when one of the low engineArgs defaults starts to apply because the manifest omits its
// field. old is nil for a new object.
func smallDefaultWarnings(v, old *aiinfrav1alpha1.VLLMService) []Warning {
	var effects, omit []string
	for i, arg := range vllmspec.DefaultedArgs(&v.Spec.EngineArgs) {
		effect, isSmall := smallDefaults[arg.Field]
		isUnchanged := old != nil && vllmspec.DefaultedArgs(&old.Spec.EngineArgs)[i] == arg
		becomesDefault := arg.Value == arg.Default && !isUnchanged
		switch {
		case arg.Omitted:
			omit = append(omit, string(arg.Field))
		case isSmall && becomesDefault && manifestLacks(v, arg.Field):
			omit = append(omit, string(arg.Field))
			effects = append(effects, fmt.Sprintf(effect, arg.Value))
		}
	}
	if len(effects) == 0 {
		return nil
	}
	return []Warning{warnSmallDefaults.warn(field.NewPath("spec", "engineArgs"),
		"vLLM %s: set your own values, or let vLLM choose with engineArgs: {omit: [%s]}", strings.Join(effects, " and "), strings.Join(omit, ", "))}
}

// manifestLacks reports whether the user is known to have omitted a field of engineArgs. The API server fills in
// defaults before it calls a webhook, so only kubectl's last-applied annotation and the managedFields of a server-side
// apply show what the user wrote.
func manifestLacks(v *aiinfrav1alpha1.VLLMService, arg aiinfrav1alpha1.EngineArg) bool {
	manifest, wasApplied := v.Annotations[corev1.LastAppliedConfigAnnotation]
	isNamed := hasJSONField([]byte(manifest), "spec", "engineArgs", string(arg))
	for _, entry := range v.ManagedFields {
		if entry.Operation == metav1.ManagedFieldsOperationApply && entry.FieldsV1 != nil {
			wasApplied = true
			fields, _ := entry.FieldsV1.MarshalJSON() // This cannot fail, because the value was decoded from JSON.
			isNamed = isNamed || hasJSONField(fields, "f:spec", "f:engineArgs", "f:"+string(arg))
		}
	}
	return wasApplied && !isNamed
}

func hasJSONField(document []byte, path ...string) bool {
	var object map[string]any
	if err := json.Unmarshal(document, &object); err != nil {
		return false
	}
	value, _, _ := unstructured.NestedFieldNoCopy(object, path...)
	return value != nil
}
