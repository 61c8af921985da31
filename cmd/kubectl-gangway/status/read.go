package status

import (
	"context"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
)

// read returns the status of the model that a command-line argument such as ms/NAME refers to.
func (r *runner) read(ctx context.Context, argument string) (modelstatus.Model, error) {
	observed, err := observe.Read(ctx, r.Options, r.client, argument)
	if err != nil {
		return modelstatus.Model{}, err
	}
	return modelstatus.Of(evidence.Model(observed)), nil
}

// readAll returns the status that Gangway has reported for each model in a namespace, or in all namespaces if namespace
// is empty. It does not read the models' Pods.
func (r *runner) readAll(ctx context.Context, namespace string) (models []modelstatus.Model, missing []string, err error) {
	objects, missing, err := modelstatus.List(ctx, r.client, namespace)
	for _, obj := range objects {
		models = append(models, modelstatus.Reported(obj))
	}
	return models, missing, err
}
