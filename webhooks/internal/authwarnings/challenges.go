package authwarnings

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/webhooks/validating"
)

// Issuer is the part of cert-manager's Issuer or ClusterIssuer that says where challenges arrive.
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

// solverRoutes returns the parents of the routes that the issuer creates for challenges, and whether it creates any.
func (i *Issuer) solverRoutes() (parents []gatewayv1.ParentReference, createsAny bool) {
	for _, solver := range i.Spec.ACME.Solvers {
		if route := solver.HTTP01.GatewayHTTPRoute; route != nil {
			parents, createsAny = append(parents, route.ParentRefs...), true
		}
	}
	return parents, createsAny
}

// With these annotations, a Gateway asks an issuer for its certificates.
const (
	annotationIssuer        = "cert-manager.io/issuer"
	annotationClusterIssuer = "cert-manager.io/cluster-issuer"
)

func (i *Issuer) isAskedBy(g *gatewayv1.Gateway) bool {
	if i.Namespace == "" {
		return g.Annotations[annotationClusterIssuer] == i.Name
	}
	return g.Annotations[annotationIssuer] == i.Name
}

// challengePort is the only one to which ACME sends challenges over HTTP.
const challengePort = 80

// getsChallenges reports whether cert-manager attaches the routes for challenges to a listener.
func (s State) getsChallenges(l gatewayv1.Listener) bool {
	if l.Protocol != gatewayv1.HTTPProtocolType || l.Port != challengePort {
		return false
	}
	// An issuer that is yet to come, perhaps with cert-manager itself, is taken for the usual one.
	awaitsIssuer := s.Gateway.Annotations[annotationIssuer] != "" || s.Gateway.Annotations[annotationClusterIssuer] != ""
	for i := range s.Issuers {
		parents, createsRoutes := s.Issuers[i].solverRoutes()
		isAsked := s.Issuers[i].isAskedBy(s.Gateway)
		// A solver without parents uses the Gateway that has asked.
		if s.parent().isSelected(parents, s.Gateway.Namespace, l) || isAsked && createsRoutes && len(parents) == 0 {
			return true
		}
		awaitsIssuer = awaitsIssuer && !isAsked
	}
	return awaitsIssuer
}

func (s State) challengeWarnings(field string) []validating.Warning {
	guarded, open := s.listeners()
	refusing := slices.IndexFunc(guarded, s.getsChallenges)
	if refusing < 0 || slices.ContainsFunc(open, s.getsChallenges) {
		return nil
	}
	l := guarded[refusing]
	return []validating.Warning{warn(warnChallenge, field, "TokenPolicy %q rejects them with 401 on listener %q of Gateway %q: %s",
		s.guardOfListener(l), l.Name, s.Gateway.Name, warnChallenge.Fix)}
}
