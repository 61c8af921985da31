package why_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/why"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

// shell runs the command as a user in a namespace.
type shell struct {
	testing.TB
	kubeconfig, namespace string
}

func (s shell) run(args ...string) (stdout, stderr string, code int) {
	s.Helper()
	var out, errOut bytes.Buffer
	o := cli.NewOptions(genericiooptions.IOStreams{Out: &out, ErrOut: &errOut})
	o.Config.KubeConfig, o.Config.Namespace, o.Config.CacheDir = &s.kubeconfig, &s.namespace, new(s.TempDir())
	o.Clock = clocktesting.NewFakePassiveClock(time.Now())
	cmd := why.NewCommand(o)
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	code = cli.Execute(s.Context(), cmd, args, &errOut)
	return out.String(), errOut.String(), code
}

func create(t *testing.T, namespace string, objects ...client.Object) {
	t.Helper()
	for _, obj := range objects {
		obj.SetNamespace(namespace)
		obj.SetUID("")
		obj.SetGeneration(0)
		if err := server.Client.Create(t.Context(), obj); err != nil {
			t.Fatalf("create %T %q: %v", obj, obj.GetName(), err)
		}
	}
}

func newModel() client.Object {
	return gangwaytesting.MakeModelServing("sample").Role(gangwaytesting.MakeRole("prefill").Workers(1).Obj()).Obj()
}

func TestWhy(t *testing.T) {
	s := shell{t, server.KubeConfig(t, "admin", "system:masters"), server.Namespace(t, nil)}
	create(t, s.namespace, newModel(), &corev1.Event{
		Name:           "evicted",
		InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: s.namespace, Name: "sample-3-prefill-0-0", UID: "earlier"},
		Reason:         "Evicted", Message: "The node was low on resource: memory.", Type: "Warning", LastTimestamp: metav1.NewTime(time.Now()),
	})

	out, errOut, code := s.run("ms/sample")
	want := `ModelServing "sample" is not Ready: ServingGroup "sample-0" is being created

Gangway: not running
  Why:     no manager replica holds the leader election Lease, so Gangway is not making any changes
  You can: check the Gangway Pods and their logs: kubectl get pods -A -l app.kubernetes.io/name=gangway

ServingGroup sample-0: not available
  Why:     some of its Pods do not exist yet
  Next:    Gangway creates 1 PodGroup, 1 Service and 2 Pods, because the spec requires it
`
	if diff := cmp.Diff(want, out); diff != "" || errOut != "" || code != 0 {
		t.Errorf("exit code %d, stderr %q, stdout (-want +got):\n%s", code, errOut, diff)
	}

	out, _, _ = s.run("ms/sample", "sample-3-prefill-0-0")
	for _, part := range []string{
		`Pod "sample-3-prefill-0-0" no longer exists, and the spec does not require it`,
		"spec.replicas is 1, which does not include ServingGroup sample-3", "Evicted", "The node was low on resource: memory.",
	} {
		if !strings.Contains(out, part) {
			t.Errorf("the answer about a deleted Pod does not contain %q:\n%s", part, out)
		}
	}

	var answer why.Answer
	out, _, _ = s.run("ms/sample", "pod/sample-0-prefill-0-1", "-o", "json")
	if err := json.Unmarshal([]byte(out), &answer); err != nil || answer.Healthy || len(answer.Findings) != 1 || answer.Findings[0].State != "does not exist" {
		t.Errorf("json output (%v):\n%s", err, out)
	}

	for _, tc := range []struct {
		args []string
		want string
	}{
		{[]string{"ms/sample", "sample-0-prefil-0-0"}, `error: ModelServing "sample" has no Pod "sample-0-prefil-0-0", and there are no Events about one; did you mean "sample-0-prefill-0-0"?` + "\n"},
		{[]string{"ms/sample", "-o", "xml"}, "error: --output=xml is invalid: use one of json, yaml\n"},
		{[]string{"ms/smaple"}, `error: there is no ModelServing "smaple" in namespace "` + s.namespace + `"; did you mean "sample"?` + "\n"},
	} {
		out, errOut, code := s.run(tc.args...)
		if diff := cmp.Diff(tc.want, errOut); diff != "" || out != "" || code != 1 {
			t.Errorf("%v: exit code %d, stdout %q, stderr (-want +got):\n%s", tc.args, code, out, diff)
		}
	}
}

