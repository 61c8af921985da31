package why_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// withLogs returns the kubeconfig of a proxy for the API server that answers in place of the kubelets.
func withLogs(t *testing.T, status int, previousLog string) string {
	t.Helper()
	target, err := url.Parse(server.Config.Host)
	if err != nil {
		t.Fatal(err)
	}
	api := httputil.NewSingleHostReverseProxy(target)
	if api.Transport, err = rest.TransportFor(server.Config); err != nil {
		t.Fatal(err)
	}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !strings.HasSuffix(r.URL.Path, "/log"):
			api.ServeHTTP(w, r)
		case status != http.StatusOK:
			http.Error(w, "pods/log is "+http.StatusText(status), status)
		case r.FormValue("previous") == "true":
			fmt.Fprint(w, previousLog)
		}
	}))
	t.Cleanup(proxy.Close)
	file := filepath.Join(t.TempDir(), "kubeconfig")
	text := fmt.Appendf(nil, `{clusters: [{name: a, cluster: {server: %q}}], contexts: [{name: a, context: {cluster: a}}], current-context: a}`, proxy.URL)
	if err := os.WriteFile(file, text, 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// createExited creates a model of each kind with a Pod whose container has restarted.
func createExited(t *testing.T, exit corev1.ContainerStateTerminated) (namespace string) {
	t.Helper()
	return createWithPods(t, func(pod *corev1.Pod) {
		exit.FinishedAt = metav1.Now()
		pod.Status.ContainerStatuses[0].LastTerminationState.Terminated = &exit
	})
}

// createWithPods creates a model of each kind with a Pod on a node.
func createWithPods(t *testing.T, setStatus func(*corev1.Pod)) (namespace string) {
	t.Helper()
	namespace = server.Namespace(t, nil)
	ms := newModel().(*workloadv1alpha1.ModelServing)
	create(t, namespace, ms, &aiinfrav1alpha1.VLLMService{
		Name: "qwen",
		Spec: aiinfrav1alpha1.VLLMServiceSpec{Image: "vllm/vllm-openai:v1", ModelPath: "Qwen/Qwen3-0.6B", ModelName: "qwen"},
	})
	entry := children.Pod(ms, revision.TemplateOf(ms), "a", children.PodID{Role: "prefill"})
	for _, pod := range []*corev1.Pod{entry, {
		Namespace: namespace, Name: "qwen-a", Labels: map[string]string{names.LabelVLLMService: "qwen"}, Spec: entry.Spec,
	}} {
		pod = gangwaytesting.WrapPod(pod, time.Now()).Starting(time.Now()).Restarted(time.Now()).Obj()
		setStatus(pod)
		server.Store(t, pod)
	}
	return namespace
}

func TestErrorLineOfAnEngine(t *testing.T) {
	const (
		cause  = "ValueError: no memory for the cache"
		effect = "RuntimeError: Engine core initialization failed. See root cause above."
		log    = "(EngineCore_DP0 pid=7) " + cause + "\n(APIServer pid=1) " + effect + "\n"
	)
	failed := func(message string) corev1.ContainerStateTerminated {
		return corev1.ContainerStateTerminated{ExitCode: 1, Reason: "Error", Message: message}
	}
	for name, c := range map[string]struct {
		exit         corev1.ContainerStateTerminated
		logStatus    int
		want, stderr string
	}{
		"the status has the cause":    {failed(log), http.StatusForbidden, "exit code 1: Error: " + cause, ""},
		"the status has only the end": {failed(effect), http.StatusOK, "exit code 1: Error: " + cause, ""},
		"exit code 0":                 {corev1.ContainerStateTerminated{Reason: "Completed"}, http.StatusOK, "exit code 0: Completed: " + cause, ""},
		"the node is lost":            {failed(effect), http.StatusInternalServerError, "exit code 1: Error: " + effect, ""},
		"logs are forbidden":          {failed(effect), http.StatusForbidden, "exit code 1: Error: " + effect, "pods/log is Forbidden"},
	} {
		t.Run(name, func(t *testing.T) {
			s := shell{t, withLogs(t, c.logStatus, log), createExited(t, c.exit)}
			for _, args := range [][]string{{"vllm/qwen"}, {"ms/sample"}, {"ms/sample", "sample-0-prefill-0-0"}} {
				out, errOut, code := s.run(args...)
				if !strings.Contains(strings.Join(strings.Fields(out), " "), c.want) || code != 0 || !strings.Contains(errOut, c.stderr) || c.stderr == "" && errOut != "" {
					t.Errorf("%v: want %q; exit code %d, stderr %q, stdout:\n%s", args, c.want, code, errOut, out)
				}
			}
		})
	}
}
