package weights

import (
	"strings"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// Mistral publishes its weights in two formats, and the engine's flags say which it needs. So one Source can have two
// records. When the flags ask for another format, a Job looks at the same commit again, and no Pod gets the new flags
// before that has ended.

// annotationFormat has the EngineFormat of the record for which a Job was created.
const annotationFormat = "gangway.dev/weights-engine-format"

// askedFormat returns the format that the engine wants. With include, the user has chosen the files.
func askedFormat(in *Input) download.Format {
	if len(in.Spec.Include) > 0 {
		return download.HuggingFace
	}
	return engine.Read(&in.Pod.Spec).WeightsFormat()
}

// suits reports whether files that were chosen earlier are those that a download for the spec would choose.
func suits(in *Input, earlier weightsmount.Choice) bool {
	asked := askedFormat(in)
	if earlier != (weightsmount.Choice{}) {
		return earlier.Asked == asked
	}
	// Gangway 0.4.0 has not looked at the tokenizer. The names of Mistral's families spare all other models a Job.
	mayBeOfMistral := strings.Contains(strings.ToLower(in.Spec.Model), "tral")
	return asked == download.HuggingFace || asked == download.Auto && !mayBeOfMistral
}

func choiceOf(r *workloadv1alpha1.WeightsStatus) weightsmount.Choice {
	return weightsmount.Choice{Asked: download.Format(r.EngineFormat), Found: download.Format(r.Format)}
}

// hasKnownFiles reports whether Pods can get the files of KnownCommit and KnownChoice.
func (in *Input) hasKnownFiles() bool {
	return in.KnownCommit != "" && (in.IsKnownForPod || suits(in, in.KnownChoice))
}

// isOwn reports whether a record is that of the files that the spec needs.
func (in *Input) isOwn(r *workloadv1alpha1.WeightsStatus) bool {
	switch {
	case !isRecordOf(r, Source(in.Spec)):
		return false
	case in.hasKnownFiles() && r.Commit != "":
		return choiceOf(r).Found == in.KnownChoice.Found
	case in.hasKnownFiles():
		return choiceOf(r).Asked == in.KnownChoice.Asked
	case r.Commit == "" && r.EngineFormat == "":
		return true // An upgrade interrupts no download.
	}
	return suits(in, choiceOf(r))
}

// choiceForPods returns false for the download of an earlier release that has just ended with other files than the spec needs.
func choiceForPods(in *Input, record *workloadv1alpha1.WeightsStatus) (_ weightsmount.Choice, ok bool) {
	if in.IsKnownForPod {
		return in.KnownChoice, true
	}
	choice := weightsmount.Choice{Asked: askedFormat(in), Found: choiceOf(record).Found, Additional: weightsmount.CommitsOf(record.Additional)}
	return choice, record.Commit != "" && in.isOwn(record)
}

// isForOtherFormat reports whether the Job looks for other files than those of a record.
func isForOtherFormat(in *Input, record *workloadv1alpha1.WeightsStatus) bool {
	format := in.Job.Annotations[annotationFormat]
	return format != record.EngineFormat && (format != "" || record.Commit == "")
}

// requestedFormat returns what the next Job asks for. Once a record has a commit, its files must stay the same.
func requestedFormat(record *workloadv1alpha1.WeightsStatus) download.Format {
	if record.Commit != "" || record.PendingCommit != "" {
		return choiceOf(record).Found
	}
	return choiceOf(record).Asked
}