func TestWhyOfVLLMService(t *testing.T) {
	s := shell{t, server.KubeConfig(t, "admin", "system:masters"), server.Namespace(t, nil)}
	create(t, s.namespace, &aiinfrav1alpha1.VLLMService{
		Name: "qwen",
		Spec: aiinfrav1alpha1.VLLMServiceSpec{
			Image: "vllm/vllm-openai:v1", ModelPath: "/data/qwen", ModelName: "qwen",
			Storage: aiinfrav1alpha1.Storage{PVCName: "models", MountPath: "/data"},
		},
	})
	out, errOut, code := s.run("vllm/qwen")
	for _, part := range []string{
		`PersistentVolumeClaim "models" does not exist`, "Gangway creates 1 Deployment, because the spec requires it",
	} {
		if !strings.Contains(out, part) || errOut != "" || code != 0 {
			t.Errorf("the answer does not contain %q; exit code %d, stderr %q, stdout:\n%s", part, code, errOut, out)
		}
	}
}

func TestWhyOfVLLMServiceThatWaitsForKueue(t *testing.T) {
	server.InstallCRDs(t, kubetest.Kueue)
	namespace := server.Namespace(t, nil)
	v := &aiinfrav1alpha1.VLLMService{
		Name: "qwen", Labels: map[string]string{kueue.LabelQueue: "serving"},
		Spec: aiinfrav1alpha1.VLLMServiceSpec{Image: "vllm/vllm-openai:v1", ModelPath: "Qwen/Qwen3-8B", ModelName: "qwen"},
	}
	pod := &corev1.Pod{
		Name: "qwen-abc-defgh", Labels: map[string]string{podmeta.LabelVLLMService: "qwen"},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "vllm", Image: "vllm"}}},
	}
	kueue.Submit(&pod.ObjectMeta, &pod.Spec, "serving", "")
	create(t, namespace, v, pod,
		&rbacv1.Role{Name: "engineer", Rules: []rbacv1.PolicyRule{{
			APIGroups: []string{"", "apps", "aiinfra.example.com", "gateway.networking.k8s.io"}, Resources: []string{"*"}, Verbs: []string{"get", "list"},
		}}},
		&rbacv1.RoleBinding{
			Name:     "engineer",
			RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "engineer"},
			Subjects: []rbacv1.Subject{{Kind: "User", APIGroup: rbacv1.GroupName, Name: "engineer"}},
		})
	workload := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"podSets": []any{map[string]any{
		"count": int64(1), "template": map[string]any{"spec": map[string]any{"containers": []any{map[string]any{"name": "vllm"}}}},
	}}}}}
	workload.SetGroupVersionKind(kueue.API.GangKind())
	workload.SetName("of-the-pod")
	workload.SetLabels(map[string]string{kueuepod.LabelOwnerUID: string(pod.UID)})
	create(t, namespace, workload)
	workload.Object["status"] = map[string]any{"conditions": []any{map[string]any{
		"type": "QuotaReserved", "status": "False", "reason": "Pending", "message": "insufficient unused quota", "lastTransitionTime": "2026-01-01T00:00:00Z",
	}}}
	v.Status.Conditions = []metav1.Condition{{
		Type: "GangSchedulingReady", Status: metav1.ConditionFalse, Reason: "WaitingForQuota", Message: "what the manager has seen", LastTransitionTime: metav1.Now(),
	}}
	for _, object := range []client.Object{workload, v} {
		if err := server.Client.Status().Update(t.Context(), object); err != nil {
			t.Fatal(err)
		}
	}
	server.AwaitPermission(t, "engineer", namespace, "vllmservices.aiinfra.example.com")

	for kubeconfig, want := range map[string]string{
		server.KubeConfig(t, "admin", "system:masters"): "insufficient unused quota",
		server.KubeConfig(t, "engineer"):                "what the manager has seen", // This user may not read Workloads.
	} {
		out, errOut, _ := shell{t, kubeconfig, namespace}.run("vllm/qwen")
		if text := strings.Join(strings.Fields(out), " "); !strings.Contains(text, want) || !strings.Contains(text, "waiting for Kueue") {
			t.Errorf("the answer does not contain %q; stderr %q, stdout:\n%s", want, errOut, out)
		}
	}
}

