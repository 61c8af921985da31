package weightsmount

import (
	"slices"
	"strings"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// Commits lists the commits of weights.additional as comma-separated NAME@COMMIT entries. It is a string because Choice
// must stay comparable.
type Commits string

// CommitsOf returns the commits that a model's status records for its additional repositories.
func CommitsOf(additional []workloadv1alpha1.AdditionalWeightsStatus) Commits {
	var entries []string
	for _, a := range additional {
		entries = append(entries, a.Model+"@"+a.Commit)
	}
	return Commits(strings.Join(entries, ","))
}

// Of returns the commit of a repository, or "" if it is missing or malformed. The commit is validated because it
// becomes part of a path, and anyone can edit the annotation that it comes from.
func (c Commits) Of(model string) string {
	for entry := range strings.SplitSeq(string(c), ",") {
		if name, commit, _ := strings.Cut(entry, "@"); name == model && download.IsCommit(commit) {
			return commit
		}
	}
	return ""
}

// Cover reports whether c has a commit for every additional repository in the spec.
func (c Commits) Cover(spec *workloadv1alpha1.WeightsSpec) bool {
	return !slices.ContainsFunc(spec.Additional, func(a workloadv1alpha1.AdditionalWeights) bool { return c.Of(a.Model) == "" })
}
