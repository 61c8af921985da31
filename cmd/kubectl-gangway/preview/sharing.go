package preview

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/route"
)

// Each model is planned beside the other models as they are stored. But the input that adds a canary often also gives the first
// model its weight. Beside the stored model, the canary would seem to end in a conflict.

// weightedRoutes returns the routes of the stored models that would have a weight, each with its future HTTPRoute.
func weightedRoutes(results []applied) (routes []route.Input, _ error) {
	for _, r := range results {
		if r.before == nil || r.after == nil {
			continue
		}
		if weight, _, _ := unstructured.NestedFieldNoCopy(r.after.Object, "spec", "gatewayRef", "weight"); weight == nil {
			continue
		}
		var model client.Object = &workloadv1alpha1.ModelServing{}
		if r.after.GroupVersionKind() == vllmServiceKind {
			model = &aiinfrav1alpha1.VLLMService{}
		}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(r.after.Object, model); err != nil {
			return nil, fmt.Errorf("decode %s %q: %w", r.after.GetKind(), r.after.GetName(), err)
		}
		in, _ := route.For(model)
		in.HTTPRoute = route.HTTPRoute(in)
		routes = append(routes, in)
	}
	return routes, nil
}

// assumeWeights replaces the stored claims of the weighted models with their claims after the input is applied.
func (p *planner) assumeWeights(claims []route.Claim) {
	for i, stored := range claims {
		for _, in := range p.weighted {
			isSameModel := in.Owner.Kind == stored.Owner.Kind && in.Owner.Namespace == stored.Owner.Namespace && in.Owner.Name == stored.Owner.Name
			if isSameModel && *in.Ref == stored.Ref {
				in.NamespaceLabels = stored.NamespaceLabels
				claims[i] = in.Claim()
			}
		}
	}
}
