package weights

import (
	"strings"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// Mistral publishes its weights in two formats, and the engine's flags determine which format it needs. One Source can
// therefore have two records in status.weights. When the flags ask for another format, a Job examines the same commit
// again, and no Pod gets the new flags until that Job has finished.

// annotationFormat is the Job annotation that stores the EngineFormat of the status record for which the Job was
// created.
const annotationFormat = "gangway.dev/weights-engine-format"

// askedFormat returns the weights format that the engine's flags ask for. If weights.include is set, the user has
// already chosen the files, so it returns the standard Hugging Face format.
func askedFormat(in *Input) download.Format {
	if len(in.Spec.Include) > 0 {
		return download.HuggingFace
	}
	return engine.Read(&in.Pod.Spec).WeightsFormat()
}

// matchesFormat reports whether an earlier download chose the same weights format as a download for the present spec
// would.
func matchesFormat(in *Input, earlier weightsmount.Choice) bool {
	asked := askedFormat(in)
	if earlier.Asked != "" || earlier.Found != "" {
		return earlier.Asked == asked
	}
	// Gangway 0.4.0 recorded no format, and did not inspect the tokenizer. Only a model whose name matches one of
	// Mistral's model families is assumed to be affected, which avoids a new Job for all other models.
	mayBeOfMistral := strings.Contains(strings.ToLower(in.Spec.Model), "tral")
	return asked == download.HuggingFace || asked == download.Auto && !mayBeOfMistral
}

func choiceOf(r *workloadv1alpha1.WeightsStatus) weightsmount.Choice {
	return weightsmount.Choice{Asked: download.Format(r.EngineFormat), Found: download.Format(r.Format)}
}

// hasKnownFiles reports whether new Pods can use the files that KnownCommit and KnownChoice identify.
func (in *Input) hasKnownFiles() bool {
	return in.KnownCommit != "" && (in.IsKnownForPod || matchesFormat(in, in.KnownChoice))
}

// matchesSpec reports whether a status record describes the files that the spec needs.
func (in *Input) matchesSpec(r *workloadv1alpha1.WeightsStatus) bool {
	switch {
	case !isRecordOf(r, Source(in.Spec)):
		return false
	case in.hasKnownFiles() && r.Commit != "":
		return choiceOf(r).Found == in.KnownChoice.Found
	case in.hasKnownFiles():
		return choiceOf(r).Asked == in.KnownChoice.Asked
	case r.Commit == "" && r.EngineFormat == "":
		return true // The record is from a release that did not record formats, and an upgrade must not interrupt its download.
	}
	return matchesFormat(in, choiceOf(r))
}

// choiceForPods returns the choice of files that Pods get with a record's commit. ok is false if there is no commit
// yet. It is also false if a download that an earlier Gangway release started has just finished, and its files are not
// the ones that the spec needs.
func choiceForPods(in *Input, record *workloadv1alpha1.WeightsStatus) (_ weightsmount.Choice, ok bool) {
	if in.IsKnownForPod {
		return in.KnownChoice, true
	}
	choice := weightsmount.Choice{Asked: askedFormat(in), Found: choiceOf(record).Found, Additional: weightsmount.CommitsOf(record.Additional)}
	return choice, record.Commit != "" && in.matchesSpec(record)
}

// isForOtherFormat reports whether the existing Job was created for a different weights format than the record's.
func isForOtherFormat(in *Input, record *workloadv1alpha1.WeightsStatus) bool {
	format := in.Job.Annotations[annotationFormat]
	return format != record.EngineFormat && (format != "" || record.Commit == "")
}

// requestedFormat returns the weights format that the next Job asks for. Once a record has a commit, its files must
// stay the same, so the Job asks for the format that was found earlier.
func requestedFormat(record *workloadv1alpha1.WeightsStatus) download.Format {
	if record.Commit != "" || record.PendingCommit != "" {
		return choiceOf(record).Found
	}
	return choiceOf(record).Asked
}
