package bundle_test

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	resourcev1 "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/bundle"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
	"github.com/gangway-serving/gangway/plan/names"
)

// secret is the value that must not be in any bundle.
const secret = `planted"secret<1`

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

func run(t *testing.T, kubeconfig, namespace string, args ...string) (stdout, stderr string, code int) {
	t.Helper()
	var out, errOut bytes.Buffer
	o := cli.NewOptions(genericiooptions.IOStreams{Out: &out, ErrOut: &errOut})
	o.Config.KubeConfig, o.Config.Namespace, o.Config.CacheDir = &kubeconfig, &namespace, new(t.TempDir())
	o.Clock = clocktesting.NewFakePassiveClock(time.Now())
	cmd := bundle.NewCommand(o)
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	code = cli.Execute(t.Context(), cmd, args, &errOut)
	return out.String(), errOut.String(), code
}

// unpack returns the files of a bundle, in order.
func unpack(t *testing.T, name string) (order []string, files map[string]string) {
	t.Helper()
	f, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close() //nolint:errcheck // Read only.
	uncompressed, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	files = map[string]string{}
	for archive := tar.NewReader(uncompressed); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return order, files
		}
		if err != nil {
			t.Fatal(err)
		}
		content, err := io.ReadAll(archive)
		if err != nil {
			t.Fatal(err)
		}
		order, files[header.Name] = append(order, header.Name), string(content)
	}
}

func create(t *testing.T, objects ...client.Object) {
	t.Helper()
	for _, obj := range objects {
		wanted := obj.DeepCopyObject().(client.Object)
		if err := server.Client.Create(t.Context(), obj); err != nil {
			t.Fatalf("create %T %q: %v", obj, obj.GetName(), err)
		}
		switch o := obj.(type) {
		case *corev1.Pod:
			o.Status = wanted.(*corev1.Pod).Status
		case *corev1.Node:
			o.Status = wanted.(*corev1.Node).Status
		default:
			continue
		}
		if err := server.Client.Status().Update(t.Context(), obj); err != nil {
			t.Fatalf("update the status of %T %q: %v", obj, obj.GetName(), err)
		}
	}
}

// startKubelet starts the part of a kubelet that returns logs, and returns the name of its Node. Each log contains the
// secret, and the log of a Pod named verbose has as many lines as the request allows.
func startKubelet(t *testing.T) string {
	t.Helper()
	kubelet := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if lines, _ := strconv.Atoi(r.URL.Query().Get("tailLines")); strings.Contains(r.URL.Path, "/verbose/") {
			fmt.Fprint(w, strings.Repeat("line\n", lines-3))
		}
		fmt.Fprintf(w, "log %s previous=%s\nconnecting with %s\nas JSON: %q\n", r.URL.Path, r.URL.Query().Get("previous"), secret, secret)
	}))
	t.Cleanup(kubelet.Close)
	host, port, err := net.SplitHostPort(kubelet.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	number, err := strconv.ParseInt(port, 10, 32)
	if err != nil {
		t.Fatal(err)
	}
	node := &corev1.Node{GenerateName: "node-", Status: corev1.NodeStatus{
		Addresses:       []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: host}},
		DaemonEndpoints: corev1.NodeDaemonEndpoints{KubeletEndpoint: corev1.DaemonEndpoint{Port: int32(number)}},
	}}
	create(t, node)
	return node.Name
}

// pod returns a Pod whose container has restarted once.
func pod(namespace, name, node string, labels map[string]string, env ...corev1.EnvVar) *corev1.Pod {
	return &corev1.Pod{
		Namespace: namespace, Name: name, Labels: labels,
		Spec: corev1.PodSpec{NodeName: node, Containers: []corev1.Container{{Name: "server", Image: "x", Env: env}}},
		Status: corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{{
			Name: "server", RestartCount: 1, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}},
		}}},
	}
}

