package routes

import (
	"strconv"
	"unicode/utf8"

	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// These are the maximum value of gatewayRef.weight and the maximum length of gatewayRef.fallback.
const (
	maxWeight         = 1_000_000
	maxFallbackLength = 256
)

// Choice describes how a model's route lets other routes serve its requests: through a traffic weight
// (gatewayRef.weight) and a fallback model (gatewayRef.fallback).
type Choice struct {
	HasWeight bool
	Weight    int32
	Fallback  string
}

// readChoice returns the traffic weight and fallback from an HTTPRoute's annotations. It reports annotations that have
// no effect in the route's status.
func (r *reader) readChoice() (c Choice) {
	if text := r.annotationOfModel(routerules.AnnotationWeight, "gatewayRef.weight"); text != "" {
		weight, err := strconv.ParseInt(text, 10, 32)
		if err == nil && weight >= 0 && weight <= maxWeight {
			c.HasWeight, c.Weight = true, int32(weight)
		} else {
			r.ignored.Add("metadata.annotations[%s] is %.100q, which has no effect; set gatewayRef.weight to a whole number from 0 to %d",
				routerules.AnnotationWeight, text, maxWeight)
		}
	}
	name := r.annotationOfModel(routerules.AnnotationFallback, "gatewayRef.fallback")
	if utf8.RuneCountInString(name) <= maxFallbackLength {
		c.Fallback = name
	} else {
		r.ignored.Add("metadata.annotations[%s] is %.100q, which has no effect; set gatewayRef.fallback to a name of at most %d characters",
			routerules.AnnotationFallback, name, maxFallbackLength)
	}
	return c
}

// annotationOfModel returns the value of an annotation that only a model's route may use, or "" for a user-written
// route. It checks the owner reference instead of IsOfModel, because a model that is being deleted must keep its
// traffic weight. Otherwise its route would take all of the alias's traffic. A forged owner reference affects only its
// own namespace.
func (r *reader) annotationOfModel(key, field string) string {
	value := r.object.GetAnnotations()[key]
	if !modelinfo.ControllerOf(r.object).IsModel() && value != "" {
		r.ignored.Add("metadata.annotations[%s] is %.100q, which only takes effect on a model's HTTPRoute; remove it, and set %s in the model", key, value, field)
		return ""
	}
	return value
}
