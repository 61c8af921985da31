package source

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/egress"
)

// +kubebuilder:rbac:groups="",resources=nodes,verbs=list;watch
// +kubebuilder:rbac:groups=networking.k8s.io,resources=servicecidrs,verbs=list;watch

// newServiceCIDRs returns the watcher for ServiceCIDRs. It treats the kind like an optional CRD, because Kubernetes
// serves it only from version 1.33.
func newServiceCIDRs(s *Source) *kind[*networkingv1.ServiceCIDR] {
	return newKind(s, &networkingv1.ServiceCIDR{}, "servicecidrs.networking.k8s.io", func(before, now *networkingv1.ServiceCIDR) bool {
		return !slices.Equal(before.Spec.CIDRs, now.Spec.CIDRs)
	})
}

// addClusterRanges adds the cluster's own public address ranges to each Gateway's clusterRanges parameter, and returns
// the ranges of all Gateways. It does nothing if no policy has a user-supplied URL, because there is then nothing to
// check against the ranges.
func (s *Source) addClusterRanges(r *input.Resources) []netip.Prefix {
	if !slices.ContainsFunc(r.Policies, hasURL) {
		return nil
	}
	reported := reportedRanges(r, s.serviceCIDRs.objects(), s.nodes.objects())
	all := slices.Clone(reported)
	merged := map[string]string{} // Gateways of the same class reuse the merged value.
	for _, values := range r.Parameters {
		ofClass := values[egress.ClusterParameter]
		if _, done := merged[ofClass]; !done {
			added := egress.ParseRanges(ofClass)
			all = append(all, added...)
			merged[ofClass] = strings.Trim(fmt.Sprint(egress.Public(slices.Concat(reported, added))), "[]")
		}
		values[egress.ClusterParameter] = merged[ofClass]
	}
	return all
}

func hasURL(policy metav1.Object) bool {
	switch p := policy.(type) {
	case *gangwayv1alpha1.AIService:
		return true
	case *gangwayv1alpha1.WasmPlugin:
		return p.Spec.Wasm.URL != ""
	case *gangwayv1alpha1.TokenPolicy:
		return len(p.Spec.JWT) > 0
	}
	return false
}

// reportedRanges returns the public address ranges that belong to the cluster. It includes the addresses of individual
// Services and of the models' Pods, because a cluster may have no ServiceCIDRs, and its network plugin may ignore
// podCIDRs. EndpointSlices and externalIPs are ignored, because a team could use them to claim the address of another
// team's provider.
func reportedRanges(r *input.Resources, cidrs []*networkingv1.ServiceCIDR, nodes []*corev1.Node) []netip.Prefix {
	var found []string
	for _, c := range cidrs {
		found = append(found, c.Spec.CIDRs...)
	}
	for _, service := range r.Services {
		found = append(found, service.Spec.ClusterIPs...)
	}
	for _, node := range nodes {
		found = append(found, node.Spec.PodCIDRs...)
		for _, a := range node.Status.Addresses {
			found = append(found, a.Address)
		}
	}
	for _, pod := range r.Pods {
		for _, a := range pod.Status.PodIPs {
			found = append(found, a.IP)
		}
	}
	return egress.Public(egress.ParseRanges(strings.Join(found, ",")))
}
