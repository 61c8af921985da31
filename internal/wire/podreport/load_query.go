package podreport

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ConditionScaleDownPending is the condition of a model by which the manager asks for Report.LoadQueryResult. Its time identifies the
// question.
const ConditionScaleDownPending = "ScaleDownPending"

// LoadQueryTime returns when the manager asked for a survey of the model with these conditions. It is zero if it wants none.
func LoadQueryTime(conditions []metav1.Condition) time.Time {
	if c := meta.FindStatusCondition(conditions, ConditionScaleDownPending); c != nil {
		return c.LastTransitionTime.UTC()
	}
	return time.Time{}
}
