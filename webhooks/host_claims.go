package webhooks

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/hostindex"
	"github.com/gangway-serving/gangway/plan/route"
)

// claimIndex is the name of the cache index that finds models by the hostname and listener in their gatewayRef.
const claimIndex = "webhooks.claim"

// indexClaims registers claimIndex for ModelServings and VLLMServices. It must be called before the cache starts.
func indexClaims(ctx context.Context, indexer client.FieldIndexer) error {
	for _, obj := range []client.Object{&workloadv1alpha1.ModelServing{}, &aiinfrav1alpha1.VLLMService{}} {
		err := indexer.IndexField(ctx, obj, claimIndex, func(obj client.Object) []string {
			in, ok := route.For(obj)
			if !ok || in.Ref == nil {
				return nil
			}
			return hostindex.IndexValues(in.Ref.ClaimKey())
		})
		if err != nil {
			return fmt.Errorf("index the hosts of %T: %w", obj, err)
		}
	}
	return nil
}

// claims returns the hostname claims of the other models whose hostnames overlap with this model's hostname on the same
// listener.
func (c *clusterReader) claims(ctx context.Context, in route.Input) ([]route.Claim, error) {
	if in.Ref.Host == "" {
		return nil, nil
	}
	objects, err := hostindex.List(ctx, c.cached, claimIndex, in.Ref.ClaimKey())
	var claims []route.Claim
	for _, obj := range objects {
		other, _ := route.For(obj)
		if itself := other.Owner.Kind == in.Owner.Kind && other.Owner.Namespace == in.Owner.Namespace && other.Owner.Name == in.Owner.Name; !itself {
			claims = append(claims, other.Claim())
		}
	}
	// Sort the claims to keep warnings stable: a warning names the first conflicting model, and the cache lists in random order.
	slices.SortFunc(claims, func(a, b route.Claim) int {
		return cmp.Or(cmp.Compare(a.Owner.Namespace, b.Owner.Namespace), cmp.Compare(a.Owner.Name, b.Owner.Name), cmp.Compare(a.Owner.Kind, b.Owner.Kind))
	})
	return claims, err
}
