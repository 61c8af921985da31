package weights

import (
	"cmp"
	"fmt"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// The repositories in weights.additional are part of a model's Source. One Job resolves them together with the model,
// and their commits are recorded wherever the model's commit is recorded.

// canonicalAdditional returns the additional repositories sorted and with defaults filled in, so that reordering them
// does not start a rollout.
func canonicalAdditional(written []workloadv1alpha1.AdditionalWeights) (canonical []workloadv1alpha1.AdditionalWeights) {
	for _, a := range written {
		a.Revision, a.Include = cmp.Or(a.Revision, "main"), canonicalPatterns(a.Include)
		canonical = append(canonical, a)
	}
	slices.SortStableFunc(canonical, func(a, b workloadv1alpha1.AdditionalWeights) int { return cmp.Compare(a.Model, b.Model) })
	return canonical
}

// additionalStatus returns the status entries for the repositories in weights.additional, with the commits that are
// already known.
func additionalStatus(source *workloadv1alpha1.WeightsSpec, known weightsmount.Commits) (status []workloadv1alpha1.AdditionalWeightsStatus) {
	for _, a := range source.Additional {
		status = append(status, workloadv1alpha1.AdditionalWeightsStatus{Model: a.Model, Revision: a.Revision, Include: a.Include, Commit: known[a.Model]})
	}
	return status
}

// additionalSpec converts the additional repositories in a status record back to their spec form. It is the reverse of
// additionalStatus.
func additionalSpec(record *workloadv1alpha1.WeightsStatus) (spec []workloadv1alpha1.AdditionalWeights) {
	for _, a := range record.Additional {
		spec = append(spec, workloadv1alpha1.AdditionalWeights{Model: a.Model, Revision: a.Revision, Include: a.Include})
	}
	return spec
}

// pinAdditional stores the commits that a Job reported for the additional repositories in a status record. A repository
// that already has a commit keeps it.
func pinAdditional(record *workloadv1alpha1.WeightsStatus, reported []string) {
	record.Additional = slices.Clone(record.Additional) // The observed status shares this slice, and must not be modified.
	for i, commit := range reported {
		record.Additional[i].Commit = cmp.Or(record.Additional[i].Commit, commit)
	}
}

// requestedAdditional returns the commits of the additional repositories that the next Job asks for. A repository keeps
// the commit of its newest download, so that adding one adapter does not update the others.
func requestedAdditional(in *Input, record *workloadv1alpha1.WeightsStatus) weightsmount.Commits {
	requested := slices.Clone(record.Additional)
	for i := range requested {
		a := &requested[i]
		a.Commit = cmp.Or(a.Commit, in.KnownChoice.Additional[a.Model], earlierCommit(in.Records, a))
	}
	return weightsmount.CommitsOf(requested)
}

func earlierCommit(records []workloadv1alpha1.WeightsStatus, wanted *workloadv1alpha1.AdditionalWeightsStatus) string {
	for i := range records {
		for _, a := range records[i].Additional {
			if a.Model == wanted.Model && a.Revision == wanted.Revision && a.Commit != "" {
				return a.Commit
			}
		}
	}
	return ""
}

func describeRepositories(record *workloadv1alpha1.WeightsStatus) string {
	switch len(record.Additional) {
	case 0:
		return record.Model
	case 1:
		return fmt.Sprintf("%s (with %s)", record.Model, record.Additional[0].Model)
	}
	return fmt.Sprintf("%s (with %d more repositories)", record.Model, len(record.Additional))
}
