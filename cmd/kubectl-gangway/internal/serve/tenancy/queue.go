package tenancy

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

// QueueWarnings returns admission's warnings about a model's Kueue queue. Only the manager knows whether it submits Pods to
// Kueue, and it does not repeat its warnings for a model that stays unchanged. c must be a client for config.
func QueueWarnings(ctx context.Context, config *rest.Config, c client.Client, ms *workloadv1alpha1.ModelServing) (texts []string, _ error) {
	var heard warnings
	c, err := newDryRunClient(config, c, &heard)
	if err != nil {
		return nil, err
	}
	if err := tryModel(ctx, c, Change{Model: ms.DeepCopy()}); err != nil {
		return nil, fmt.Errorf("check the model's queue in a dry run: %w", err)
	}
	for _, text := range heard {
		if detail, isAboutQueue := strings.CutPrefix(text, "metadata.labels["+kueue.LabelQueue+"]: "); isAboutQueue {
			texts = append(texts, detail)
		}
	}
	return texts, nil
}
