package diagnosis

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/explain"
)

// readDevices adds the DRA devices to m if the model uses GPUs, because only ResourceSlices show that such a device has
// failed, or that a node has moved from the device plugin to DRA.
func readDevices(ctx context.Context, c client.Reader, m *evidence.Model) error {
	pods := evidence.Pods(m)
	i := slices.IndexFunc(pods, podstate.UsesClaims)
	if i < 0 {
		i = slices.IndexFunc(pods, func(pod *corev1.Pod) bool { return capacity.Requests(pod).GPUs() > 0 })
	}
	if i < 0 {
		return nil
	}
	dra, err := nodeinventory.ReadDevices(ctx, c, pods[i].Namespace, *pods[i])
	if dra != nil && !dra.IsUnused && !dra.Catalog.IsDenied {
		m.Capacity = &capacity.View{DRA: dra}
	}
	return err
}

// addDeletedTemplates reports the ResourceClaimTemplates that were deleted while Pods still use them. The Pods keep their
// devices, so nothing else shows the problem until one of them has to be replaced.
func (a *Result) addDeletedTemplates(ctx context.Context, c client.Reader, m evidence.Model) error {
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

// templatesOfScheduledPods returns the names of the ResourceClaimTemplates that the model's scheduled Pods use. It
// leaves out templates that an unscheduled Pod also uses, because the findings about that Pod already cover them.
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
