package diagnosis

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/explain"
)

// isOnHost reports whether a model has claimed a hostname on a Gateway and is not being deleted.
func isOnHost(m modelinfo.View) bool {
	return m.GatewayRef != nil && m.Host != nil && m.Object.GetDeletionTimestamp() == nil
}

// addAlternateModels adds a finding if the model has no available replicas and other models can receive its requests.
// The finding names the models that share an alias with this model, and its fallback model.
func (a *Result) addAlternateModels(ctx context.Context, c client.Reader, m evidence.Model) error {
	own := m.View()
	if own.Available > 0 || !isOnHost(own) {
		return nil
	}
	hasWeight := own.GatewayRef.Weight != nil
	fallsBack := own.GatewayRef.Fallback != "" && meta.IsStatusConditionTrue(own.Conditions, conditions.ModelFallbackResolved)
	if !hasWeight && !fallsBack {
		return nil
	}
	// A user who is not allowed to list the other models still sees the name of the fallback model.
	all, _, err := modelstatus.List(ctx, c, own.ID.Namespace)
	if err := unlessUnreadable("the models in the namespace", err); err != nil {
		return err
	}
	var others []modelinfo.View
	for _, model := range all {
		if other := modelinfo.Of(model); other.ID != own.ID && isOnHost(other) && other.Host.Claim == own.Host.Claim {
			others = append(others, other)
		}
	}
	var why []string
	for _, name := range own.Host.Models {
		if holders := describeHolders(others, name); holders != "" && hasWeight {
			why = append(why, fmt.Sprintf("it shares the alias %q with %s", name, holders))
		}
	}
	if fallsBack {
		why = append(why, describeFallback(own, others))
	}
	if len(why) > 0 {
		a.Findings = append(a.Findings, explain.Finding{Subject: "Requests", State: "can go to other models while this model has no server", Why: why})
	}
	return nil
}

func describeFallback(own modelinfo.View, others []modelinfo.View) string {
	text := fmt.Sprintf("its fallback is %q", own.GatewayRef.Fallback)
	if holders := describeHolders(others, own.GatewayRef.Fallback); holders != "" {
		text += ", which is served by " + holders
	}
	if own.ScaleToZero() != nil {
		text += "; requests first wait for this model to scale up from zero"
	}
	return text
}

// describeHolders lists the models that serve the given model name, each with its availability. It returns "" if there
// are none.
func describeHolders(models []modelinfo.View, name string) string {
	var holders []string
	for _, m := range models {
		if !slices.Contains(m.Host.Models, name) {
			continue
		}
		state := fmt.Sprintf("%d of %d available", m.Available, m.Replicas)
		if meta.IsStatusConditionTrue(m.Conditions, workloadv1alpha1.ConditionAsleep) {
			state = "scaled to zero"
		}
		holders = append(holders, fmt.Sprintf("%s (%s)", m.ID, state))
	}
	return cli.Shorten(holders, maxNames)
}
