package serve

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/internal/engine"
)

// readAdditional reads the Hugging Face Hub repositories that the engine's flags name, such as a draft model, adapters
// and a tokenizer, and adds them to m. It returns notes about those that it cannot account for.
func (r *runner) readAdditional(ctx context.Context, m *model.Model) (notes []string, err error) {
	flags := r.desired.EngineFlags(m)
	draft, err := flags.Draft()
	if err != nil {
		return nil, err
	}
	if draft.Model != "" && !engine.IsRepository(draft.Model) && !r.desired.IsModelItself(draft.Model, m) {
		notes = append(notes, "the draft model is not specified as a Hugging Face repository, so the estimate excludes it; "+
			"if the engine runs out of memory, raise --gpus")
	}
	for _, u := range usesOf(flags, draft, m) {
		err := r.readUse(ctx, m, u)
		switch {
		case err == nil:
		case r.desired.Source.IsOwn(): // The engine downloads the repository itself, and may use a different Hub endpoint than this machine does.
			notes = append(notes, fmt.Sprintf("the estimate excludes %s in the engine's flags: %v", u.role, err))
		case errors.Is(err, hub.ErrNoModel): // A relative directory in the image, such as adapters/sql, looks like a repository name.
			m.NotOnHub = append(m.NotOnHub, u.Model)
			notes = append(notes, fmt.Sprintf("the model starts only if %s is a directory in its container, because %v", u.Model, err))
		default:
			return nil, fmt.Errorf("%s in the engine's flags: %w", u.role, err)
		}
	}
	r.readAdapterBases(ctx, m)
	return notes, nil
}

// readAdapterBases reads the models that the adapters were trained on, so that they can be compared with the served model.
func (r *runner) readAdapterBases(ctx context.Context, m *model.Model) {
	bases := map[hub.Name]*hub.Repository{}
	for _, a := range m.Adapters {
		if a.Base.Model == "" || strings.EqualFold(a.Base.Model, m.Model) {
			continue
		}
		if _, isRead := bases[a.Base]; !isRead {
			// The error is ignored, because the engine does not need this repository, which may be private. Without the
			// repository, only the model names are compared.
			bases[a.Base], _ = r.hub.Read(ctx, a.Base)
		}
		if base := bases[a.Base]; base != nil {
			a.SetBase(base)
		}
	}
}

// repositoryUse is a Hugging Face repository that the engine's flags name, and what the engine uses it for.
type repositoryUse struct {
	hub.Name
	// role names the use in messages, such as "the draft model".
	role string
	// add adds the repository to the model, or returns an error if the repository is unsuitable for its role.
	add func(*hub.Repository) error
}

func usesOf(flags *engine.Server, draft engine.Draft, m *model.Model) (uses []repositoryUse) {
	if engine.IsRepository(draft.Model) {
		add := func(r *hub.Repository) error { return m.AddDraft(r, draft.IsUndivided) }
		uses = append(uses, repositoryUse{hub.Name{Model: draft.Model, Revision: draft.Revision}, "the draft model", add})
	}
	for _, name := range flags.AdapterRepositories() {
		add := func(r *hub.Repository) error { return addAdapter(m, r, flags.Engine) }
		uses = append(uses, repositoryUse{hub.Name{Model: name}, "an adapter", add})
	}
	if name, revision := flags.Tokenizer(); engine.IsRepository(name) {
		uses = append(uses, repositoryUse{hub.Name{Model: name, Revision: revision}, "the tokenizer", m.AddTokenizer})
	}
	if name := flags.Configuration(); engine.IsRepository(name) {
		uses = append(uses, repositoryUse{hub.Name{Model: name}, "the configuration", m.AddTokenizer})
	}
	return uses
}

// addAdapter adds an adapter to the model. It checks the adapter's settings only for vLLM, and only if they could be
// read from the Hugging Face Hub.
func addAdapter(m *model.Model, r *hub.Repository, e *engine.Engine) error {
	describe := model.UncheckedAdapter
	if e == engine.VLLM && r.IsAdapter() && !r.IsLocked {
		describe = model.DescribeAdapter
	}
	adapter, err := describe(r)
	if err != nil {
		return err
	}
	return m.AddAdapter(adapter)
}

func (r *runner) readUse(ctx context.Context, m *model.Model, u repositoryUse) error {
	if !r.desired.Source.IsOwn() && strings.EqualFold(u.Model, m.Model) {
		return nil // weights.additional cannot list the model itself, so the engine downloads it, and the manifest gets a note.
	}
	if err := r.openHub(); err != nil {
		return err
	}
	repository, err := r.hub.Read(ctx, u.Name)
	if err != nil {
		return fmt.Errorf("%w; if you mean a directory, start its path with / or ./", err)
	}
	return u.add(repository)
}
