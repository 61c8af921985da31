package weightsjob

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// UnknownCommit is a placeholder for a download's commit in a forecast (a preview of what a change will do), which does
// not contact the Hugging Face Hub.
const UnknownCommit = "0000000000000000000000000000000000000000"

// AssumeComplete returns status.weights as it will be after the download, so that a forecast can show what happens
// next. pending describes the download's current state, and is "" if the model is not waiting for a download.
func AssumeComplete(records []workloadv1alpha1.WeightsStatus, conditions []metav1.Condition) (after []workloadv1alpha1.WeightsStatus, pending string) {
	c := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionWeightsReady)
	if c == nil || len(records) == 0 || records[0].Commit != "" {
		return records, ""
	}
	after = slices.Clone(records)
	after[0].Commit, after[0].Failures = UnknownCommit, 0
	after[0].Additional = slices.Clone(after[0].Additional)
	for i := range after[0].Additional {
		after[0].Additional[i].Commit = UnknownCommit
	}
	return after, c.Message
}
