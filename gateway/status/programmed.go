package status

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/plan/names"
)

// maxAddresses is the maximum number of status addresses that the Gateway CRD allows.
const maxAddresses = 16

// dataPlanes contains the observed state of a Gateway's proxy Pods and their Services.
type dataPlanes struct {
	infrastructure
	services []corev1.Service
	// versions are the configuration versions that reflect the Gateway's current generation.
	versions []string
	// nodes are the reports of the proxy Pods, sorted by name.
	nodes []*discovery.Report
}

// servicesOf returns the Services that Gangway manages for a Gateway's proxy Pods, sorted by name. There are two
// Services while the Gateway's class is changing.
func servicesOf(g *gatewayv1.Gateway, labelled []corev1.Service) []corev1.Service {
	services := slices.DeleteFunc(labelled, func(s corev1.Service) bool {
		return s.Labels[names.LabelManagedBy] != names.ManagedByGangway || !metav1.IsControlledBy(&s, g)
	})
	slices.SortFunc(services, func(a, b corev1.Service) int { return cmp.Compare(a.Name, b.Name) })
	return services
}

// addresses returns the addresses at which clients can reach the proxy Pods.
func (d *dataPlanes) addresses(g *gatewayv1.Gateway) []gatewayv1.GatewayStatusAddress {
	wantsClusterIP := slices.ContainsFunc(g.Spec.Addresses, func(a gatewayv1.GatewaySpecAddress) bool {
		return a.Routability == gatewayv1.GatewayAddressRoutabilityCluster
	})
	var addresses []gatewayv1.GatewayStatusAddress
	add := func(t gatewayv1.AddressType, value string) {
		if value != "" && value != corev1.ClusterIPNone && len(addresses) < maxAddresses {
			addresses = append(addresses, gatewayv1.GatewayStatusAddress{Type: &t, Value: value})
		}
	}
	for i := range d.services {
		s := &d.services[i]
		for _, ingress := range s.Status.LoadBalancer.Ingress {
			if ingress.IP != "" {
				add(gatewayv1.IPAddressType, ingress.IP)
			} else {
				add(gatewayv1.HostnameAddressType, ingress.Hostname)
			}
		}
		for _, ip := range s.Spec.ExternalIPs {
			add(gatewayv1.IPAddressType, ip)
		}
		others := len(addresses)
		if s.Spec.Type != corev1.ServiceTypeLoadBalancer || wantsClusterIP {
			add(gatewayv1.IPAddressType, s.Spec.ClusterIP)
		}
		// Set the field only on request. Most CRDs would drop it, and the status would then be written again and again.
		if wantsClusterIP && len(addresses) > others {
			addresses[others].Routability = new(gatewayv1.GatewayAddressRoutabilityCluster)
		}
	}
	return addresses
}

