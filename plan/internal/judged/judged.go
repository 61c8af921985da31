// Package judged has the rules for status.judgedRevisions that both kinds of model share.
//
// An entry asks Gangway's own Gateway to compare the answers of a new version with the answers of the old Pods. If the new
// version fails, the Gateway reports the evidence, and the manager copies it to the entry once. So the verdict outlasts
// Pods and leaders, and further requests cause no writes.
package judged

import (
	"cmp"
	"fmt"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/servers"
	"github.com/gangway-serving/gangway/internal/words"
)

// Entry is an entry of status.judgedRevisions.
type Entry = workloadv1alpha1.JudgedRevision

// Judge is the Gateway of a model, with the model's setting.
type Judge struct {
	// HoldRolloutOn is as the gatewayRef has it.
	HoldRolloutOn string
	// Report is nil behind another Gateway than Gangway's own.
	Report *servers.Report
}

func (j Judge) countedErrors() string {
	return cmp.Or(j.HoldRolloutOn, workloadv1alpha1.HoldOnServerErrors)
}

// Compares reports whether new versions are judged at all.
func (j Judge) Compares() bool {
	return j.Report != nil && j.HoldRolloutOn != workloadv1alpha1.HoldNever
}

// Review returns the recorded entries that have a failure by now, and the entry that is still open, or nil. A change of
// holdRolloutOn drops all entries.
func (j Judge) Review(recorded []Entry) (failed []Entry, open *Entry) {
	for _, e := range recorded {
		e.Failure = cmp.Or(e.Failure.DeepCopy(), j.Report.FailureOf(&e))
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
func (j Judge) Open(revision string, now time.Time) *Entry {
	return &Entry{Revision: revision, HoldRolloutOn: j.countedErrors(), Since: metav1.NewTime(now.Truncate(time.Second))}
}

// FailureOf returns the evidence against a revision, or nil.
func FailureOf(entries []Entry, revision string) *workloadv1alpha1.RevisionFailure {
	for _, e := range entries {
		if e.Revision == revision {
			return e.Failure
		}
	}
	return nil
}

// Describe returns the evidence as a part of a message.
func Describe(f *workloadv1alpha1.RevisionFailure) string {
	text := fmt.Sprintf("the new Pods failed %d of %d requests", f.Contradictions, f.Requests)
	var statuses []string
	for _, status := range f.Statuses {
		statuses = append(statuses, strconv.Itoa(int(status)))
	}
	if len(statuses) > 0 {
		text += " with status " + words.Join(statuses)
	}
	return text + ", which old Pods then served successfully"
}
