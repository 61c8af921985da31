// Package gitops detects whether a tool such as Argo CD, Flux or Helm manages an object. Such a tool writes the object
// from its own source, so it can undo a change that a command makes.
package gitops

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// tool describes a program that manages objects, and the metadata that identifies those objects.
type tool struct {
	name string
	// keys are label or annotation keys, and managers are field manager names. An entry also matches any name that
	// starts with the entry followed by a slash.
	keys, managers []string
}

// tools lists the known tools in the order in which they are checked. A tool comes first if its objects can also carry
// the metadata of a later tool: External Secrets copies the labels of an ExternalSecret that Argo CD applied, and Flux
// installs charts with Helm.
var tools = []tool{
	{"External Secrets", []string{"reconcile.external-secrets.io"}, []string{"externalsecrets.external-secrets.io"}},
	{"Sealed Secrets", []string{"sealedsecrets.bitnami.com"}, nil},
	// Before version 3, Argo CD labels objects only with app.kubernetes.io/instance, which many other tools use too.
	// Those versions are therefore recognized by their field manager.
	{"Argo CD", []string{"argocd.argoproj.io/tracking-id", "argocd.argoproj.io/instance"}, []string{"argocd-controller", "argocd-application-controller"}},
	{"Flux", []string{"kustomize.toolkit.fluxcd.io/name", "helm.toolkit.fluxcd.io/name"}, []string{"kustomize-controller", "helm-controller"}},
	{"Helm", []string{"meta.helm.sh/release-name", "helm.sh/hook"}, []string{"helm"}},
}

// Tool returns the name of the well-known tool that manages an object, based on the object's labels, annotations and
// field managers. It returns "" if no tool matches.
func Tool(object metav1.Object) string {
	for _, t := range tools {
		isManager := func(entry metav1.ManagedFieldsEntry) bool {
			return entry.Subresource == "" && isAmong(entry.Manager, t.managers)
		}
		if t.hasKeyIn(object.GetLabels()) || t.hasKeyIn(object.GetAnnotations()) || slices.ContainsFunc(object.GetManagedFields(), isManager) {
			return t.name
		}
	}
	return ""
}

func (t tool) hasKeyIn(marks map[string]string) bool {
	for key, value := range marks {
		if value != "" && isAmong(key, t.keys) {
			return true
		}
	}
	return false
}

func isAmong(name string, names []string) bool {
	prefix, _, _ := strings.Cut(name, "/")
	return slices.Contains(names, name) || slices.Contains(names, prefix)
}

// Applier returns the name of the program that applied an object from a manifest, with client-side or server-side
// apply. It returns "" if the object was not applied.
func Applier(object metav1.Object) string {
	if object.GetAnnotations()[corev1.LastAppliedConfigAnnotation] != "" {
		return "kubectl apply"
	}
	for _, entry := range object.GetManagedFields() {
		if entry.Operation != metav1.ManagedFieldsOperationApply || entry.Subresource != "" {
			continue
		}
		if entry.Manager == "kubectl" {
			return "kubectl apply"
		}
		return entry.Manager
	}
	return ""
}
