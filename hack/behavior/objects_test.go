package behavior

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// createdKinds are those that Gangway creates for models and Gateways, without revisions and certificates.
var createdKinds = []schema.GroupVersionKind{
	{Version: "v1", Kind: "Pod"},
	{Version: "v1", Kind: "Service"},
	{Group: "apps", Version: "v1", Kind: "Deployment"},
	{Group: "batch", Version: "v1", Kind: "Job"},
	{Group: "policy", Version: "v1", Kind: "PodDisruptionBudget"},
	{Group: "gateway.networking.k8s.io", Version: "v1", Kind: "HTTPRoute"},
	{Group: "scheduling.volcano.sh", Version: "v1beta1", Kind: "PodGroup"},
}

// createdObjects returns what Gangway has created, by kind and name.
func (ns *namespace) createdObjects(t *testing.T) map[string]any {
	t.Helper()
	objects := map[string]any{}
	for _, kind := range createdKinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind)
		noError(t, ns.api.Client.List(t.Context(), list, client.InNamespace(ns.name)))
		for _, o := range list.Items {
			owner := metav1.GetControllerOf(&o)
			if owner == nil || owner.Kind == "Job" {
				continue
			}
			spec := o.Object["spec"].(map[string]any)
			removeAssignedFields(spec)
			unstructured.RemoveNestedField(o.Object, "metadata", "annotations", "gangway.dev/applied")      // A hash that covers UIDs.
			unstructured.RemoveNestedField(o.Object, "metadata", "annotations", "gangway.dev/pod-template") // A compressed copy of the spec.
			objects[kind.Kind+" "+o.GetName()] = map[string]any{"labels": o.GetLabels(), "annotations": o.GetAnnotations(), "spec": spec}
		}
	}
	return objects
}

// removeAssignedFields removes what the cluster chooses for a Pod or Service.
func removeAssignedFields(spec map[string]any) {
	delete(spec, "nodeName")
	delete(spec, "clusterIPs")
	if spec["clusterIP"] != "None" {
		delete(spec, "clusterIP")
	}
	ports, _ := spec["ports"].([]any)
	for _, port := range ports {
		delete(port.(map[string]any), "nodePort")
	}
}

// renderChart returns the objects of the chart by kind and name. The CRDs have a check of their own.
func renderChart(t *testing.T, source string, values map[string]any) map[string]any {
	t.Helper()
	text, err := yaml.Marshal(values)
	noError(t, err)
	helm := exec.CommandContext(t.Context(), filepath.Join(checkout, "bin/assets/helm"), "template", "gangway", filepath.Join(source, "charts/gangway"),
		"--namespace="+gangwayNamespace, "--kube-version=1.34.0", "--values="+writeFile(t, filepath.Join(t.TempDir(), "values.yaml"), text),
		"--api-versions=cert-manager.io/v1,gateway.networking.k8s.io/v1,monitoring.coreos.com/v1")
	helm.Stderr = t.Output()
	rendered, err := helm.Output()
	if err != nil {
		t.Fatalf("render the chart: %v; make behavior provides helm", err)
	}
	objects := map[string]any{}
	for _, o := range decodeObjects(t, rendered) {
		if o.GetKind() != "CustomResourceDefinition" {
			objects[o.GetKind()+" "+o.GetName()] = o.Object
		}
	}
	return objects
}

// randomTexts differ between two runs of the same programs.
var randomTexts = map[*regexp.Regexp]string{
	regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}(-[0-9a-f]{16})?`): "UUID",
	regexp.MustCompile(`-weights-[0-9a-f]{6}`):                                      "-weights-HASH",
	regexp.MustCompile(`127\.2\d\d\.\d+\.\d+`):                                      "ADDRESS",
	regexp.MustCompile(`resp_gw[\w-]+`):                                             "resp_gwID",
	regexp.MustCompile(`"bootstrap_room":\d+`):                                      `"bootstrap_room":"NUMBER"`,
}

// jsonString matches each string in JSON.
var jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

// longText is the length from which only the hash of a text is kept, as for a script or a dashboard.
const longText = 2000

// stableYAML returns the same text for each run of the same programs.
func stableYAML(t *testing.T, observed any) []byte {
	t.Helper()
	text, err := json.Marshal(observed)
	noError(t, err)
	for random, name := range randomTexts {
		text = random.ReplaceAllLiteral(text, []byte(name))
	}
	text = jsonString.ReplaceAllFunc(text, func(s []byte) []byte {
		if len(s) < longText {
			return s
		}
		return fmt.Appendf(nil, `"a long text with the hash %.6x"`, sha256.Sum256(s))
	})
	text, err = yaml.JSONToYAML(text)
	noError(t, err)
	return text
}
