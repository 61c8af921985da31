package preview

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/gangway-serving/gangway/internal/spec/autoscalers"
)

// followAutoscalers keeps the replicas of the target of a ModelAutoscaler as the webhook does, if that was not asked.
func (p *planner) followAutoscalers(ctx context.Context, result *applied) error {
	if !result.unchecked || result.before == nil || result.after == nil {
		return nil
	}
	all, err := autoscalers.Read(ctx, p.applier.reader, result.after.GetNamespace())
	if apierrors.IsForbidden(err) {
		return nil // The forecast shows the change, which is the safer error.
	}
	kept, warning := all.Keep(result.after, result.before)
	if kept == 0 {
		return err
	}
	result.warnings = append(result.warnings, warning)
	return unstructured.SetNestedField(result.after.Object, kept, "spec", "replicas")
}
