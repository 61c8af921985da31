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

// Failure says that the new version of a model, or one of its Pods, fails requests that the old version serves.
type Failure struct {
	// Comparison is the ComparisonKey of the version.
	Comparison string `json:"comparison"`
	// Evidence is what the manager copies to the status of the model.
	Evidence workloadv1alpha1.RevisionFailure `json:"evidence"`
	// Suspects is set if the evidence points to one Pod, or to one prefill-decode pair, instead of the version.
	Suspects []Suspect `json:"suspects,omitempty"`
}

// Suspect is a new Pod that fails requests of a kind that other new Pods serve.
type Suspect struct {
	// Pod is the Key of the entry Pod. It is empty if no Pod runs at the failing address anymore.
	Pod string `json:"pod,omitempty"`
	// Requests and NewPodFailures are the Pod's own counts.
	Requests       int32 `json:"requests"`
	NewPodFailures int32 `json:"contradictions"`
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

// FailureOf returns the verdict of a revision's current comparison, or nil if there is none yet.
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

// IsSuspect reports whether a Pod is blamed for failed requests instead of its revision.
func IsSuspect(judged []workloadv1alpha1.JudgedRevision, pod *corev1.Pod) bool {
	isPod := func(s workloadv1alpha1.SuspectPod) bool { return s.Name == pod.Name && s.UID == string(pod.UID) }
	return slices.ContainsFunc(judged, func(j workloadv1alpha1.JudgedRevision) bool {
		return j.Suspects != nil && slices.ContainsFunc(j.Suspects.Pods, isPod)
	})
}

// AnalyzedPods selects the Pods of some judged revisions.
type AnalyzedPods []labels.Selector

// PodsOf ignores a selector that another client has damaged.
func PodsOf(judged ...workloadv1alpha1.JudgedRevision) (pods AnalyzedPods) {
	for _, j := range judged {
		if selector, err := labels.Parse(j.PodSelector); err == nil && !selector.Empty() {
			pods = append(pods, selector)
		}
	}
	return pods
}

// Include reports whether a Pod with these labels has one of the revisions.
func (p AnalyzedPods) Include(pod labels.Set) bool {
	return slices.ContainsFunc(p, func(s labels.Selector) bool { return s.Matches(pod) })
}
