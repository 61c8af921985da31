package namespacecheck

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

// QueueWarnings returns the webhook's warnings about a model's Kueue queue. It asks the webhook because only the
// manager knows whether it submits Pods to Kueue. It creates the model in a dry run, because the webhook does not
// repeat its warnings for an unchanged model. c must be a client for config.
func QueueWarnings(ctx context.Context, config *rest.Config, c client.Client, ms *workloadv1alpha1.ModelServing) ([]string, error) {
	return QueueWarningsOf(config, c, func(dryRun client.Client) error { return dryRunModel(ctx, dryRun, Change{Model: ms.DeepCopy()}) })
}

// QueueWarningsOf calls write with a dry-run client, and returns the admission warnings that mention Kueue.
func QueueWarningsOf(config *rest.Config, c client.Client, write func(dryRun client.Client) error) (texts []string, _ error) {
	var received warnings
	c, err := newDryRunClient(config, c, &received)
	if err != nil {
		return nil, err
	}
	if err := write(c); err != nil {
		return nil, fmt.Errorf("check the model's queue in a dry run: %w", err)
	}
	for _, text := range received {
		if strings.Contains(text, "Kueue") || strings.Contains(text, kueue.Prefix) {
			texts = append(texts, strings.TrimPrefix(text, "metadata.labels["+kueue.LabelQueue+"]: "))
		}
	}
	return texts, nil
}
