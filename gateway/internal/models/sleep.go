package models

import (
	"cmp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// RouteOf returns the HTTPRoute that the gatewayRef of a model makes.
func RouteOf(key string) types.NamespacedName {
	parts := strings.Split(key, "/")
	return types.NamespacedName{Namespace: parts[1], Name: names.HTTPRoute(parts[2])}
}

// ScaleToZero returns the settings of a ModelServing or VLLMService with their defaults, or zero if it never sleeps.
func ScaleToZero(object any) demand.Settings {
	model, _ := route.For(object)
	s, o := model.ScaleToZero, model.Owner
	if s == nil {
		return demand.Settings{}
	}
	return demand.Settings{
		Model:   demand.Key(o.Kind, o.Namespace, o.Name),
		Idle:    time.Duration(cmp.Or(s.IdleSeconds, 900)) * time.Second,
		Hold:    time.Duration(cmp.Or(s.HoldSeconds, 300)) * time.Second,
		MaxHeld: int(cmp.Or(s.MaxHeldRequests, 1000)),
	}
}
