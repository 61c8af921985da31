package source

import (
	"context"
	"fmt"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/input"
)

// wholeGateway is a Gateway together with information from fields that its Go type lacks. It is empty if the Gateway
// was deleted.
type wholeGateway struct {
	gateway *gatewayv1.Gateway
	// validating contains the names of the listeners that set tls.frontendValidation.
	validating []gatewayv1.SectionName
}

// addFrontendValidations records which listeners set tls.frontendValidation, a field that the Gateway's Go type lacks.
// To see that field, it reads a Gateway from the API server in unstructured form. It does so only for this controller's
// Gateways with certificates, and once for each pointer that the informer returns.
func (s *Source) addFrontendValidations(ctx context.Context, r *input.Resources) error {
	cached, current := r.Gateways, sets.New(r.Gateways...)
	maps.DeleteFunc(s.wholeGateways, func(g *gatewayv1.Gateway, _ wholeGateway) bool { return !current.Has(g) })
	r.Gateways, r.FrontendValidations = make([]*gatewayv1.Gateway, 0, len(cached)), map[*gatewayv1.Gateway][]gatewayv1.SectionName{}
	for _, g := range cached {
		ours := slices.ContainsFunc(r.GatewayClasses, func(c *gatewayv1.GatewayClass) bool {
			return c.Name == string(g.Spec.GatewayClassName) && c.Spec.ControllerName == s.options.Translate.ControllerName
		})
		if !ours || !slices.ContainsFunc(g.Spec.Listeners, func(l gatewayv1.Listener) bool { return l.TLS != nil && len(l.TLS.CertificateRefs) > 0 }) {
			r.Gateways = append(r.Gateways, g)
			continue
		}
		whole, known := s.wholeGateways[g]
		if !known {
			var err error
			if whole, err = readWholeGateway(ctx, s.live, g); err != nil {
				return fmt.Errorf("read all fields of Gateway %s/%s: %w", g.Namespace, g.Name, err)
			}
			s.wholeGateways[g] = whole
		}
		if whole.gateway != nil {
			r.Gateways, r.FrontendValidations[whole.gateway] = append(r.Gateways, whole.gateway), whole.validating
		}
	}
	return nil
}

// readWholeGateway reads a Gateway from the API server in unstructured form. If the cache is behind, it returns the
// newer Gateway instead of g, because the listener names in the result must match the returned Gateway.
func readWholeGateway(ctx context.Context, live client.Reader, g *gatewayv1.Gateway) (wholeGateway, error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	raw := &unstructured.Unstructured{Object: map[string]any{"apiVersion": gatewayv1.GroupVersion.String(), "kind": "Gateway"}}
	if err := live.Get(ctx, client.ObjectKeyFromObject(g), raw); err != nil {
		// A starting API server returns NotFound for the whole kind, without a Status object. That does not mean that
		// the Gateway was deleted.
		if apierrors.IsNotFound(err) && !apierrors.IsUnexpectedServerError(err) {
			return wholeGateway{}, nil
		}
		return wholeGateway{}, err
	}
	if raw.GetUID() != g.UID || raw.GetGeneration() != g.Generation {
		g = &gatewayv1.Gateway{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(raw.Object, g); err != nil {
			return wholeGateway{}, err
		}
	}
	whole := wholeGateway{gateway: g}
	listeners, _, err := unstructured.NestedSlice(raw.Object, "spec", "listeners")
	for i, l := range listeners {
		fields, _ := l.(map[string]any)
		if _, found, _ := unstructured.NestedFieldNoCopy(fields, "tls", "frontendValidation"); found {
			whole.validating = append(whole.validating, g.Spec.Listeners[i].Name)
		}
	}
	return whole, err
}
