// Package gitops finds the tool that writes an object from a source of its own, and so can undo what a command changes.
package gitops

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// tool is a program with the marks that it leaves on its objects.
type tool struct {
	name string
	// keys are labels or annotations, and managers are field managers. Each also stands for all names that continue it with a slash.
	keys, managers []string
}

// tools begins with those whose objects also have the marks of later ones. External Secrets copies the labels of an ExternalSecret
// that Argo CD has applied, and Flux installs charts with Helm.
var tools = []tool{
	{"External Secrets", []string{"reconcile.external-secrets.io"}, []string{"externalsecrets.external-secrets.io"}},
	{"Sealed Secrets", []string{"sealedsecrets.bitnami.com"}, nil},
	// Before version 3, Argo CD marks objects only with app.kubernetes.io/instance, which anybody uses. Its field manager tells.
	{"Argo CD", []string{"argocd.argoproj.io/tracking-id", "argocd.argoproj.io/instance"}, []string{"argocd-controller", "argocd-application-controller"}},
	{"Flux", []string{"kustomize.toolkit.fluxcd.io/name", "helm.toolkit.fluxcd.io/name"}, []string{"kustomize-controller", "helm-controller"}},
	{"Helm", []string{"meta.helm.sh/release-name", "helm.sh/hook"}, []string{"helm"}},
}

// Tool returns the name of a well-known tool that has marked an object, or "".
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

// Applier returns the program that has applied an object from a manifest, or "".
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
