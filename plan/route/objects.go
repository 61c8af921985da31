package route

import (
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/plan/names"
)

const (
	kindHTTPRoute = "HTTPRoute"
	kindGateway   = "Gateway"
	kindService   = "Service"
)

// Service returns the desired Service. It sets every field that the API server would default, except those
// that depend on the cluster's network: the IPs and their families.
func Service(in Input) *corev1.Service {
	svc := &corev1.Service{
		APIVersion: "v1", Kind: kindService,
		Namespace: in.Owner.Namespace,
		Name:      names.Service(in.Owner.Name),
	}
	setServiceSpec(&svc.Spec, in.Backend)
	in.Owner.SetMetadata(svc, in.Labels, in.UserLabels)
	return svc
}

// setServiceSpec sets every field of a Service's spec, except those that depend on the cluster's network.
func setServiceSpec(spec *corev1.ServiceSpec, b Backend) {
	spec.Type = corev1.ServiceTypeClusterIP
	spec.Selector = maps.Clone(b.Selector)
	spec.SessionAffinity = corev1.ServiceAffinityNone
	spec.SessionAffinityConfig = nil
	spec.InternalTrafficPolicy = ptr.To(corev1.ServiceInternalTrafficPolicyCluster)
	spec.PublishNotReadyAddresses = false
	spec.ExternalName = ""
	spec.ExternalIPs = nil
	spec.TrafficDistribution = nil
	// These fields belong to the types NodePort and LoadBalancer. They are set if a user changed the type.
	spec.ExternalTrafficPolicy = ""
	spec.AllocateLoadBalancerNodePorts = nil
	spec.HealthCheckNodePort = 0
	spec.LoadBalancerClass = nil
	spec.LoadBalancerIP = "" //nolint:staticcheck // cleared because a user may have set it
	spec.LoadBalancerSourceRanges = nil
	spec.Ports = []corev1.ServicePort{{
		Name:       names.PortHTTP,
		Protocol:   corev1.ProtocolTCP,
		Port:       b.Port,
		TargetPort: intstr.FromInt32(b.Port),
	}}
}

// serviceUpdate returns a copy of the owned Service with the desired fields, and whether the copy differs from current.
func serviceUpdate(in Input, current *corev1.Service) (updated *corev1.Service, changed bool) {
	updated = current.DeepCopy()
	setServiceSpec(&updated.Spec, in.Backend)
	in.Owner.SetMetadata(updated, in.Labels, in.UserLabels)
	return updated, !equality.Semantic.DeepEqual(current, updated)
}

// HTTPRoute returns the desired HTTPRoute. It sets every field that the CRD would default.
func HTTPRoute(in Input) *gatewayv1.HTTPRoute {
	r := &gatewayv1.HTTPRoute{
		APIVersion: gatewayv1.GroupVersion.String(), Kind: kindHTTPRoute,
		Namespace: in.Owner.Namespace,
		Name:      names.HTTPRoute(in.Owner.Name),
		Spec:      httpRouteSpec(in),
	}
	in.Owner.SetMetadata(r, in.Labels, in.UserLabels)
	setAnnotations(r, in)
	return r
}

// setAnnotations sets the annotations that give Gangway's own Gateway the settings that an HTTPRoute's spec cannot
// express.
func setAnnotations(r *gatewayv1.HTTPRoute, in Input) {
	setRouteRules(r, in)
	setAliases(r, in)
	setWeight(r, in)
	setFallback(r, in)
	setParameters(r, in)
}

func httpRouteSpec(in Input) gatewayv1.HTTPRouteSpec {
	return gatewayv1.HTTPRouteSpec{
		ParentRefs: []gatewayv1.ParentReference{{
			Group:       ptr.To(gatewayv1.Group(gatewayv1.GroupName)),
			Kind:        ptr.To(gatewayv1.Kind(kindGateway)),
			Namespace:   new(gatewayv1.Namespace(in.Ref.Namespace)),
			Name:        gatewayv1.ObjectName(in.Ref.Name),
			SectionName: new(gatewayv1.SectionName(in.Ref.SectionName)),
		}},
		Hostnames: []gatewayv1.Hostname{gatewayv1.Hostname(in.Ref.Host)},
		Rules:     httpRouteRules(in),
	}
}

// httpRouteUpdate returns a copy of the owned HTTPRoute with the desired fields, whether the copy differs from current,
// and whether its spec differs.
func httpRouteUpdate(in Input, current *gatewayv1.HTTPRoute) (updated *gatewayv1.HTTPRoute, changed, specChanged bool) {
	updated = current.DeepCopy()
	updated.Spec = httpRouteSpec(in)
	in.Owner.SetMetadata(updated, in.Labels, in.UserLabels)
	setAnnotations(updated, in)
	return updated, !equality.Semantic.DeepEqual(current, updated), !equality.Semantic.DeepEqual(current.Spec, updated.Spec)
}
