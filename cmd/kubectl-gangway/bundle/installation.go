package bundle

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/command"
)

// installationLabels select the objects of Gangway.
var installationLabels = client.MatchingLabels{"app.kubernetes.io/name": "gangway"}

// defaultNamespace is that of the installation if the user may not search for it.
const defaultNamespace = "gangway-system"

// installation are the kinds of which Gangway's installation has objects. The first one shows its namespace.
var installation = []kind{
	kindOf("apps", "v1", "Deployment", "deployments"),
	kindOf("", "v1", "Pod", "pods"),
	kindOf("", "v1", "Service", "services"),
	kindOf("coordination.k8s.io", "v1", "Lease", "leases"),
}

// webhookConfigurations decide whether the API server calls Gangway.
var webhookConfigurations = []kind{
	kindOf("admissionregistration.k8s.io", "v1", "ValidatingWebhookConfiguration", "validatingwebhookconfigurations"),
	kindOf("admissionregistration.k8s.io", "v1", "MutatingWebhookConfiguration", "mutatingwebhookconfigurations"),
}

// collectInstallation adds the objects, Events and logs of Gangway, and versions.
func (b *bundle) collectInstallation(ctx context.Context) {
	namespaces := map[string]bool{}
	for _, d := range b.list(ctx, installation[0], installationLabels) {
		namespaces[d.GetNamespace()] = true
	}
	if len(namespaces) == 0 {
		namespaces[defaultNamespace] = true
	}
	var images []string
	objects := map[string][]unstructured.Unstructured{}
	for _, namespace := range slices.Sorted(maps.Keys(namespaces)) {
		for _, k := range installation {
			opts := []client.ListOption{client.InNamespace(namespace), installationLabels}
			if k.Kind == "Lease" {
				opts = opts[:1] // Lease objects have no labels.
			}
			objects[k.file] = append(objects[k.file], b.list(ctx, k, opts...)...)
		}
		b.addEvents(ctx, "gangway/events-"+namespace+".txt", namespace, func(*corev1.Event) bool { return true })
	}
	images = imagesOf(objects["deployments"])
	for _, k := range installation {
		if k.Kind == "Pod" {
			b.addLogs("gangway", objects[k.file])
		}
		b.addObjects("gangway/"+k.file+".yaml", objects[k.file])
	}
	for _, k := range webhookConfigurations {
		b.addObjects("gangway/"+k.file+".yaml", b.list(ctx, k, installationLabels))
	}
	b.add("versions.txt", b.versions(ctx, images))
}

func imagesOf(workloads []unstructured.Unstructured) []string {
	found := map[string]bool{}
	for i := range workloads {
		containers, _, _ := unstructured.NestedSlice(workloads[i].Object, "spec", "template", "spec", "containers")
		for _, c := range containers {
			if image, _, _ := unstructured.NestedString(c.(map[string]any), "image"); image != "" {
				found[image] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(found))
}

// versions returns the versions of what Gangway works with. CRDs show them in labels or annotations, and Volcano only in
// the image of its scheduler.
func (b *bundle) versions(ctx context.Context, images []string) string {
	var out strings.Builder
	line := func(name, version string) { fmt.Fprintf(&out, "%-16s %s\n", name+":", version) }
	line("kubectl gangway", command.BuildVersion().String())
	if v, err := b.pods.Discovery().ServerVersion(); err != nil {
		b.addUnreadable("Kubernetes version", err)
	} else {
		line("Kubernetes", v.GitVersion)
	}
	or := func(versions []string, otherwise string) string {
		if len(versions) == 0 {
			return otherwise
		}
		return strings.Join(versions, ", ")
	}
	line("Gangway", or(images, "no Deployment found"))
	schedulers := b.list(ctx, installation[0], client.MatchingLabels{"app": "volcano-scheduler"})
	line("Volcano", or(imagesOf(schedulers), b.crdVersion(ctx, "podgroups.scheduling.volcano.sh")))
	line("Gateway API", b.crdVersion(ctx, "gateways.gateway.networking.k8s.io"))
	line("cert-manager", b.crdVersion(ctx, "certificates.cert-manager.io"))
	return out.String()
}

// crdVersion returns the version of the project that a CRD belongs to.
func (b *bundle) crdVersion(ctx context.Context, name string) string {
	crd := &metav1.PartialObjectMetadata{}
	crd.SetGroupVersionKind(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"})
	err := b.client.Get(ctx, client.ObjectKey{Name: name}, crd)
	switch {
	case apierrors.IsNotFound(err):
		return "not installed"
	case err != nil:
		b.addUnreadable("CustomResourceDefinition "+name, err)
		return "unknown"
	}
	for _, version := range []string{
		crd.Annotations["gateway.networking.k8s.io/bundle-version"], crd.Labels["app.kubernetes.io/version"],
	} {
		if version != "" {
			return version
		}
	}
	return "installed, version unknown"
}
