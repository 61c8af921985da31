package modelinfo

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// RoutedAliases returns the names that a model's HTTPRoute treats as aliases. A name that has moved to gatewayRef.models remains
// an alias until a new Pod serves it. It returns nil if the route is nil or the model does not own it.
func RoutedAliases(route *gatewayv1.HTTPRoute, model types.UID) routerules.Aliases {
	if route == nil {
		return nil
	}
	if owner := metav1.GetControllerOfNoCopy(route); owner == nil || owner.UID != model {
		return nil
	}
	aliases, _ := routerules.ParseAliases(route.Annotations[routerules.AnnotationAliases]) // The Gateway ignores a malformed annotation too.
	return aliases
}
