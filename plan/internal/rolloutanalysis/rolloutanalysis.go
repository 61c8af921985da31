// Package rolloutanalysis has the rules for status.judgedRevisions that both kinds of model share.
//
// An entry asks Gangway's own Gateway to compare the answers of a new version with the answers of the old Pods. If the new
// version fails, the Gateway reports the evidence, and the manager copies it to the entry once. So the verdict outlasts
// Pods and leaders, and further requests cause no writes. If the evidence points to one Pod, the entry lists that Pod instead, and
// the comparison continues (suspects.go).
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

// Entry is an entry of status.judgedRevisions.
type Entry = workloadv1alpha1.JudgedRevision

// Analyzer represents the Gateway of a model, with the model's setting.
type Analyzer struct {
	// HoldRolloutOn is as the gatewayRef has it.
	HoldRolloutOn string
	// Report is nil behind another Gateway than Gangway's own.
	Report *podreport.Report
	// Replica returns the Pods of the replica whose entry Pod has the given name, starting with that Pod. It returns nil if the entry Pod
	// does not exist.
	Replica func(name string) []*corev1.Pod
	Now     time.Time
}

func (j Analyzer) countedErrors() string {
	return cmp.Or(j.HoldRolloutOn, workloadv1alpha1.HoldOnServerErrors)
}

// Compares reports whether new versions are judged at all.
func (j Analyzer) Compares() bool {
	return j.Report != nil && j.HoldRolloutOn != workloadv1alpha1.HoldNever
}

// Review returns the recorded entries that have a failure by now, and the entry that is still open, or nil. A change of
// holdRolloutOn drops all entries.
func (j Analyzer) Review(recorded []Entry) (failed []Entry, open *Entry) {
	for _, e := range recorded {
		e = *e.DeepCopy()
		j.noteDeletions(e.Suspects)
		if verdict := j.Report.FailureOf(&e); verdict != nil && e.Failure == nil {
			j.record(&e, verdict)
		}
		switch {
		case e.HoldRolloutOn != j.countedErrors():
		case e.Failure != nil:
			failed = append(failed, e)
		default:
			open = &e
		}
	}
	return failed, open
}

// Open returns an entry that begins a comparison.
func (j Analyzer) Open(revision string) *Entry {
	return &Entry{Revision: revision, HoldRolloutOn: j.countedErrors(), Since: metav1.NewTime(j.Now.Truncate(time.Second))}
}

// FailureOf returns the evidence against a revision, or nil.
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

// Blame returns the reason and the message of a condition if a revision or one of its Pods fails requests, or two empty strings.
func Blame(entries []Entry, revision string) (reason, message string) {
	if f := FailureOf(entries, revision); f != nil {
		return workloadv1alpha1.ReasonNewRevisionFails, Describe(f)
	}
	if suspects := Suspects(entries, revision); len(suspects) > 0 {
		return workloadv1alpha1.ReasonNewPodFails, DescribeSuspect(&suspects[0])
	}
	return "", ""
}

// Describe returns the evidence against a revision as a part of a message.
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
