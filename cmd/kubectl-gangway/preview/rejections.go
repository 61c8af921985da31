package preview

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// reasons converts the status of a rejected request into error messages, one per field.
func reasons(status metav1.Status) []string {
	var all []string
	// For an update, the message also contains the whole object, and the only cause repeats the message.
	const strictPrefix = "strict decoding error: "
	if i := strings.LastIndex(status.Message, strictPrefix); i >= 0 {
		for text := range strings.SplitSeq(status.Message[i+len(strictPrefix):], ", ") {
			if field, ok := strings.CutPrefix(text, "unknown field "); ok {
				text = unknownField(strings.Trim(field, `"`))
			}
			all = append(all, text)
		}
		return all
	}
	if status.Details == nil || len(status.Details.Causes) == 0 {
		return []string{status.Message}
	}
	reported := map[string]bool{}
	for _, cause := range status.Details.Causes {
		field, repeated := strings.CutPrefix(cause.Field, ".") // The scale subresource validates spec.replicas again, under a path with a leading dot.
		repeated = repeated && reported[field]
		reported[field] = true
		switch {
		case repeated:
		case strings.Contains(cause.Message, "some validation rules were not checked"): // This cause only refers to the other causes.
		case cause.Type == metav1.CauseTypeFieldManagerConflict:
			all = append(all, fmt.Sprintf("%s: %s; remove the field from the manifest, or add --force-conflicts", field, cause.Message))
		case cause.Field == "" || cause.Field == "<nil>":
			all = append(all, cause.Message)
		default:
			all = append(all, field+": "+cause.Message)
		}
	}
	return all
}

func unknownField(path string) string {
	return path + ": unknown field; correct its name or indentation, or remove it"
}
