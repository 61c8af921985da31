package certs

import (
	"bytes"
	"errors"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	certmanagerv1 "github.com/cert-manager/cert-manager/pkg/apis/certmanager/v1"
	"github.com/google/go-cmp/cmp"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// installed are the options with which the manifests run Gangway.
var installed = Options{Namespace: "gangway-system", ServiceName: "gangway-webhook"}

// manifests are the objects of a kustomization.
type manifests []*unstructured.Unstructured

// rendered caches the kustomizations, because rendering is slow.
var rendered = map[string]manifests{}

func render(t *testing.T, dir string) manifests {
	t.Helper()
	if all, ok := rendered[dir]; ok {
		return all
	}
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	assets, err := kubetest.Assets()
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.CommandContext(t.Context(), filepath.Join(assets, "kubectl"), "kustomize", filepath.Join(root, dir)).Output()
	if err != nil {
		t.Fatalf("render %s: %v", dir, err)
	}
	var all manifests
	for docs := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(out), 4096); ; {
		u := &unstructured.Unstructured{}
		if err := docs.Decode(&u.Object); errors.Is(err, io.EOF) {
			rendered[dir] = all
			return all
		} else if err != nil {
			t.Fatalf("render %s: %v", dir, err)
		}
		all = append(all, u)
	}
}

// object returns the object of the given kind and name.
func (m manifests) object(t *testing.T, kind, name string) *unstructured.Unstructured {
	t.Helper()
	i := slices.IndexFunc(m, func(u *unstructured.Unstructured) bool { return u.GetKind() == kind && u.GetName() == name })
	if i < 0 {
		t.Fatalf("there is no %s %q", kind, name)
	}
	return m[i]
}

// find converts an object to its type, which must have all of its fields.
func (m manifests) find(t *testing.T, kind, name string, obj any) {
	t.Helper()
	if err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(m.object(t, kind, name).Object, obj, true); err != nil {
		t.Fatalf("%s %q: %v", kind, name, err)
	}
}

// injectedFrom returns the Certificates whose CA cert-manager injects into the webhook configurations.
func (m manifests) injectedFrom(t *testing.T) []string {
	t.Helper()
	return []string{
		m.object(t, "ValidatingWebhookConfiguration", ValidatingConfiguration).GetAnnotations()[injectedByCertManager],
		m.object(t, "MutatingWebhookConfiguration", MutatingConfiguration).GetAnnotations()[injectedByCertManager],
	}
}

func equal(t *testing.T, what string, want, got any) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

func TestSelfManagedManifests(t *testing.T) {
	m := render(t, "config/default")
	var d appsv1.Deployment
	m.find(t, "Deployment", "gangway", &d)
	equal(t, "arguments", []string{"--cert-mode=self-managed"}, d.Spec.Template.Spec.Containers[0].Args)
	equal(t, "source of the injected CA", []string{"", ""}, m.injectedFrom(t))
	var role rbacv1.Role
	m.find(t, "Role", "gangway", &role)
	equal(t, "permissions in the namespace", []rbacv1.PolicyRule{
		{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"create"}},
		{APIGroups: []string{""}, Resources: []string{"secrets"}, ResourceNames: []string{SecretName}, Verbs: []string{"list", "update", "watch"}},
	}, role.Rules)
}

