package explain

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

// unresolvedFallback reports a gatewayRef.fallback that nothing answers. The model is Ready all the same, so the summary does not
// show it. The message of the Gateway has the way out.
func unresolvedFallback(kind, name string, observed []metav1.Condition) []Finding {
	c := meta.FindStatusCondition(observed, conditions.ModelFallbackResolved)
	if c == nil || c.Status != metav1.ConditionFalse {
		return nil
	}
	return []Finding{{Subject: kind, Names: []string{name}, State: "its fallback has no effect, so clients get its errors", Why: []string{c.Message}}}
}
