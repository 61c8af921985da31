package authwarnings

import (
	"context"
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/kube/namecheck"
	"github.com/gangway-serving/gangway/plan/names"
)

// PolicyContext reads the policies and models around a TokenPolicy. It omits the Gateways and ListenerSets that the
// requester may not get.
func (r Reader) PolicyContext(ctx context.Context, p *gangwayv1alpha1.TokenPolicy) (s PolicyContext, err error) {
	s.Policy = p
	s.Objects, err = r.objectsBehind(ctx, p)
	if err != nil {
		return s, err
	}
	referrers := []client.Object{p}
	for _, t := range policies.TargetsOf(p) {
		if o := s.objectOf(t); o != nil {
			referrers = append(referrers, o)
		}
	}
	s.ListenerSets, err = r.listenerSets(ctx, referrers)
	if err != nil {
		return s, err
	}
	namespaces := sets.New(p.Namespace)
	for _, set := range s.ListenerSets {
		referrers = append(referrers, set)
		namespaces.Insert(set.Namespace)
	}
	for _, o := range referrers {
		gateways, err := r.Gateways(ctx, o)
		if err != nil {
			return s, err
		}
		for _, g := range gateways {
			isKnown := slices.ContainsFunc(s.Gateways, func(known *gatewayv1.Gateway) bool { return known.UID == g.UID })
			if !isKnown && r.MayBeOurs(g) && r.MayGet("gateways", client.ObjectKeyFromObject(g)) {
				s.Gateways = append(s.Gateways, g)
				namespaces.Insert(g.Namespace)
			}
		}
	}
	for namespace := range namespaces {
		more, err := r.policies(ctx, namespace, p)
		if err != nil {
			return s, err
		}
		s.Policies = append(s.Policies, more...)
	}
	return s, nil
}

func (r Reader) listenerSets(ctx context.Context, referrers []client.Object) ([]*gatewayv1.ListenerSet, error) {
	var visible []client.ObjectKey
	for _, o := range referrers {
		for _, name := range parentsNamedBy(o, "ListenerSet") {
			if !slices.Contains(visible, name) && r.MayGet("listenersets", name) {
				visible = append(visible, name)
			}
		}
	}
	return getAll[gatewayv1.ListenerSet](ctx, r.Live, visible...)
}

// objectsBehind returns the models and HTTPRoutes that a policy targets by name. If the policy targets a Gateway and
// sets prices, the result also includes the models and user-written HTTPRoutes of all namespaces.
func (r Reader) objectsBehind(ctx context.Context, p *gangwayv1alpha1.TokenPolicy) (objects []client.Object, err error) {
	add := func(from client.Reader, option client.ListOption, lists ...client.ObjectList) {
		for _, all := range lists {
			err = errors.Join(err, list(ctx, from, all, option), meta.EachListItem(all, func(o runtime.Object) error {
				objects = append(objects, o.(client.Object))
				return nil
			}))
		}
	}
	hasGateway := false
	for _, t := range policies.TargetsOf(p) {
		hasGateway = hasGateway || t.Kind == "Gateway"
		if t.Kind == "HTTPRoute" && namecheck.CanExist(client.ObjectKey{Namespace: p.Namespace, Name: t.Name}) {
			named := &client.ListOptions{Namespace: p.Namespace, FieldSelector: fields.OneTermEqualSelector("metadata.name", t.Name)}
			add(r.Live, named, &workloadv1alpha1.ModelServingList{}, &aiinfrav1alpha1.VLLMServiceList{}, &gatewayv1.HTTPRouteList{})
		}
	}
	if hasGateway && len(p.Spec.Prices) > 0 {
		add(r.Live, client.InNamespace(p.Namespace), &workloadv1alpha1.ModelServingList{}, &aiinfrav1alpha1.VLLMServiceList{})
		add(r.Cached, client.UnsafeDisableDeepCopy, &workloadv1alpha1.ModelServingList{}, &aiinfrav1alpha1.VLLMServiceList{})
		// The cache contains only the HTTPRoutes that Gangway creates for models, so read the others from the API
		// server.
		ofUsers, _ := labels.Parse(names.LabelManagedBy + "!=" + names.ManagedByGangway) // This constant selector always parses.
		add(r.Live, client.MatchingLabelsSelector{Selector: ofUsers}, &gatewayv1.HTTPRouteList{})
	}
	return objects, err
}
