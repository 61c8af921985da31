package diagnosis

import (
	"context"
	"fmt"

	resourcev1 "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/plan/explain"
)

// addDeletedTemplates reports the ResourceClaimTemplates that were deleted while Pods still use them. The Pods keep their
// devices, so nothing else shows the problem until one of them has to be replaced.
func (a *Answer) addDeletedTemplates(ctx context.Context, c client.Reader, m evidence.Model) error {
	missing := templatesOfScheduledPods(m)
	if missing.Len() == 0 {
		return nil
	}
	var templates resourcev1.ResourceClaimTemplateList
	switch err := c.List(ctx, &templates, client.InNamespace(m.View().ID.Namespace)); {
	case apierrors.IsForbidden(err), meta.IsNoMatchError(err): // The model's current state does not depend on the templates.
		return nil
	case err != nil:
		return fmt.Errorf("list ResourceClaimTemplates: %w", err)
	}
	for i := range templates.Items {
		missing.Delete(templates.Items[i].Name)
	}
	for _, name := range sets.List(missing) {
		a.Findings = append(a.Findings, explain.Finding{
			Subject: "ResourceClaimTemplate", Names: []string{name}, State: "deleted while the model uses it",
			Why:    []string{"the running Pods keep their devices, but a Pod that replaces one of them cannot start without the template"},
			Advice: "apply the template again; if kubectl gangway serve created it, run the same serve command again",
		})
	}
	return nil
}

// templatesOfScheduledPods leaves out the templates of unscheduled Pods, because the findings about those Pods already cover them.
func templatesOfScheduledPods(m evidence.Model) sets.Set[string] {
	scheduled, unscheduled := sets.New[string](), sets.New[string]()
	for _, pod := range evidence.Pods(&m) {
		for _, claim := range pod.Spec.ResourceClaims {
			switch name := claim.ResourceClaimTemplateName; {
			case name == nil, pod.DeletionTimestamp != nil:
			case pod.Spec.NodeName == "":
				unscheduled.Insert(*name)
			default:
				scheduled.Insert(*name)
			}
		}
	}
	return scheduled.Difference(unscheduled)
}