func TestBundleContainsNoSecrets(t *testing.T) {
	namespace, system, node := server.Namespace(t, nil), server.Namespace(t, nil), startKubelet(t)
	token := corev1.EnvVar{Name: "HF_TOKEN", Value: secret}
	withToken := func(t *workloadv1alpha1.PodTemplateSpec) { t.Spec.Containers[0].Env = []corev1.EnvVar{token} }
	ms := gangwaytesting.MakeModelServing("sample").Namespace(namespace).UID("").Generation(0).
		Annotation(corev1.LastAppliedConfigAnnotation, fmt.Sprintf(`{"env":[{"name":"HF_TOKEN","value":%q}]}`, secret)).
		Role(gangwaytesting.MakeRole("a").Entry(withToken).Obj()).Obj()
	create(t, ms)
	owner := []metav1.OwnerReference{*metav1.NewControllerRef(ms, workloadv1alpha1.GroupVersion.WithKind("ModelServing"))}
	modelPod := pod(namespace, "sample-0-a-0-0", node, map[string]string{names.LabelModelServing: "sample"}, token)
	modelPod.OwnerReferences = owner
	template, err := json.Marshal(ms)
	if err != nil {
		t.Fatal(err)
	}
	create(t, modelPod,
		&appsv1.ControllerRevision{
			Namespace: namespace, Name: "sample-old", OwnerReferences: owner,
			Revision: 1, Data: runtime.RawExtension{Raw: template},
		},
		&corev1.Secret{Namespace: namespace, Name: "sample", StringData: map[string]string{"token": secret}},
		&corev1.Event{
			Namespace: namespace, Name: "failed",
			InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: namespace, Name: "sample-0-a-0-0"},
			Reason:         "Failed", Message: "cannot log in with " + secret,
		},
		&appsv1.Deployment{
			Namespace: system, Name: "gangway", Labels: gangwayLabels,
			Spec: appsv1.DeploymentSpec{
				Selector: &metav1.LabelSelector{MatchLabels: gangwayLabels},
				Template: corev1.PodTemplateSpec{
					ObjectMeta: metav1.ObjectMeta{Labels: gangwayLabels},
					Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "server", Image: "registry.example/gangway:v1"}}},
				},
			},
		},
		pod(system, "gangway-0", node, gangwayLabels),
	)

	t.Chdir(t.TempDir())
	out, errOut, code := run(t, server.KubeConfig(t, "admin", "system:masters"), namespace, "ms/sample")
	if code != 0 || errOut != "" || !strings.Contains(out, "Wrote gangway-debug-sample.tar.gz") || !strings.Contains(out, "the value of HF_TOKEN") {
		t.Fatalf("exit code %d, stderr %q, stdout:\n%s", code, errOut, out)
	}
	order, files := unpack(t, "gangway-debug-sample.tar.gz")
	files["stdout"] = out
	for name, content := range files {
		for _, form := range []string{secret, "planted", base64.StdEncoding.EncodeToString([]byte(secret))} {
			if strings.Contains(content, form) {
				t.Errorf("%s contains the secret as %s:\n%s", name, form, content)
			}
		}
	}
	want := []string{
		"model/modelserving.yaml", "model/controllerrevisions.yaml", "model/pods.yaml", "model/nodes.yaml", "model/events.txt", "status.txt", "why.txt",
		"gangway/events-" + system + ".txt", "gangway/deployments.yaml", "gangway/pods.yaml", "versions.txt",
		"model/logs/sample-0-a-0-0/server.log", "model/logs/sample-0-a-0-0/server.previous.log",
		"gangway/logs/gangway-0/server.log", "gangway/logs/gangway-0/server.previous.log", "README.txt",
	}
	for i := range want {
		want[i] = "gangway-debug-sample/" + want[i]
	}
	if diff := cmp.Diff(want, order); diff != "" {
		t.Errorf("files (-want +got):\n%s", diff)
	}
	for name, part := range map[string]string{
		"versions.txt":                   "registry.example/gangway:v1",
		"why.txt":                        `ModelServing "sample" is not Ready`,
		"model/events.txt":               "cannot log in with REDACTED",
		"model/controllerrevisions.yaml": "value: REDACTED",
		"gangway/logs/gangway-0/server.previous.log": "previous=true\nconnecting with REDACTED",
		"README.txt": "the value of HF_TOKEN",
	} {
		if content := files["gangway-debug-sample/"+name]; !strings.Contains(content, part) {
			t.Errorf("%s does not contain %q:\n%s", name, part, content)
		}
	}

	if out, _, _ := run(t, server.KubeConfig(t, "admin", "system:masters"), namespace, "ms/sample"); !strings.Contains(out, "Wrote gangway-debug-sample-2.tar.gz") {
		t.Errorf("the second bundle: %s", out)
	}
	_, errOut, code = run(t, server.KubeConfig(t, "admin", "system:masters"), namespace, "--file", "gangway-debug-sample.tar.gz")
	if want := "error: --file=gangway-debug-sample.tar.gz already exists: delete it or choose another name\n"; errOut != want || code != 1 {
		t.Errorf("exit code %d, stderr %q, want %q", code, errOut, want)
	}
}

