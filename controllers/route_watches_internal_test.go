package controllers

import (
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/controllers/gather"
)

// The cache returns an error for a namespace that the manager does not watch, and the manager would log it
// for each Namespace of the cluster.
func TestUnwatchedNamespaceIsNotListed(t *testing.T) {
	served := []string{"team"}
	r := &routes{Routes: &gather.Routes{Watched: func(ns string) bool { return slices.Contains(served, ns) }}}
	other := &metav1.PartialObjectMetadata{Name: "kube-public"}
	if got := r.forNamespace(routedModelServings)(t.Context(), other); len(got) > 0 {
		t.Errorf("requests %v, want none", got)
	}
}
