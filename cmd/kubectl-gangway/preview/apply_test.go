package preview_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/preview"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const firstManifest = `
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: model
  labels: {team: a}
spec:
  replicas: 2
  revisionHistoryLimit: 3
  template:
    restartGracePeriodSeconds: 60
    roles:
    - name: prefill
      replicas: 2
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1", env: [{name: A, value: "1"}]}]}}
    - name: decode
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1"}]}}
`

// secondManifest has no labels, no role decode, and fewer fields than the first one.
const secondManifest = `
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: model
spec:
  replicas: 3
  template:
    restartGracePeriodSeconds: 60
    roles:
    - name: prefill
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:2"}]}}
`

func writeFile(t *testing.T, text string) (file string) {
	t.Helper()
	file = filepath.Join(t.TempDir(), "model.yaml")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

// model returns the stored ModelServing.
func (c *cluster) model(t *testing.T, namespace string) *unstructured.Unstructured {
	t.Helper()
	obj := &unstructured.Unstructured{}
	obj.SetGroupVersionKind(workloadv1alpha1.GroupVersion.WithKind(workloadv1alpha1.ModelServingKind))
	if err := c.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "model"}, obj); err != nil {
		t.Fatal(err)
	}
	return obj
}

// The changes are those of the real kubectl apply, for each way in which the object was created before.
func TestChangesAreThoseOfKubectlApply(t *testing.T) {
	c := sharedCluster(t)
	for name, test := range map[string]struct{ create, apply []string }{
		"client-side":                   {[]string{"apply"}, []string{"apply"}},
		"created without annotation":    {[]string{"create"}, []string{"apply"}},
		"server-side":                   {[]string{"apply", "--server-side"}, []string{"apply", "--server-side"}},
		"server-side after client-side": {[]string{"apply"}, []string{"apply", "--server-side"}},
	} {
		t.Run(name, func(t *testing.T) {
			if !slices.Equal(test.create, test.apply) {
				gangwaytesting.Variant(t)
			}
			t.Parallel()
			namespace := c.namespace(t)
			c.kubectl(t, namespace, append(test.create, "-f", writeFile(t, firstManifest))...)
			before := c.model(t, namespace)

			args := slices.Concat(test.apply[1:], []string{"-f", writeFile(t, secondManifest)})
			output := c.plan(t, namespace, append(args, "-o", "json")...)
			var got preview.Plan
			if err := json.Unmarshal([]byte(output.stdout), &got); err != nil {
				t.Fatal(err, output)
			}
			if stored := c.model(t, namespace); stored.GetGeneration() != before.GetGeneration() {
				t.Error("the command changed the object")
			}
			c.kubectl(t, namespace, append([]string{"apply"}, args...)...)
			want, err := json.MarshalIndent(preview.Changes(before, c.model(t, namespace)), "", " ")
			if err != nil {
				t.Fatal(err)
			}
			shown, err := json.MarshalIndent(got.Objects[0].Changes, "", " ")
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(string(want), string(shown)); diff != "" {
				t.Errorf("changes (-kubectl apply +plan):\n%s", diff)
			}
			if after := c.plan(t, namespace, args...); after.code != 0 {
				t.Errorf("a second kubectl apply would change something:\n%v", after)
			}
		})
	}
}

func TestConflictWithFieldManager(t *testing.T) {
	c := sharedCluster(t)
	namespace := c.namespace(t)
	file := writeFile(t, firstManifest)
	c.kubectl(t, namespace, "apply", "--server-side", "-f", file)
	patch := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"replicas": 4}}`))
	if err := c.Client.Patch(t.Context(), c.model(t, namespace), patch, client.FieldOwner("autoscaler")); err != nil {
		t.Fatal(err)
	}
	got := c.plan(t, namespace, "--server-side", "-f", file)
	want := result{stdout: `ms/model would be rejected
  Error:       spec.replicas: conflict with "autoscaler" using workload.serving.volcano.sh/v1alpha1; remove the field from the manifest, or add --force-conflicts
`, stderr: "error: ModelServing \"model\" would be rejected\n", code: 1}
	if diff := cmp.Diff(want.String(), got.String()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if got := c.plan(t, namespace, "--server-side", "--force-conflicts", "-f", file); !strings.Contains(got.stdout, "spec.replicas: 4 -> 2") {
		t.Errorf("with --force-conflicts:\n%v", got)
	}
}

