package weightsmount

import (
	"maps"
	"slices"
	"strings"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// Commits maps each repository in weights.additional to its commit.
type Commits map[string]string

// CommitsOf returns the commits that a model's status records for its additional repositories.
func CommitsOf(additional []workloadv1alpha1.AdditionalWeightsStatus) (c Commits) {
	for _, a := range additional {
		c = c.with(a.Model, a.Commit)
	}
	return c
}

// parseCommits is the reverse of Commits.format.
func parseCommits(text string) (c Commits) {
	for entry := range strings.SplitSeq(text, ",") {
		model, commit, _ := strings.Cut(entry, "@")
		c = c.with(model, commit)
	}
	return c
}

// with adds a commit unless it is malformed. The commit is validated because it becomes part of a path, and anyone can
// edit the annotation that it comes from.
func (c Commits) with(model, commit string) Commits {
	if !download.IsCommit(commit) {
		return c
	}
	if c == nil {
		c = Commits{}
	}
	c[model] = commit
	return c
}

// format returns the commits as sorted, comma-separated NAME@COMMIT entries.
func (c Commits) format() string {
	var entries []string
	for _, model := range slices.Sorted(maps.Keys(c)) {
		entries = append(entries, model+"@"+c[model])
	}
	return strings.Join(entries, ",")
}

// Cover reports whether c has a commit for every additional repository in the spec.
func (c Commits) Cover(spec *workloadv1alpha1.WeightsSpec) bool {
	return !slices.ContainsFunc(spec.Additional, func(a workloadv1alpha1.AdditionalWeights) bool { return c[a.Model] == "" })
}
