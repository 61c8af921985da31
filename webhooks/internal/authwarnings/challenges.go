package authwarnings

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/webhooks/validating"
)

// Issuer contains the fields of a cert-manager Issuer or ClusterIssuer that determine where ACME challenges arrive.
type Issuer struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		ACME struct {
			Solvers []struct {
				HTTP01 struct {
					GatewayHTTPRoute *gatewayv1.CommonRouteSpec `json:"gatewayHTTPRoute"`
				} `json:"http01"`
			} `json:"solvers"`
		} `json:"acme"`
	} `json:"spec"`
}

// solverRoutes returns the parentRefs of the HTTPRoutes that the issuer creates for ACME challenges, and whether it
// creates any such routes.
func (i *Issuer) solverRoutes() (parents []gatewayv1.ParentReference, createsAny bool) {
	for _, solver := range i.Spec.ACME.Solvers {
		if route := solver.HTTP01.GatewayHTTPRoute; route != nil {
			parents, createsAny = append(parents, route.ParentRefs...), true
		}
	}
	return parents, createsAny
}

// These annotations on a Gateway name the cert-manager issuer that provides its certificates.
const (
	annotationIssuer        = "cert-manager.io/issuer"
	annotationClusterIssuer = "cert-manager.io/cluster-issuer"
)

func (i *Issuer) isRequestedBy(g *gatewayv1.Gateway) bool {
	if i.Namespace == "" {
		return g.Annotations[annotationClusterIssuer] == i.Name
	}
	return g.Annotations[annotationIssuer] == i.Name
}

// challengePort is the only port to which an ACME server sends HTTP challenges.
const challengePort = 80

// getsChallenges reports whether cert-manager attaches its HTTPRoutes for ACME challenges to the listener.
func (s State) getsChallenges(l gatewayv1.Listener) bool {
	if l.Protocol != gatewayv1.HTTPProtocolType || l.Port != challengePort {
		return false
	}
	// If the Gateway names an issuer that does not exist yet, perhaps because cert-manager is not installed, assume the
	// usual kind of issuer, which uses HTTP challenges.
	awaitsIssuer := s.Gateway.Annotations[annotationIssuer] != "" || s.Gateway.Annotations[annotationClusterIssuer] != ""
	for i := range s.Issuers {
		parents, createsRoutes := s.Issuers[i].solverRoutes()
		isAsked := s.Issuers[i].isRequestedBy(s.Gateway)
		// A solver without parentRefs uses the Gateway that requested the certificate.
		if s.parent().isSelected(parents, s.Gateway.Namespace, l) || isAsked && createsRoutes && len(parents) == 0 {
			return true
		}
		awaitsIssuer = awaitsIssuer && !isAsked
	}
	return awaitsIssuer
}

func (s State) challengeWarnings(field string) []validating.Warning {
	protected, open := s.listeners()
	rejecting := slices.IndexFunc(protected, s.getsChallenges)
	if rejecting < 0 || slices.ContainsFunc(open, s.getsChallenges) {
		return nil
	}
	l := protected[rejecting]
	return []validating.Warning{warn(warnChallenge, field, "TokenPolicy %q rejects them with 401 on listener %q of Gateway %q: %s",
		s.authPolicyForListener(l), l.Name, s.Gateway.Name, warnChallenge.Fix)}
}