// programmed returns the Programmed condition for a Gateway whose spec is valid.
func (d *dataPlanes) programmed(g *gatewayv1.Gateway) metav1.Condition {
	condition := func(status metav1.ConditionStatus, reason gatewayv1.GatewayConditionReason, format string, args ...any) metav1.Condition {
		return metav1.Condition{
			Type:               string(gatewayv1.GatewayConditionProgrammed),
			Status:             status,
			Reason:             string(reason),
			Message:            fmt.Sprintf(format, args...),
			ObservedGeneration: g.Generation,
		}
	}
	for _, n := range d.nodes {
		if n.IsOutdated {
			return condition(metav1.ConditionFalse, conditions.ReasonOutdatedProxy, "Proxy Pod %s %s", n.Node, conditions.OutdatedProxyNote)
		}
		for _, t := range slices.Sorted(maps.Keys(n.Errors)) {
			return condition(metav1.ConditionFalse, gatewayv1.GatewayReasonInvalid, "Proxy Pod %s reports an error for %s: %s", n.Node, t, n.Errors[t])
		}
	}
	// Keep an existing True condition, because a new leader does not know the earlier configuration versions that the
	// proxy Pods may still have.
	before := meta.FindStatusCondition(g.Status.Conditions, string(gatewayv1.GatewayConditionProgrammed))
	still := before != nil && before.Status == metav1.ConditionTrue && before.ObservedGeneration == g.Generation
	addresses := d.addresses(g)
	switch unassigned := unassigned(g, addresses); {
	case d.problem != "" && !still:
		return condition(metav1.ConditionFalse, gatewayv1.GatewayReasonPending, "The proxy Pods could not be updated: %s", d.problem)
	case len(d.services) == 0:
		return condition(metav1.ConditionFalse, gatewayv1.GatewayReasonAddressNotAssigned, "The Service for the proxy Pods does not exist yet")
	case len(unassigned) > 0:
		return condition(metav1.ConditionFalse, gatewayv1.GatewayReasonAddressNotUsable,
			"Service %s does not have these addresses from spec.addresses: %s. A Service can request only one address, which the load balancer must own and not use for another Service",
			d.services[0].Name, strings.Join(unassigned, ", "))
	case len(addresses) == 0:
		return condition(metav1.ConditionFalse, gatewayv1.GatewayReasonAddressNotAssigned,
			"Service %s is of type LoadBalancer, but no load balancer has assigned an address. If the cluster has none, install one, "+
				"for example MetalLB, or set serviceType to ClusterIP or NodePort in the parameters of the Gateway or its GatewayClass", d.services[0].Name)
	case len(d.nodes) == 0:
		return condition(metav1.ConditionFalse, gatewayv1.GatewayReasonPending, "No proxy Pod has connected yet; check the Pods with the label %s: %s", gatewayv1.GatewayNameLabelKey, g.Name)
	case !still && !d.acknowledged():
		return condition(metav1.ConditionFalse, gatewayv1.GatewayReasonPending, "No proxy Pod has accepted generation %d yet", g.Generation)
	case d.problem != "":
		return condition(metav1.ConditionTrue, gatewayv1.GatewayReasonProgrammed, "The proxy Pods are configured, but could not be updated: %s", d.problem)
	default:
		return condition(metav1.ConditionTrue, gatewayv1.GatewayReasonProgrammed, "The proxy Pods are configured")
	}
}

// unassigned returns the addresses that a Gateway requests in its spec but has not been assigned.
func unassigned(g *gatewayv1.Gateway, addresses []gatewayv1.GatewayStatusAddress) []string {
	var missing []string
	for _, requested := range g.Spec.Addresses {
		if requested.Value != "" && !slices.ContainsFunc(addresses, func(a gatewayv1.GatewayStatusAddress) bool { return a.Value == requested.Value }) {
			missing = append(missing, requested.Value)
		}
	}
	return missing
}

// acknowledged reports whether any proxy Pod has a configuration that reflects the Gateway's current state.
func (d *dataPlanes) acknowledged() bool {
	return slices.ContainsFunc(d.nodes, func(n *discovery.Report) bool { return slices.Contains(d.versions, n.Version) })
}

// ofListener derives the Programmed condition of a valid listener from the Gateway's. The two can differ, because a
// listener can become valid later than its Gateway, for example when its certificate is created.
func (d *dataPlanes) ofListener(gateway metav1.Condition, before []metav1.Condition) metav1.Condition {
	c := gateway
	switch gatewayv1.GatewayConditionReason(c.Reason) {
	case gatewayv1.GatewayReasonProgrammed:
		c.Reason = string(gatewayv1.ListenerReasonProgrammed)
		if !meta.IsStatusConditionTrue(before, c.Type) && !d.acknowledged() {
			c.Status, c.Reason, c.Message = metav1.ConditionFalse, string(gatewayv1.ListenerReasonPending), "No proxy Pod has accepted the listener yet"
		}
	case gatewayv1.GatewayReasonInvalid:
		c.Reason = string(gatewayv1.ListenerReasonInvalid)
	default:
		c.Reason = string(gatewayv1.ListenerReasonPending)
	}
	return c
}
