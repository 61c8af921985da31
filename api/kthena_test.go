package api_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

const kthenaPage = "docs/kthena.md"

// TestKthenaFields checks the table of fields in docs/kthena.md against the CRD, and that the table and the
// list below it contain all fields of the CRD.
func TestKthenaFields(t *testing.T) {
	fields := modelServingFields(t)
	documented := sets.New[string]()
	for _, row := range gangwaytesting.MarkdownTable(t, kthenaPage, "## Fields") {
		path, wantType, wantDefault, comparison := strings.Trim(row[0], "`"), row[1], row[2], row[3]
		documented.Insert(path)
		schema, ok := fields[path]
		if !ok {
			t.Errorf("%s is not in the CRD", path)
			continue
		}
		if !regexp.MustCompile(`^(same|more: .+|different: .+)$`).MatchString(comparison) {
			t.Errorf("%s: the comparison must be same, more or different with an explanation: %q", path, comparison)
		}
		if got := typeOf(schema); got != wantType {
			t.Errorf("%s has type %s, want %s", path, got, wantType)
		}
		if got := defaultOf(schema); got != wantDefault {
			t.Errorf("%s has default %q, want %q", path, got, wantDefault)
		}
	}

	page, err := os.ReadFile("../" + kthenaPage)
	if err != nil {
		t.Fatal(err)
	}
	additional := regexp.MustCompile(`Kthena does not have these fields of Gangway: (.*)\.\n`).FindSubmatch(page)
	if additional == nil {
		t.Fatal("the list of additional fields is missing")
	}
	for path := range strings.SplitSeq(string(additional[1]), ", ") {
		documented.Insert(strings.Trim(path, "`"))
	}
	for path := range fields {
		if !slices.ContainsFunc(sets.List(documented), func(d string) bool {
			if strings.HasPrefix(d, path) {
				return true
			}
			// A documented field includes its own fields, unless these are documented separately.
			return strings.HasPrefix(path, d) && !slices.ContainsFunc(sets.List(documented), func(other string) bool {
				return other != d && strings.HasPrefix(other, d)
			})
		}) {
			t.Errorf("%s is in the CRD, but not in %s", path, kthenaPage)
		}
	}
}

// modelServingFields returns the schemas of all fields of a ModelServing's spec and status by their paths,
// without the fields of Kubernetes' own types.
func modelServingFields(t *testing.T) map[string]*apiextensionsv1.JSONSchemaProps {
	t.Helper()
	raw, err := os.ReadFile("../config/crd/bases/workload.serving.volcano.sh_modelservings.yaml")
	if err != nil {
		t.Fatal(err)
	}
	crd := &apiextensionsv1.CustomResourceDefinition{}
	if err := yaml.UnmarshalStrict(raw, crd); err != nil {
		t.Fatal(err)
	}
	fields := map[string]*apiextensionsv1.JSONSchemaProps{}
	var add func(path string, schema apiextensionsv1.JSONSchemaProps)
	add = func(path string, schema apiextensionsv1.JSONSchemaProps) {
		fields[path] = &schema
		if strings.HasSuffix(path, "Template.spec") || path == "status.conditions" {
			return
		}
		properties := schema.Properties
		if schema.Items != nil {
			path, properties = path+"[]", schema.Items.Schema.Properties
		}
		for name, property := range properties {
			add(path+"."+name, property)
		}
	}
	root := crd.Spec.Versions[0].Schema.OpenAPIV3Schema
	for _, name := range []string{"spec", "status"} {
		add(name, root.Properties[name])
	}
	return fields
}

func typeOf(schema *apiextensionsv1.JSONSchemaProps) string {
	switch {
	case schema.XIntOrString:
		return "integer or string"
	case schema.Type == "":
		return "any"
	}
	return schema.Type
}

// defaultOf returns the default in the schema or, if there is none, the one in the description.
func defaultOf(schema *apiextensionsv1.JSONSchemaProps) string {
	if schema.Default != nil {
		return strings.Trim(string(schema.Default.Raw), `"`)
	}
	if m := regexp.MustCompile(`Default: (\S+)\.( |$)`).FindStringSubmatch(schema.Description); m != nil {
		return m[1]
	}
	return ""
}

