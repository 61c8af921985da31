package podreport

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

// Failure reports that a model's new revision, or one of its Pods, fails requests that the old revision serves.
type Failure struct {
	// Comparison is the ComparisonKey of the new revision.
	Comparison string `json:"comparison"`
	// Evidence summarizes the failed requests. The manager copies it to the model's status.
	Evidence workloadv1alpha1.RevisionFailure `json:"evidence"`
	// Suspects is set if the evidence points to one Pod, or to one prefill-decode pair, and not to the revision as a
	// whole.
	Suspects []Suspect `json:"suspects,omitempty"`
}

// Suspect is a Pod of the new revision that fails requests of a kind that other new Pods serve.
type Suspect struct {
	// Pod is the Key of the entry Pod. It is empty if no Pod runs at the failing address anymore.
	Pod string `json:"pod,omitempty"`
	// Requests counts the requests that this Pod handled, and NewPodFailures counts those that failed on it and then
	// succeeded on another Pod.
	Requests       int32 `json:"requests"`
	NewPodFailures int32 `json:"contradictions"`
}

// ComparisonKey returns the ID of one comparison between a new and an old revision. The ID includes the start time, so
// that evidence does not carry over to a later rollout of the same revision.
func ComparisonKey(judged *workloadv1alpha1.JudgedRevision) string {
	return fmt.Sprintf("%s/%s/%d", judged.Revision, judged.HoldRolloutOn, judged.Since.Unix())
}

// OpenComparison returns the ComparisonKey of the revision that is still being analyzed and has no recorded failure, or
// "" if there is none.
func OpenComparison(judged []workloadv1alpha1.JudgedRevision) string {
	for i := range judged {
		if judged[i].Failure == nil {
			return ComparisonKey(&judged[i])
		}
	}
	return ""
}

// FailureOf returns the Failure that the Report contains for the revision's current comparison, or nil if there is
// none.
func (r *Report) FailureOf(judged *workloadv1alpha1.JudgedRevision) *Failure {
	if r == nil || r.Failure == nil || r.Failure.Comparison != ComparisonKey(judged) {
		return nil
	}
	return r.Failure
}

// Analyze returns the Failure that the evidence shows, or nil if the evidence is nil or insufficient.
// podAt returns the Key of the Pod at an address, or "".
func Analyze(e *revisionerrors.Evidence, podAt func(address string) string, now time.Time) *Failure {
	if !e.IsEnough() {
		return nil
	}
	f := &Failure{Comparison: e.Comparison, Evidence: workloadv1alpha1.RevisionFailure{
		Time: metav1.NewTime(now), Requests: int32(max(e.New.Requests, e.New.Contradictions)), Contradictions: int32(e.New.Contradictions),
		Statuses: e.Statuses, Clients: e.Clients, RequestIDs: e.RequestIDs,
	}}
	for _, s := range e.Suspects() {
		f.Suspects = append(f.Suspects, Suspect{Pod: podAt(s.Address), Requests: int32(s.Requests), NewPodFailures: int32(s.Contradictions)})
	}
	return f
}

// IsSuspect reports whether the rollout analysis blames this individual Pod, and not its revision, for failed requests.
func IsSuspect(judged []workloadv1alpha1.JudgedRevision, pod *corev1.Pod) bool {
	isPod := func(s workloadv1alpha1.SuspectPod) bool { return s.Name == pod.Name && s.UID == string(pod.UID) }
	return slices.ContainsFunc(judged, func(j workloadv1alpha1.JudgedRevision) bool {
		return j.Suspects != nil && slices.ContainsFunc(j.Suspects.Pods, isPod)
	})
}

// AnalyzedPods is a list of label selectors for the Pods of revisions in status.judgedRevisions.
type AnalyzedPods []labels.Selector

// PodsOf returns the selectors for the Pods of the given revisions. It skips a selector that is empty or invalid, which
// can happen if another client has edited the status.
func PodsOf(judged ...workloadv1alpha1.JudgedRevision) (pods AnalyzedPods) {
	for _, j := range judged {
		if selector, err := labels.Parse(j.PodSelector); err == nil && !selector.Empty() {
			pods = append(pods, selector)
		}
	}
	return pods
}

// Include reports whether a Pod with these labels belongs to one of the analyzed revisions.
func (p AnalyzedPods) Include(pod labels.Set) bool {
	return slices.ContainsFunc(p, func(s labels.Selector) bool { return s.Matches(pod) })
}
