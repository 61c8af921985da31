package diagnosis

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/explain"
)

// addQueues adds a finding for each BackendLBPolicy that queues the model's requests, which explains why requests to a
// healthy model can wait.
func (a *Result) addQueues(ctx context.Context, c client.Reader, m evidence.Model) error {
	model := m.View().ID
	var list gangwayv1alpha1.BackendLBPolicyList
	switch err := c.List(ctx, &list, client.InNamespace(model.Namespace)); {
	case apierrors.IsForbidden(err), meta.IsNoMatchError(err): // The model's state does not depend on these policies.
		return nil
	case err != nil:
		return fmt.Errorf("list BackendLBPolicies: %w", err)
	}
	for i := range list.Items {
		if p := &list.Items[i]; p.Spec.Queue != nil && hasAnyTarget(p, policies.BackendTargets(model)...) {
			a.Findings = append(a.Findings, queueFinding(p))
		}
	}
	return nil
}

// slotsOf returns the message of the policy's Slots condition, which describes how many requests the servers can run at
// once. The message is the same for all Gateways, so only the first is returned.
func slotsOf(p *gangwayv1alpha1.BackendLBPolicy) []string {
	for _, gateway := range p.Status.Ancestors {
		if c := meta.FindStatusCondition(gateway.Conditions, conditions.Slots); c != nil {
			return []string{c.Message}
		}
	}
	return nil
}

func queueFinding(p *gangwayv1alpha1.BackendLBPolicy) explain.Finding {
	f := explain.Finding{Subject: gangwayv1alpha1.BackendLBPolicyKind, Names: []string{p.Name}, State: "its queue has no effect"}
	var accepted bool
	for _, gateway := range p.Status.Ancestors {
		if c := meta.FindStatusCondition(gateway.Conditions, string(gatewayv1.PolicyConditionAccepted)); c != nil && c.Status == metav1.ConditionTrue {
			accepted = true
		} else if c != nil {
			f.Why = append(f.Why, c.Message)
		}
	}
	if !accepted {
		if len(f.Why) == 0 {
			f.Why = []string{"none of Gangway's own Gateways has reported a status for it"}
		}
		return f
	}
	q := p.Spec.Queue
	f.State = fmt.Sprintf("each server runs %s; additional requests are queued in the Gateway for up to %s",
		words.Count(int(q.RequestsPerServer), "request"), q.Timeout)
	if q.RequestsPerServer == 0 {
		f.State = fmt.Sprintf("while the engines are at capacity, requests are queued in the Gateway for up to %s", q.Timeout)
		f.Why = append(f.Why, slotsOf(p)...)
	}
	if q.ReservedPercent > 0 {
		f.Why = append(f.Why, fmt.Sprintf("requests with a priority below %d are also queued when only %d%% of the slots are free",
			ptr.Deref(q.ReservedForPriority, 1), q.ReservedPercent))
	}
	f.Advice = "see the number of queued requests with kubectl gangway top"
	return f
}
