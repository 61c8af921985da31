// Package mutating assigns a ServingGroup's Pods to their gang, by computing the scheduler and the annotations that
// each Pod must have. The package is pure: package webhooks looks up the ModelServing, and this package checks that the
// ModelServing controls the Pod.
//
// The package does not set defaults on ModelServings or VLLMServices, because their schemas contain all defaults.
package mutating
