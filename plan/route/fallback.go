package route

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// setFallback records gatewayRef.fallback in an annotation on the HTTPRoute. The Gateway resolves the fallback model's
// name, because it also knows the HTTPRoutes that users wrote.
func setFallback(r *gatewayv1.HTTPRoute, in Input) {
	delete(r.Annotations, routerules.AnnotationFallback)
	if in.fallback != "" {
		metav1.SetMetaDataAnnotation(&r.ObjectMeta, routerules.AnnotationFallback, in.fallback)
	}
}
