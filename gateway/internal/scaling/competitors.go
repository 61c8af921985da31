package scaling

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
)

// findCompetitor returns a failing Ready condition if another autoscaler controls the same replicas, and nil otherwise.
func findCompetitor(ctx context.Context, from client.Reader, all modelautoscalers.Set, a *gangwayv1alpha1.ModelAutoscaler) (*readyCondition, error) {
	competitor, err := all.Competitor(ctx, from, a)
	if competitor == "" {
		return nil, err
	}
	return failing(gangwayv1alpha1.ReasonOtherAutoscaler, "%s, so this autoscaler is inactive: delete one of the two", competitor), nil
}