func TestDefaultsInAListAreNoConflict(t *testing.T) {
	c := sharedCluster(t)
	const manifest = firstManifest + "  plugins: [{name: headless-service}]\n"
	for _, create := range [][]string{{"apply"}, {"apply", "--server-side", "--field-manager=argocd-controller"}} {
		namespace, file := c.namespace(t), writeFile(t, manifest)
		c.kubectl(t, namespace, append(create, "-f", file)...)
		got := c.plan(t, namespace, "--server-side", "-f", file)
		if got.code != 0 || !strings.Contains(got.stdout, "spec.plugins: unchanged, but kubectl apply --server-side needs --force-conflicts") {
			t.Errorf("the same manifest after %v:\n%v", create, got)
		}
		got = c.plan(t, namespace, "--server-side", "-f", writeFile(t, strings.Replace(manifest, "headless-service", "lws-standard-labels", 1)))
		if got.code != 1 || !strings.Contains(got.stdout, "spec.plugins: conflict with") {
			t.Errorf("another plugin after %v:\n%v", create, got)
		}
	}
}

// A reviewer may not apply the object, so it is checked without the API server.
func TestReviewerWithoutWritePermission(t *testing.T) {
	c := sharedCluster(t)
	namespace := c.namespace(t)
	c.kubectl(t, namespace, "apply", "-f", "testdata/new-image/existing")
	c.waitUntilReady(t, namespace)
	binding := &rbacv1.RoleBinding{
		Name: "reviewer", Namespace: namespace,
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: "reviewer"}},
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "reviewer"},
	}
	role := &rbacv1.ClusterRole{
		Name:  "reviewer",
		Rules: []rbacv1.PolicyRule{{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get", "list"}}},
	}
	for _, obj := range []client.Object{role, binding} {
		if err := c.Client.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile("testdata/new-image/output.golden")
	if err != nil {
		t.Fatal(err)
	}
	c.AwaitPermission(t, "reviewer", namespace, "pods")
	got := c.plan(t, namespace, "-f", "testdata/new-image/input.yaml", "--as=reviewer")
	const note = "note: you do not have permission to list nodes, so the plan does not show whether the new Pods fit\n" +
		"note: you do not have permission to apply ModelServing \"llama\", so the webhooks and policies of the cluster did not check it\n"
	if got.stderr != note {
		t.Errorf("stderr: %q, want %q", got.stderr, note)
	}
	got.stderr = ""
	if diff := cmp.Diff(string(want), got.String()); diff != "" {
		t.Errorf("(-administrator +reviewer):\n%s", diff)
	}
}

// The API server cannot check an object whose namespace does not exist yet.
func TestNamespaceInTheInput(t *testing.T) {
	c := sharedCluster(t)
	text := strings.Replace(firstManifest, "  name: model\n", "  name: model\n  namespace: new-team\n", 1)
	file := writeFile(t, "apiVersion: v1\nkind: Namespace\nmetadata: {name: new-team}\n---"+text)
	got := c.plan(t, "", "-f", file)
	note := "note: the namespace of ModelServing \"model\" does not exist yet, so the webhooks and policies of the cluster did not check it\n"
	if got.code != 2 || !strings.Contains(got.stdout, "6 created") || !strings.HasSuffix(got.stderr, note) {
		t.Errorf("unexpected output:\n%v", got)
	}
	if got := c.plan(t, "", "-f", writeFile(t, text)); got.code != 1 || !strings.Contains(got.stdout, `namespaces "new-team" not found`) {
		t.Errorf("without the Namespace:\n%v", got)
	}
}

func TestReviewerOfOneNamespaceSeesItsConflicts(t *testing.T) {
	c := sharedCluster(t)
	namespace := c.namespace(t)
	c.kubectl(t, namespace, "apply", "-f", writeFile(t, routed("ModelServing", namespace, "one", "chat", "")))
	c.kubectl(t, namespace, "create", "-f", writeFile(t, `---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: team}, rules: [{apiGroups: ["*"], resources: ["*"], verbs: [get, list]}]}
`))
	c.kubectl(t, namespace, "create", "rolebinding", "team", "--role=team", "--user=team")
	c.AwaitPermission(t, "team", namespace, "pods")
	got := c.plan(t, namespace, "--as=team", "-f", writeFile(t, routed("ModelServing", namespace, "two", "chat", "")))
	if !strings.Contains(got.stdout, `already listed by ModelServing "one"`) || !strings.Contains(got.stdout, "HostConflict") || strings.Contains(got.stdout, "could not read") {
		t.Error(got)
	}
}
