package model

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
)

// Additional is a further repository that the engine reads: a draft, an adapter or a tokenizer.
type Additional struct {
	hub.Name
	// Include has patterns of the files that the engine reads. Without any, the download chooses as it does for a model.
	Include []string
	// FileBytes is the size of its weights.
	FileBytes  float64
	NeedsToken bool
}

// AddAdapter lets the engine load an adapter. The download is pinned to the commit, so that a newer commit changes the manifest.
func (m *Model) AddAdapter(a *Adapter) error {
	before := m.adapterBytes()
	m.Adapters = append(m.Adapters, a)
	m.MemoryBytes += m.adapterBytes() - before
	return m.add(Additional{
		Name: hub.Name{Model: a.Model, Revision: a.Commit}, Include: a.Files, FileBytes: a.bytes, NeedsToken: a.NeedsToken,
	})
}

// adapterBytes returns the room for the largest adapter. By default, vLLM has one adapter at a time on the GPUs.
func (m *Model) adapterBytes() (largest float64) {
	for _, a := range m.Adapters {
		largest = max(largest, a.bytes, float64(a.Rank)*m.Experts.adapterBytes)
	}
	return largest
}

// AddTokenizer lets the engine read the tokenizer or the configuration of a repository, without its weights.
func (m *Model) AddTokenizer(r *hub.Repository) error {
	return m.add(Additional{Name: r.Name, Include: tokenizerFiles, NeedsToken: r.NeedsToken})
}

var tokenizerFiles = []string{"*.json", "*.jinja", "*.txt", "*.model*", "*.tiktoken", "*.py"}

// add lists a repository for the download. Two uses of a repository, as for an adapter and its tokenizer, share one entry.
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
	case !slices.Contains([]string{"", "main", first.Revision}, a.Revision): // A Pod's cache knows only main and the entry's revision.
		return fmt.Errorf("%s is specified with two revisions, but is downloaded only once: remove the flag with the revision %+.100q", a.Model, a.Revision)
	case first.Include != nil:
		isIncluded := func(pattern string) bool { return slices.Contains(first.Include, pattern) }
		first.Include = slices.Concat(first.Include, slices.DeleteFunc(slices.Clone(a.Include), isIncluded))
	}
	return nil
}

// GatedRepositories returns the names of the model and of its additional repositories, if they are gated or private.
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
