package model

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
)

// Additional is a repository that the engine reads in addition to the model: a draft model, an adapter or a tokenizer.
type Additional struct {
	hub.Name
	// Include lists glob patterns for the files to download. If it is empty, the files are chosen in the same way as
	// for a model.
	Include []string
	// FileBytes is the size of the repository's weight files.
	FileBytes  float64
	NeedsToken bool
}

// AddAdapter adds a LoRA adapter to the model's downloads and memory estimate. The download is pinned to the adapter's
// commit, so that a newer commit changes the manifest.
func (m *Model) AddAdapter(a *Adapter) error {
	before := m.adapterBytes()
	m.Adapters = append(m.Adapters, a)
	m.MemoryBytes += m.adapterBytes() - before
	return m.add(Additional{
		Model: a.Model, Revision: a.Commit, Include: a.Files, FileBytes: a.bytes, NeedsToken: a.NeedsToken,
	})
}

// adapterBytes returns the GPU memory to reserve for the largest adapter. By default, vLLM keeps one adapter at a time
// on the GPUs.
func (m *Model) adapterBytes() (largest float64) {
	for _, a := range m.Adapters {
		largest = max(largest, a.bytes, float64(a.Rank)*m.Experts.adapterBytes)
	}
	return largest
}

// AddTokenizer adds a repository's tokenizer and configuration files to the model's downloads, without the repository's
// weights.
func (m *Model) AddTokenizer(r *hub.Repository) error {
	return m.add(Additional{Name: r.Name, Include: tokenizerFiles, NeedsToken: r.NeedsToken})
}

var tokenizerFiles = []string{"*.json", "*.jinja", "*.txt", "*.model*", "*.tiktoken", "*.py"}

// add adds a repository to the model's downloads. A repository that is used twice, for example for an adapter and its
// tokenizer, gets a single entry. It returns an error if the two uses conflict in spelling or revision.
func (m *Model) add(a Additional) error {
	i := slices.IndexFunc(m.Additional, func(b Additional) bool { return strings.EqualFold(a.Model, b.Model) })
	if i < 0 {
		m.Additional = append(m.Additional, a)
		return nil
	}
	first := &m.Additional[i]
	switch {
	case first.Model != a.Model:
		return fmt.Errorf("%s is also specified as %s: use one spelling", a.Model, first.Model)
	case !slices.Contains([]string{"", "main", first.Revision}, a.Revision): // A Pod's download cache contains only the "main" branch and the revision with which the repository was first specified.
		return fmt.Errorf("%s is specified with two revisions, but is downloaded only once: remove the flag with the revision %+.100q", a.Model, a.Revision)
	case first.Include != nil:
		isIncluded := func(pattern string) bool { return slices.Contains(first.Include, pattern) }
		first.Include = slices.Concat(first.Include, slices.DeleteFunc(slices.Clone(a.Include), isIncluded))
	}
	return nil
}

// GatedRepositories returns the names of the gated or private repositories among the model's own and its additional
// repositories.
func (m *Model) GatedRepositories() (names []string) {
	if m.NeedsToken {
		names = append(names, m.Model)
	}
	for _, a := range m.Additional {
		if a.NeedsToken {
			names = append(names, a.Model)
		}
	}
	return names
}