var gangwayLabels = map[string]string{"app.kubernetes.io/name": "gangway"}

func TestMissingPermissionsDoNotStopTheBundle(t *testing.T) {
	namespace := server.Namespace(t, nil)
	create(t, gangwaytesting.MakeModelServing("sample").Namespace(namespace).UID("").Generation(0).Role(gangwaytesting.MakeRole("a").Obj()).Obj(),
		&rbacv1.Role{Namespace: namespace, Name: "reader", Rules: []rbacv1.PolicyRule{{
			APIGroups: []string{"workload.serving.volcano.sh"}, Resources: []string{"modelservings"}, Verbs: []string{"get", "list"},
		}}},
		&rbacv1.RoleBinding{
			Namespace: namespace, Name: "reader",
			RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "reader"},
			Subjects: []rbacv1.Subject{{Kind: "User", APIGroup: rbacv1.GroupName, Name: "reader"}},
		})
	t.Chdir(t.TempDir())
	server.AwaitPermission(t, "reader", namespace, "modelservings.workload.serving.volcano.sh")
	out, _, code := run(t, server.KubeConfig(t, "reader"), namespace, "ms/sample", "--file", "reader.tar.gz")
	if code != 0 || !strings.Contains(out, "Not collected:") {
		t.Fatalf("exit code %d:\n%s", code, out)
	}
	_, files := unpack(t, "reader.tar.gz")
	readme := files["gangway-debug-sample/README.txt"]
	for _, part := range []string{"- Pods: ", "- Events in namespace " + namespace, "- why.txt: "} {
		if !strings.Contains(readme, part) {
			t.Errorf("README.txt does not list %q:\n%s", part, readme)
		}
	}
	if files["gangway-debug-sample/model/modelserving.yaml"] == "" {
		t.Error("the ModelServing is missing")
	}
}

func TestBundleHasTheDownloadWithoutItsToken(t *testing.T) {
	namespace := server.Namespace(t, nil)
	ms := gangwaytesting.MakeModelServing("sample").Namespace(namespace).UID("").Generation(0).Role(gangwaytesting.MakeRole("a").Obj()).Obj()
	gangwaytesting.ChangeSpec(ms, "weights", "x")
	create(t, ms)
	download := pod(namespace, "download", startKubelet(t), nil, corev1.EnvVar{Name: "HF_TOKEN", Value: secret},
		corev1.EnvVar{Name: "HF_ENDPOINT", Value: "https://user:planted-password@mirror.example"})
	download.Spec.RestartPolicy = corev1.RestartPolicyOnFailure
	job := &batchv1.Job{
		Namespace: namespace, Name: "download", OwnerReferences: []metav1.OwnerReference{podmeta.OwnerReference(ms)},
		Spec: batchv1.JobSpec{Template: corev1.PodTemplateSpec{Spec: *download.Spec.DeepCopy()}},
	}
	create(t, job)
	download.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(job, batchv1.SchemeGroupVersion.WithKind("Job"))}
	create(t, download)

	t.Chdir(t.TempDir())
	if _, errOut, code := run(t, server.KubeConfig(t, "admin", "system:masters"), namespace, "ms/sample"); code != 0 {
		t.Fatalf("exit code %d, stderr %q", code, errOut)
	}
	_, files := unpack(t, "gangway-debug-sample.tar.gz")
	for name, want := range map[string]string{
		"model/jobs.yaml": "HF_TOKEN", "model/logs/download/server.log": "connecting with",
		"why.txt": "weights cannot be downloaded", "status.txt": "weights cannot be downloaded",
	} {
		if got := files["gangway-debug-sample/"+name]; !strings.Contains(got, want) {
			t.Errorf("%s lacks %q:\n%s", name, want, got)
		}
	}
	for name, content := range files {
		if strings.Contains(content, "planted") {
			t.Errorf("%s contains a secret:\n%s", name, content)
		}
	}
}

func TestALogThatReachesTheLineLimitIsListedAsShortened(t *testing.T) {
	namespace, node := server.Namespace(t, nil), startKubelet(t)
	ms := gangwaytesting.MakeModelServing("sample").Namespace(namespace).UID("").Generation(0).Role(gangwaytesting.MakeRole("a").Obj()).Obj()
	create(t, ms)
	for _, name := range []string{"verbose", "quiet"} {
		p := pod(namespace, name, node, map[string]string{names.LabelModelServing: "sample"})
		p.OwnerReferences = []metav1.OwnerReference{podmeta.OwnerReference(ms)}
		create(t, p)
	}

	t.Chdir(t.TempDir())
	out, errOut, code := run(t, server.KubeConfig(t, "admin", "system:masters"), namespace, "ms/sample")
	if code != 0 || !strings.Contains(out, "verbose/server.log: the last lines") || strings.Contains(out, "quiet/server.log: the last lines") {
		t.Errorf("exit code %d, stderr %q, stdout:\n%s", code, errOut, out)
	}
}

