// Package drains has the counter that the controller increases, and that package metrics publishes.
package drains

import "github.com/prometheus/client_golang/prometheus"

// Timeouts counts the Events DrainTimeout of each ModelServing.
var Timeouts = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: "gangway_modelserving_drain_timeouts_total",
	Help: "Number of Pods that still had open requests at the end of maxDrainSeconds.",
}, []string{"namespace", "name"})