// TestWebhookManifests checks what both modes have in common: the Service that the API server calls, and
// the namespaces that are exempt so that a cluster can start without Gangway.
func TestWebhookManifests(t *testing.T) {
	m := render(t, "config/default")
	var service corev1.Service
	m.find(t, "Service", installed.ServiceName, &service)
	equal(t, "namespace of the Service", installed.Namespace, service.Namespace)

	var validating admissionregistrationv1.ValidatingWebhookConfiguration
	var mutating admissionregistrationv1.MutatingWebhookConfiguration
	m.find(t, "ValidatingWebhookConfiguration", ValidatingConfiguration, &validating)
	m.find(t, "MutatingWebhookConfiguration", MutatingConfiguration, &mutating)
	exempt := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{
		Key: corev1.LabelMetadataName, Operator: metav1.LabelSelectorOpNotIn, Values: []string{metav1.NamespaceSystem, installed.Namespace},
	}}}
	selectors := map[string]*metav1.LabelSelector{}
	for _, w := range validating.Webhooks {
		selectors[w.Name] = w.NamespaceSelector
	}
	for _, w := range mutating.Webhooks {
		selectors[w.Name] = w.NamespaceSelector
	}
	equal(t, "namespaces", map[string]*metav1.LabelSelector{
		"policy.gangway.dev":       exempt,
		"guards.gangway.dev":       exempt,
		"eviction.gangway.dev":     exempt,
		"modelserving.gangway.dev": exempt, "modelserving-scale.gangway.dev": exempt, "vllmservice.gangway.dev": exempt, "pod.gangway.dev": exempt,
		"role-replicas.gangway.dev": exempt, "replicas.gangway.dev": exempt,
	}, selectors)
	for _, config := range append(clientConfigs(&validating), clientConfigs(&mutating)...) {
		equal(t, "Service", installed.Namespace+"/"+installed.ServiceName, config.Service.Namespace+"/"+config.Service.Name)
		equal(t, "caBundle", []byte(nil), config.CABundle)
	}
}

// TestCertManagerManifests checks the chain from the mounted Secret to the root CA.
func TestCertManagerManifests(t *testing.T) {
	m := render(t, "config/certmanager")
	var serving, ca certmanagerv1.Certificate
	m.find(t, "Certificate", "gangway-serving", &serving)
	equal(t, "source of the injected CA", []string{"", ""}, m.injectedFrom(t))
	equal(t, "names that the certificate covers", hosts(installed), serving.Spec.DNSNames)

	var issuer, root certmanagerv1.Issuer
	m.find(t, "Issuer", serving.Spec.IssuerRef.Name, &issuer)
	if issuer.Spec.CA == nil {
		t.Fatalf("Issuer %q has no CA: %+v", issuer.Name, issuer.Spec)
	}
	m.find(t, "Certificate", "gangway-ca", &ca)
	equal(t, "Secret of the CA", ca.Spec.SecretName, issuer.Spec.CA.SecretName)
	if !ca.Spec.IsCA {
		t.Errorf("Certificate %q is not a CA", ca.Name)
	}
	m.find(t, "Issuer", ca.Spec.IssuerRef.Name, &root)
	if root.Spec.SelfSigned == nil {
		t.Errorf("Issuer %q is not self-signed: %+v", root.Name, root.Spec)
	}

	var d appsv1.Deployment
	m.find(t, "Deployment", "gangway", &d)
	pod := d.Spec.Template.Spec
	equal(t, "mounted Secret", serving.Spec.SecretName, pod.Volumes[0].Secret.SecretName)
	equal(t, "the Pod starts without the Secret", new(true), pod.Volumes[0].Secret.Optional)
	if serving.Spec.SecretName == SecretName {
		t.Errorf("Secret %q is also used by the self-managed mode", SecretName)
	}
	equal(t, "volume", pod.Volumes[0].Name, pod.Containers[0].VolumeMounts[0].Name)
	equal(t, "arguments", []string{"--cert-mode=cert-manager", "--cert-dir=" + pod.Containers[0].VolumeMounts[0].MountPath}, pod.Containers[0].Args)
}

// TestManifestsAreAccepted creates all objects with a dry run and strict field validation.
func TestManifestsAreAccepted(t *testing.T) {
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	server.InstallCRDFiles(t, filepath.Join(root, "bin", "manifests", "cert-manager"))
	namespace := &corev1.Namespace{Name: installed.Namespace}
	if err := server.Client.Create(t.Context(), namespace); err != nil {
		t.Fatal(err)
	}
	for _, dir := range []string{"config/default", "config/certmanager", "config/gateway", "config/gateway-certmanager"} {
		for _, u := range render(t, dir) {
			if u.GetKind() == "CustomResourceDefinition" || u.GetKind() == "Namespace" {
				continue // they exist already
			}
			if err := server.Client.Create(t.Context(), u.DeepCopy(), client.DryRunAll, client.FieldValidation(metav1.FieldValidationStrict)); err != nil {
				t.Errorf("%s: create %s %q: %v", dir, u.GetKind(), u.GetName(), err)
			}
		}
	}
}
