package serve

import (
	"cmp"
	"context"
	"fmt"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

// readAdapter takes the repository of a LoRA adapter, and returns the adapter's base model with the adapter added to
// it.
func (r *runner) readAdapter(ctx context.Context, repository *hub.Repository) (*model.Model, error) {
	adapter, err := model.DescribeAdapter(repository)
	if err != nil {
		return nil, err
	}
	name := adapter.Base
	if r.baseModel != "" {
		name, err = r.hub.ParseName(r.baseModel)
		if err != nil {
			return nil, fmt.Errorf("--base-model: %w", err)
		}
	}
	if name.Model == "" {
		return nil, fmt.Errorf("%s is a LoRA adapter that does not specify a base model on the Hugging Face Hub: add one, as in --base-model=Qwen/Qwen3-8B",
			adapter.Model)
	}
	var base *model.Model
	repository, err = r.hub.Read(ctx, name)
	if err == nil {
		base, err = model.Describe(repository, model.Task(r.task))
	}
	if err != nil {
		return nil, fmt.Errorf("the base model of %s: %w; to use a different one, set --base-model", adapter.Model, err)
	}
	if adapter.HasTemplate() && base.Task == model.Completion {
		base.Task = cmp.Or(model.Task(r.task), model.Chat)
	}
	base.Adapter = adapter
	if err := base.AddAdapter(adapter); err != nil {
		return nil, err
	}
	return base, nil
}
