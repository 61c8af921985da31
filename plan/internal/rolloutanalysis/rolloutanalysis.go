// Package rolloutanalysis maintains status.judgedRevisions, which records whether a new revision fails requests. The
// ModelServing and VLLMService planners both use it.
//
// An entry asks Gangway's own Gateway to compare a new revision's responses with the old Pods' responses. If the new
// revision fails, the Gateway reports the evidence, and the manager copies it to the entry once. The result therefore
// outlasts Pods and leader changes, and further requests cause no writes. If the evidence points to a single Pod, the
// entry lists that Pod instead, and the comparison continues (suspects.go).
package rolloutanalysis

import (
	"cmp"
	"fmt"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/words"
)

// Entry is an element of status.judgedRevisions. It records whether one revision fails requests that old Pods serve.
type Entry = workloadv1alpha1.JudgedRevision

// Analyzer updates a model's status.judgedRevisions from the Gateway's report, according to the model's holdRolloutOn
// setting.
type Analyzer struct {
	// HoldRolloutOn is the model's gatewayRef.holdRolloutOn. It is empty if the field is not set.
	HoldRolloutOn string
	// Report is the Gateway's report on the model's Pods. It is nil if the model is not behind Gangway's own Gateway.
	Report *podreport.Report
	// Replica returns the Pods of the replica whose entry Pod has the given name, starting with that Pod. It returns
	// nil if the entry Pod does not exist.
	Replica func(name string) []*corev1.Pod
	Now     time.Time
}

func (a Analyzer) countedErrors() string {
	return cmp.Or(a.HoldRolloutOn, workloadv1alpha1.HoldOnServerErrors)
}

// Compares reports whether the Gateway compares the responses of the model's new revisions with the old Pods'
// responses. That requires Gangway's own Gateway, and a holdRolloutOn other than Never.
func (a Analyzer) Compares() bool {
	return a.Report != nil && a.HoldRolloutOn != workloadv1alpha1.HoldNever
}

// Review updates status.judgedRevisions, which has one Entry for each new revision whose responses the Gateway compares
// with the old Pods' responses. It adds the failures that the Gateway has reported to copies of the recorded entries.
//
// It returns the entries of the revisions that fail requests, and the entry of the revision that is still being
// compared, or nil. Entries that were recorded under a different holdRolloutOn setting are dropped.
func (a Analyzer) Review(recorded []Entry) (failed []Entry, open *Entry) {
	for _, e := range recorded {
		e = *e.DeepCopy()
		a.noteDeletions(e.Suspects)
		if verdict := a.Report.FailureOf(&e); verdict != nil && e.Failure == nil {
			a.record(&e, verdict)
		}
		switch {
		case e.HoldRolloutOn != a.countedErrors():
		case e.Failure != nil:
			failed = append(failed, e)
		default:
			open = &e
		}
	}
	return failed, open
}

// Open returns a new entry for status.judgedRevisions, which asks the Gateway to start comparing a revision's responses
// with the old Pods' responses.
func (a Analyzer) Open(revision string) *Entry {
	return &Entry{Revision: revision, HoldRolloutOn: a.countedErrors(), Since: metav1.NewTime(a.Now.Truncate(time.Second))}
}

// FailureOf returns the recorded evidence that a revision fails requests, or nil.
func FailureOf(entries []Entry, revision string) *workloadv1alpha1.RevisionFailure {
	return entryOf(entries, revision).Failure
}

func entryOf(entries []Entry, revision string) Entry {
	for _, e := range entries {
		if e.Revision == revision {
			return e
		}
	}
	return Entry{}
}

// Blame returns the reason and the message for a condition if a revision or one of its Pods fails requests. Otherwise
// it returns two empty strings.
func Blame(entries []Entry, revision string) (reason, message string) {
	if f := FailureOf(entries, revision); f != nil {
		return workloadv1alpha1.ReasonNewRevisionFails, Describe(f)
	}
	if suspects := Suspects(entries, revision); len(suspects) > 0 {
		return workloadv1alpha1.ReasonNewPodFails, DescribeSuspect(&suspects[0])
	}
	return "", ""
}

// Describe formats the evidence that a revision fails requests, for use in a message.
func Describe(f *workloadv1alpha1.RevisionFailure) string { return describe("the new Pods", f) }

func describe(subject string, f *workloadv1alpha1.RevisionFailure) string {
	text := fmt.Sprintf("%s failed %d of %d requests", subject, f.Contradictions, f.Requests)
	var statuses []string
	for _, status := range f.Statuses {
		statuses = append(statuses, strconv.Itoa(int(status)))
	}
	if len(statuses) > 0 {
		text += " with status " + words.Join(statuses)
	}
	return text + ", which old Pods then served successfully"
}
