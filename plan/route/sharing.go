package route

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/sharedalias"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan/names"
)

// setWeight records gatewayRef.weight in an annotation on the HTTPRoute. The Gateway reads it, and so do the plans of
// the other models that share an alias.
func setWeight(r *gatewayv1.HTTPRoute, in Input) {
	delete(r.Annotations, routerules.AnnotationWeight)
	if in.weight != nil {
		metav1.SetMetaDataAnnotation(&r.ObjectMeta, routerules.AnnotationWeight, strconv.Itoa(int(*in.weight)))
	}
}

// routedWeights returns the traffic weight of each alias in the object's stored HTTPRoute, or nil if the route has no
// weight.
func routedWeights(in Input) map[string]int32 {
	if !in.ownsRoute() || in.HTTPRoute.Annotations[routerules.AnnotationWeight] == "" {
		return nil
	}
	weight, err := strconv.ParseInt(in.HTTPRoute.Annotations[routerules.AnnotationWeight], 10, 32)
	if err != nil {
		return nil // The Gateway ignores such an annotation too, and the object's next plan corrects it.
	}
	weights := map[string]int32{}
	for alias := range modelinfo.RoutedAliases(in.HTTPRoute, in.Owner.UID) {
		weights[alias] = int32(weight)
	}
	return weights
}

// offer returns the parts of the spec that decide whether the object can share an alias with other models. in.Ref must
// not be nil.
func (in Input) offer() sharedalias.Offer {
	o := sharedalias.Offer{Namespace: in.Owner.Namespace, Host: in.Ref.Host, HasWeight: in.weight != nil}
	for _, name := range in.Models {
		if in.aliases[name] == "" {
			o.Models = append(o.Models, name)
		} else {
			o.Aliases = append(o.Aliases, name)
		}
	}
	return o
}

// ignoresWeights reports whether the Gateway is known to run a data plane other than Gangway's own. Such a data plane
// would send all requests for a shared alias to the oldest HTTPRoute, so the alias stays with the model that already
// has it.
func ignoresWeights(in Input) bool {
	if meta.IsStatusConditionTrue(in.Gateway.Status.Conditions, names.ConditionEnvoy) {
		return true
	}
	// Gangway's controller can have any name, so it is also recognized by its reports on servers, which no other
	// controller writes.
	domain, _, _ := strings.Cut(names.GatewayController, "/")
	hasOtherName := in.ControllerName != "" && !strings.HasPrefix(string(in.ControllerName), domain+"/")
	return hasOtherName && !hasServerReport(in) && !slices.ContainsFunc(in.Claims, func(c Claim) bool { return c.hasServerReport })
}

func hasServerReport(in Input) bool { return reportedCondition(in, podreport.ConditionType) != nil }

// howToShare explains what keeps the object from sharing a model name with a competing object. It returns "" if they
// are not meant to share the name.
func howToShare(in Input, competitor Claim, name string) string {
	if in.weight != nil && ignoresWeights(in) {
		return "gatewayRef.weight requires Gangway's own Gateway and data plane"
	}
	return in.offer().Advice(competitor.Offer, name)
}