func TestMissingPermissionsAreNamed(t *testing.T) {
	s := shell{t, server.KubeConfig(t, "engineer"), server.Namespace(t, nil)}
	create(t, s.namespace, newModel(),
		&rbacv1.Role{Name: "engineer", Rules: []rbacv1.PolicyRule{{
			APIGroups: []string{"", "apps", "workload.serving.volcano.sh", "scheduling.volcano.sh", "gateway.networking.k8s.io"},
			Resources: []string{"modelservings", "pods", "services", "controllerrevisions", "podgroups", "httproutes"}, Verbs: []string{"get", "list"},
		}}},
		&rbacv1.RoleBinding{
			Name:     "engineer",
			RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "engineer"},
			Subjects: []rbacv1.Subject{{Kind: "User", APIGroup: rbacv1.GroupName, Name: "engineer"}},
		})
	server.AwaitPermission(t, "engineer", s.namespace, "pods")
	out, errOut, code := s.run("ms/sample")
	if !strings.Contains(out, "ServingGroup sample-0: not available") || code != 0 {
		t.Errorf("exit code %d, stdout:\n%s", code, out)
	}
	const want = "note: the explanation may be incomplete because you do not have permission to read events, leases (cluster scope), namespaces, modelautoscalers\n"
	if diff := cmp.Diff(want, errOut); diff != "" {
		t.Errorf("stderr (-want +got):\n%s", diff)
	}
}

func TestWhyNamesTheAutoscalersOfTheModel(t *testing.T) {
	s := shell{t, server.KubeConfig(t, "admin", "system:masters"), server.Namespace(t, nil)}
	autoscaler := func(name string) *gangwayv1alpha1.ModelAutoscaler {
		ref := gangwayv1alpha1.ScaleTargetRef{APIVersion: "gangway.dev/v1alpha1", Kind: "RoleScalingAdapter", Name: name}
		return &gangwayv1alpha1.ModelAutoscaler{
			Name: name, Spec: gangwayv1alpha1.ModelAutoscalerSpec{ScaleTargetRef: ref, MaxReplicas: 8, TargetRequests: 4},
		}
	}
	own := autoscaler("prefill")
	create(t, s.namespace, newModel(), own, autoscaler("unrelated"), &gangwayv1alpha1.RoleScalingAdapter{
		Name: "prefill", Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: "sample", Role: "prefill"},
	})
	own.Status.Requests, own.Status.DesiredReplicas = 11, 3
	own.Status.Conditions[0].Reason, own.Status.Conditions[0].Message = "Unschedulable", "no room"
	if err := server.Client.Status().Update(t.Context(), own); err != nil {
		t.Fatal(err)
	}
	const want = `
ModelAutoscaler prefill: sets the replicas of role prefill to 3, between 1 and 8
  Why:     open and waiting requests when its status last changed: 11
  Why:     Unschedulable: no room
`
	if out, _, _ := s.run("ms/sample"); !strings.HasSuffix(out, want) {
		t.Errorf("got:\n%s\nwant at the end:%s", out, want)
	}
}