// TestKthenaManifestContainsAllFields checks that testdata/kthena.in.yaml, which
// TestExistingManifestsAreAccepted creates, contains all fields of the table.
func TestKthenaManifestContainsAllFields(t *testing.T) {
	manifest := read(t, "testdata/kthena.in.yaml").Object
	for _, row := range gangwaytesting.MarkdownTable(t, kthenaPage, "## Fields") {
		path := strings.Trim(row[0], "`")
		if strings.HasPrefix(path, "spec.") && !contains(manifest, strings.Split(path, ".")) {
			t.Errorf("the manifest has no %s", path)
		}
	}
}

// contains reports whether an object has the field, in at least one element of each list on its path.
func contains(object any, path []string) bool {
	if len(path) == 0 {
		return true
	}
	name, isList := strings.CutSuffix(path[0], "[]")
	fields, _ := object.(map[string]any)
	value, ok := fields[name]
	if !isList {
		return ok && contains(value, path[1:])
	}
	items, _ := value.([]any)
	return slices.ContainsFunc(items, func(item any) bool { return contains(item, path[1:]) })
}

// TestUnknownFieldsAreReported applies a field that is not in the CRD, because a later version of Kthena
// has added it.
func TestUnknownFieldsAreReported(t *testing.T) {
	const unknown = `unknown field "spec.bootstrapAccelerateStrategy"`
	dir := t.TempDir()
	kubeconfig, manifest := filepath.Join(dir, "kubeconfig"), filepath.Join(dir, "manifest.yaml")
	object := read(t, "testdata/modelserving-pd.in.yaml")
	object.Object["spec"].(map[string]any)["bootstrapAccelerateStrategy"] = map[string]any{"provider": "ModelExpress"}
	raw, err := yaml.Marshal(object.Object)
	if err != nil {
		t.Fatal(err)
	}
	for file, content := range map[string][]byte{kubeconfig: server.Environment.KubeConfig, manifest: raw} {
		if err := os.WriteFile(file, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	assets, err := kubetest.Assets()
	if err != nil {
		t.Fatal(err)
	}
	for option, want := range map[string]struct {
		accepted bool
		output   string
	}{
		"--validate=strict": {false, unknown},
		"--validate=warn":   {true, "Warning: " + unknown},
		"--validate=ignore": {true, "created"},
		"--server-side":     {false, "bootstrapAccelerateStrategy"},
	} {
		t.Run(option, func(t *testing.T) {
			cmd := exec.CommandContext(t.Context(), filepath.Join(assets, "kubectl"), "--kubeconfig="+kubeconfig,
				"apply", "--dry-run=server", option, "--filename="+manifest)
			out, err := cmd.CombinedOutput()
			if accepted := err == nil; accepted != want.accepted || !strings.Contains(string(out), want.output) {
				t.Errorf("accepted = %v, output:\n%s\nwant accepted = %v, output with %q", accepted, out, want.accepted, want.output)
			}
		})
	}
}

func TestSchemaAcceptsWhatRuns(t *testing.T) {
	for name, fields := range map[string]string{
		"a role that starts with a digit":      `name: 1p`,
		"an empty worker template":             `{workerReplicas: 0, workerTemplate: {}}`,
		"a worker template without containers": `{workerReplicas: 0, workerTemplate: {spec: {}}}`,
		"repeated keys": `entryTemplate: {spec: {containers: [{name: a, image: a}], imagePullSecrets: [{name: a}, {name: a}],
  hostAliases: [{ip: 10.0.0.1, hostnames: [a]}, {ip: 10.0.0.1, hostnames: [b]}]}}`,
	} {
		t.Run(name, func(t *testing.T) {
			object := read(t, "testdata/modelserving-pd.in.yaml")
			object.SetName("accepted")
			template := object.Object["spec"].(map[string]any)["template"].(map[string]any)
			template["restartGracePeriodSeconds"] = int64(-1)
			role := template["roles"].([]any)[0].(map[string]any)
			if err := yaml.Unmarshal([]byte(fields), &role); err != nil {
				t.Fatal(err)
			}
			if err := server.Client.Create(t.Context(), object, client.DryRunAll); err != nil {
				t.Error(err)
			}
		})
	}
}
