package gather

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/hostindex"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/route"
)

const (
	// IndexGateway is the name of the index of ModelServings and VLLMServices by the GatewayKey of their gatewayRef.
	IndexGateway = "gangway.gatewayRef"
	// IndexClaim is the name of the index of ModelServings and VLLMServices by the listener and hostname that their
	// gatewayRef claims (its ClaimKey). Package hostindex also uses it to find models with overlapping hostnames.
	IndexClaim = "gangway.hostClaim"
	// IndexPVC is the name of the index of models by the PersistentVolumeClaims that they use for storage and weights.
	IndexPVC = "gangway.pvc"
)

// GatewayKey returns the value of IndexGateway for a Gateway.
func GatewayKey(namespace, name string) string { return namespace + "/" + name }

// IndexRoutes registers the indexes that Routes and the watches of Gateways, Namespaces and
// PersistentVolumeClaims need.
func IndexRoutes(ctx context.Context, indexer client.FieldIndexer) error {
	for _, obj := range []client.Object{&workloadv1alpha1.ModelServing{}, &aiinfrav1alpha1.VLLMService{}} {
		for name, keys := range map[string]func(route.Ref) []string{
			IndexGateway: func(r route.Ref) []string { return []string{GatewayKey(r.Namespace, r.Name)} },
			IndexClaim:   func(r route.Ref) []string { return hostindex.IndexValues(r.ClaimKey()) },
		} {
			index := func(obj client.Object) []string {
				if ref := Ref(obj); ref != nil {
					return keys(*ref)
				}
				return nil
			}
			if err := indexer.IndexField(ctx, obj, name, index); err != nil {
				return fmt.Errorf("index %T by %s: %w", obj, name, err)
			}
		}
		if err := indexer.IndexField(ctx, obj, IndexPVC, volumeClaimsOf); err != nil {
			return fmt.Errorf("index %T by PersistentVolumeClaim: %w", obj, err)
		}
	}
	return nil
}

func volumeClaimsOf(obj client.Object) (claims []string) {
	model := modelinfo.Of(obj)
	if model.StorageClaim != "" {
		claims = append(claims, model.StorageClaim)
	}
	if model.Weights != nil {
		claims = append(claims, model.Weights.ClaimName)
	}
	return claims
}

// Ref returns the gatewayRef of a ModelServing or VLLMService with defaults applied, or nil if it has none.
func Ref(obj client.Object) *route.Ref {
	in, _ := route.For(obj)
	return in.Ref
}
