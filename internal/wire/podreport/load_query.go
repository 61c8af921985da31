package podreport

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ConditionScaleDownPending is the model condition with which the manager requests Report.LoadQueryResult before a
// scale-down. The condition's transition time identifies the query.
const ConditionScaleDownPending = "ScaleDownPending"

// LoadQueryTime returns when the manager made its load query, according to a model's conditions. It returns the zero
// time if no query is pending.
func LoadQueryTime(conditions []metav1.Condition) time.Time {
	if c := meta.FindStatusCondition(conditions, ConditionScaleDownPending); c != nil {
		return c.LastTransitionTime.UTC()
	}
	return time.Time{}
}
