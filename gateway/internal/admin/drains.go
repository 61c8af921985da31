package admin

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// drains returns the model's Pods that get no new requests but still have open requests. If namespace is set, it
// returns nothing for a model in another namespace.
func (s *Server) drains(ctx context.Context, model, namespace string) (drains []adminapi.Drain, _ error) {
	own, name, _ := strings.Cut(model, "/")
	if namespace != "" && own != namespace {
		return nil, nil
	}
	route := &gatewayv1.HTTPRoute{}
	if err := s.options.Cached.Get(ctx, client.ObjectKey{Namespace: own, Name: names.HTTPRoute(name)}, route); err != nil {
		return nil, client.IgnoreNotFound(fmt.Errorf("the drain status of %s is unavailable: %w", model, err))
	}
	owner := metav1.GetControllerOfNoCopy(route)
	if owner == nil {
		return nil, nil
	}
	if report := podreport.Read(route, owner.UID); report != nil {
		for _, key := range slices.Sorted(maps.Keys(report.Draining)) {
			if pod, _, _ := strings.Cut(key, "/"); report.Draining[key] > 0 {
				drains = append(drains, adminapi.Drain{Model: model, Pod: pod, Open: report.Draining[key]})
			}
		}
	}
	return drains, nil
}

func (s *Server) addDrains(ctx context.Context, t *adminapi.Traffic, namespace string) {
	for _, m := range t.Models {
		drains, err := s.drains(ctx, m.Name, namespace)
		if t.Drains = append(t.Drains, drains...); err != nil {
			t.Problems = append(t.Problems, err.Error())
		}
	}
}