func TestBundleHasTheDRAObjects(t *testing.T) {
	kubetest.NeedsKubernetes(t, server.Config, "1.34")
	namespace, spec := server.Namespace(t, nil), nvidia.ClaimSpec(dra.ClassGPU, 1)
	create(t, gangwaytesting.MakeModelServing("sample").Namespace(namespace).UID("").Generation(0).Role(gangwaytesting.MakeRole("a").Obj()).Obj(),
		nvidia.Template(namespace, "one-gpu", spec),
		&resourcev1.ResourceClaim{Namespace: namespace, Name: "shared", Spec: spec})
	for _, obj := range []client.Object{&nvidia.Classes()[0], nvidia.Slice("gpu-node", nvidia.L4, 1)} {
		create(t, obj)
		t.Cleanup(func() { _ = server.Client.Delete(context.Background(), obj) })
	}

	t.Chdir(t.TempDir())
	if _, errOut, code := run(t, server.KubeConfig(t, "admin", "system:masters"), namespace, "ms/sample"); code != 0 {
		t.Fatalf("exit code %d, stderr %q", code, errOut)
	}
	_, files := unpack(t, "gangway-debug-sample.tar.gz")
	for name, want := range map[string]string{
		"resourceclaimtemplates": "name: one-gpu", "resourceclaims": "name: shared", "deviceclasses": "name: " + dra.ClassGPU, "resourceslices": nvidia.L4.Name,
	} {
		if got := files["gangway-debug-sample/model/"+name+".yaml"]; !strings.Contains(got, want) {
			t.Errorf("%s.yaml lacks %q:\n%s", name, want, got)
		}
	}
}

func TestBundleHasKueuesObjects(t *testing.T) {
	server.InstallCRDs(t, kubetest.Kueue)
	namespace := server.Namespace(t, nil)
	ms := gangwaytesting.MakeModelServing("sample").Namespace(namespace).UID("").Generation(0).Role(gangwaytesting.MakeRole("a").Obj()).Obj()
	create(t, ms)
	object := func(kind, name string, spec map[string]any) *unstructured.Unstructured {
		o := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
		o.SetGroupVersionKind(kueue.GroupVersion.WithKind(kind))
		o.SetNamespace(namespace)
		o.SetName(name)
		return o
	}
	container := map[string]any{"name": "engine", "env": []any{map[string]any{"name": "HF_TOKEN", "value": secret}}}
	podSet := map[string]any{"name": "a", "count": int64(1), "template": map[string]any{"spec": map[string]any{"containers": []any{container}}}}
	own := object("Workload", "sample-0", map[string]any{"podSets": []any{podSet}})
	own.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: workloadv1alpha1.GroupVersion.String(), Kind: "ModelServing", Name: ms.Name, UID: ms.UID}})
	create(t, own, object("Workload", "training", map[string]any{"podSets": []any{podSet}}),
		object("LocalQueue", "inference", map[string]any{"clusterQueue": "gpus"}),
		object("ClusterQueue", "gpus", map[string]any{}), object("ResourceFlavor", "h100", map[string]any{}))

	t.Chdir(t.TempDir())
	if _, errOut, code := run(t, server.KubeConfig(t, "admin", "system:masters"), namespace, "ms/sample"); code != 0 {
		t.Fatalf("exit code %d, stderr %q", code, errOut)
	}
	_, files := unpack(t, "gangway-debug-sample.tar.gz")
	for name, want := range map[string]string{
		"workloads": "name: sample-0", "localqueues": "name: inference", "clusterqueues": "name: gpus", "resourceflavors": "name: h100",
	} {
		if got := files["gangway-debug-sample/model/"+name+".yaml"]; !strings.Contains(got, want) {
			t.Errorf("%s.yaml lacks %q:\n%s", name, want, got)
		}
	}
	if got := files["gangway-debug-sample/model/workloads.yaml"]; strings.Contains(got, "planted") || strings.Contains(got, "training") {
		t.Errorf("workloads.yaml contains the token or another job's Workload:\n%s", got)
	}
}
