package gpus

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/plan/names"
)

// Read reads the cluster's nodes, Pods and models, and returns the GPU allocation report. If the user may not list Pods
// in all namespaces, it reads namespaced objects only from the given namespace.
func Read(ctx context.Context, from client.Reader, namespace string) (allocation.Report, error) {
	found, err := nodeinventory.Read(ctx, from, namespace)
	if err != nil {
		return allocation.Report{}, err
	}
	in := allocation.Input{Inventory: found}
	scopes := []string{"", namespace}
	if !found.AllPods {
		scopes = scopes[1:]
	}
	var modelServings workloadv1alpha1.ModelServingList
	var vllmServices aiinfrav1alpha1.VLLMServiceList
	var routes gatewayv1.HTTPRouteList
	for _, kind := range []struct {
		list   client.ObjectList
		labels client.MatchingLabels
	}{{&modelServings, nil}, {&vllmServices, nil}, {&routes, client.MatchingLabels{names.LabelManagedBy: names.ManagedByGangway}}} {
		denials, err := listWidest(ctx, from, kind.list, kind.labels, scopes)
		if err != nil {
			return allocation.Report{}, fmt.Errorf("list the models and their routes: %w", err)
		}
		in.MissingOfModels = append(in.MissingOfModels, denials...)
	}
	in.ModelServings, in.VLLMServices, in.Routes = modelServings.Items, vllmServices.Items, routes.Items
	return allocation.Of(in), nil
}

// listWidest fills list from the first of namespaces that the user may read. It returns the message of the last
// Forbidden error, if there was one. If the kind is not installed, the list stays empty without an error.
func listWidest(ctx context.Context, from client.Reader, list client.ObjectList, labels client.MatchingLabels, namespaces []string) (denial []string, _ error) {
	for _, namespace := range namespaces {
		switch err := from.List(ctx, list, client.InNamespace(namespace), labels); {
		case apierrors.IsForbidden(err):
			denial = []string{err.Error()}
		case meta.IsNoMatchError(err), apierrors.IsNotFound(err):
			return nil, nil
		default:
			return denial, err
		}
	}
	return denial, nil
}
