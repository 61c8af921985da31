package observe

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
)

// Model holds everything that package explain needs to explain the state of a ModelServing or VLLMService.
type Model evidence.Model

// Read reads the ModelServing or VLLMService that a command-line argument such as ms/NAME refers to, along with the
// objects that explain its state.
func Read(ctx context.Context, o *cli.Options, c client.Client, argument string) (Model, error) {
	var m Model
	obj, err := o.Get(ctx, c, argument, cli.ModelServing, cli.VLLMService)
	if err != nil {
		return m, err
	}
	discovery, err := o.Config.ToDiscoveryClient()
	if err != nil {
		return m, fmt.Errorf("read the APIs of the cluster: %w", err)
	}
	observer, err := New(Cluster(c, discovery))
	if err != nil {
		return m, err
	}
	found, err := evidence.Read(ctx, observer, c, obj, o.Clock.Now)
	return Model(found), err
}
