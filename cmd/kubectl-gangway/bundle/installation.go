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

// installationLabels select the objects of the Gangway installation.
var installationLabels = client.MatchingLabels{"app.kubernetes.io/name": "gangway"}

// defaultNamespace is the namespace in which Gangway is assumed to be installed if its Deployments are not found, for
// example because the user is not allowed to list them.
const defaultNamespace = "gangway-system"

// installation lists the kinds of objects that make up a Gangway installation. Deployment must come first, because it
// is used to find the installation's namespace.
var installation = []kind{
	kindOf("apps", "v1", "Deployment", "deployments"),
	kindOf("", "v1", "Pod", "pods"),
	kindOf("", "v1", "Service", "services"),
	kindOf("coordination.k8s.io", "v1", "Lease", "leases"),
}

// webhookConfigurations lists the kinds that determine whether the API server calls Gangway's webhooks.
var webhookConfigurations = []kind{
	kindOf("admissionregistration.k8s.io", "v1", "ValidatingWebhookConfiguration", "validatingwebhookconfigurations"),
	kindOf("admissionregistration.k8s.io", "v1", "MutatingWebhookConfiguration", "mutatingwebhookconfigurations"),
}

// collectInstallation adds the objects, Events and logs of the Gangway installation to the bundle, along with the
// component versions.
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

// versions returns the text of versions.txt: the versions of Gangway and of the components that it works with. The
// Gateway API and cert-manager record their versions in the labels or annotations of their CRDs, whereas Volcano's
// version appears only in its scheduler's image.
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

// crdVersion returns the version of the project that the named CRD belongs to, or a phrase such as "not installed" if
// it cannot find a version.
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
