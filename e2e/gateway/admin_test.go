package gateway

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// asViewer runs kubectl gangway for a namespace, as a user with the name of this namespace.
func asViewer(ctx context.Context, namespace string, args ...string) (string, error) {
	args = append(args, "--kubeconfig="+local.Kubeconfig(), "--namespace="+namespace, "--as="+namespace)
	out, err := exec.CommandContext(ctx, filepath.Join(root, "bin/kubectl-gangway"), args...).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	return string(out), nil
}

// viewOne returns the only item that a command prints.
func viewOne[T any](ctx context.Context, namespace string, args ...string) (item T, _ error) {
	out, err := asViewer(ctx, namespace, append(args, "--output=json")...)
	if err != nil {
		return item, err
	}
	var page adminapi.Page[T]
	if json.Unmarshal([]byte(out), &page) != nil || len(page.Items) != 1 {
		return item, fmt.Errorf("want one item: %s", out)
	}
	return page.Items[0], nil
}

func TestPluginAsksTheAdminAPI(t *testing.T) {
	t.Parallel()
	m := newModel(t, withWorker(10*time.Millisecond))
	m.Spec.Replicas, m.Spec.GatewayRef.Models = new(int32(1)), &[]string{"llm"}
	create(t, m.gateway, m.ModelServing)
	m.waitSettled(t)
	ns, c, chat := m.Namespace, httpClient(m.gateway, nil), "/v1/chat/completions"
	if _, err := asViewer(t.Context(), ns, "gateway", "status"); err == nil || !strings.Contains(err.Error(), "--role=gangway-gateway-viewer") {
		t.Errorf("without the Role: %v", err)
	}
	kubectl(t, "--namespace=gangway-system", "create", "rolebinding", ns, "--role=gangway-gateway-viewer", "--user="+ns)
	for _, test := range []struct{ args, want string }{
		{"status", "True 2/2 1/1 1/1 0/0 1/1"},
		{"routes", "HTTPRoute " + ns + "/llm " + m.Spec.GatewayRef.Host + " True"},
		{"nodes", " Synced "},
		{"explain --model=llm " + m.Status.Address + chat, "Result: forwarded"},
	} {
		gangwaytesting.Eventually(t, test.args, func(ctx context.Context) error {
			out, err := asViewer(ctx, ns, strings.Fields("gateway "+test.args)...)
			if err != nil || !strings.Contains(strings.Join(strings.Fields(out), " "), test.want) {
				return cmp.Or(err, fmt.Errorf("want %q in:\n%s", test.want, out))
			}
			t.Log("\n" + out)
			return nil
		})
	}

	send := func(ctx context.Context, method, path, model string) (int, error) {
		body := ""
		if method == http.MethodPost {
			body = fmt.Sprintf(`{"model": %q, "stream": true, "stream_options": {"include_usage": true},
				"messages": [{"role": "user", "content": "one two three"}]}`, model)
		}
		r, err := modelserver.Request(ctx, c, method, m.Status.Address+path, body)
		if err != nil {
			return 0, err
		}
		return r.Code, nil
	}
	for _, test := range []struct {
		method, path, model string
		want                int
	}{
		{http.MethodPost, chat, "llm", http.StatusOK},
		{http.MethodPost, chat, "other", http.StatusNotFound},
		{http.MethodPost, chat, "", http.StatusBadRequest},
		{http.MethodGet, "/v1/models", "", http.StatusOK},
		{http.MethodGet, "/v1/models/other", "", http.StatusNotFound},
		{http.MethodGet, "/health?model=llm", "", http.StatusOK},
	} {
		gangwaytesting.Eventually(t, fmt.Sprint("explain and the data plane agree on ", test), func(ctx context.Context) error {
			e, explainErr := viewOne[adminapi.Explanation](ctx, ns, "gateway", "explain", m.Status.Address+test.path, "-X", test.method, "--model="+test.model)
			status, err := send(ctx, test.method, test.path, test.model)
			return cmp.Or(explainErr, err, gangwaytesting.Equal([]int{test.want, test.want}, []int{cmp.Or(e.Status, http.StatusOK), status}))
		})
	}

	expectLoad(t, ns, func(ctx context.Context) { _, _ = send(ctx, http.MethodPost, chat, "llm") })
}

// expectLoad sends requests until top shows them.
func expectLoad(t *testing.T, namespace string, send func(context.Context)) {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	var client sync.WaitGroup
	defer client.Wait()
	defer stop()
	client.Go(func() { wait.UntilWithContext(ctx, send, 50*time.Millisecond) })
	gangwaytesting.Eventually(t, "top shows the load", func(ctx context.Context) error {
		traffic, err := viewOne[adminapi.Traffic](ctx, namespace, "top", "--window=1s")
		if err != nil || len(traffic.Models) != 1 || len(traffic.Problems) > 0 {
			return cmp.Or(err, fmt.Errorf("got %+v", traffic))
		}
		if m := traffic.Models[0]; m.Name != namespace+"/llm" || m.RequestsPerSecond == 0 || m.ErrorsPerSecond > 0 ||
			m.InputTokensPerSecond == 0 || m.OutputTokensPerSecond == 0 || m.TimeToFirstToken == nil {
			return fmt.Errorf("got %+v", m)
		}
		return nil
	})
}
