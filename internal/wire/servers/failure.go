package servers

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/labels"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Failure says that a new version of a model fails requests which the old version answers.
type Failure struct {
	// Comparison is the ComparisonKey of the version.
	Comparison string `json:"comparison"`
	// Evidence is what the manager copies to the status of the model.
	Evidence workloadv1alpha1.RevisionFailure `json:"evidence"`
}

// ComparisonKey names one comparison of versions, so that its evidence says nothing about a later rollout of the same revision.
func ComparisonKey(judged *workloadv1alpha1.JudgedRevision) string {
	return fmt.Sprintf("%s/%s/%d", judged.Revision, judged.HoldRolloutOn, judged.Since.Unix())
}

// OpenComparison returns the ComparisonKey of the revision that has no verdict yet, or "".
func OpenComparison(judged []workloadv1alpha1.JudgedRevision) string {
	for i := range judged {
		if judged[i].Failure == nil {
			return ComparisonKey(&judged[i])
		}
	}
	return ""
}

// FailureOf returns the evidence against a revision, or nil if there is not enough.
func (r *Report) FailureOf(judged *workloadv1alpha1.JudgedRevision) *workloadv1alpha1.RevisionFailure {
	if r == nil || r.Failure == nil || r.Failure.Comparison != ComparisonKey(judged) {
		return nil
	}
	return r.Failure.Evidence.DeepCopy()
}

// JudgedPods selects the Pods of some judged revisions.
type JudgedPods []labels.Selector

// PodsOf ignores a selector that another client has damaged.
func PodsOf(judged ...workloadv1alpha1.JudgedRevision) (pods JudgedPods) {
	for _, j := range judged {
		if selector, err := labels.Parse(j.PodSelector); err == nil && !selector.Empty() {
			pods = append(pods, selector)
		}
	}
	return pods
}

// Include reports whether a Pod with these labels has one of the revisions.
func (p JudgedPods) Include(pod labels.Set) bool {
	return slices.ContainsFunc(p, func(s labels.Selector) bool { return s.Matches(pod) })
}
