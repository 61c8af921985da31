package weightsmount

import (
	"slices"
	"strings"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// Commits has the commits of weights.additional, as NAME@COMMIT with commas between them. It is a string because a Choice must
// stay comparable.
type Commits string

// CommitsOf returns the commits that a status has.
func CommitsOf(additional []workloadv1alpha1.AdditionalWeightsStatus) Commits {
	var entries []string
	for _, a := range additional {
		entries = append(entries, a.Model+"@"+a.Commit)
	}
	return Commits(strings.Join(entries, ","))
}

// Of returns the commit of a repository, or "". The commit becomes a part of a path, and anyone can edit an annotation.
func (c Commits) Of(model string) string {
	for entry := range strings.SplitSeq(string(c), ",") {
		if name, commit, _ := strings.Cut(entry, "@"); name == model && download.IsCommit(commit) {
			return commit
		}
	}
	return ""
}

// Cover reports whether each additional repository of a spec has a commit.
func (c Commits) Cover(spec *workloadv1alpha1.WeightsSpec) bool {
	return !slices.ContainsFunc(spec.Additional, func(a workloadv1alpha1.AdditionalWeights) bool { return c.Of(a.Model) == "" })
}
