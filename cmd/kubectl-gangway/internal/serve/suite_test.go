package serve

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/controllers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/webhooks"
)

// server has Gangway's webhooks, and no controllers: the tests write the status.
var server *kubetest.APIServer

// home has the kubeconfig and the cache of discovery.
var home string

func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	if err := runTests(m); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func runTests(m *testing.M) (err error) {
	server, err = kubetest.StartAPIServer(kubetest.APIServerOptions{
		Webhooks: envtest.WebhookInstallOptions{Paths: []string{"../../../../config/webhook/manifests.yaml"}},
		// These feature gates are on by default in Kubernetes 1.36.
		FeatureGates: "ImageVolume=true,DRAExtendedResource=true,DRAConsumableCapacity=true,DRAPartitionableDevices=true,DRADeviceTaints=true",
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, server.Stop()) }()
	home, err = os.MkdirTemp("", "serve")
	if err != nil {
		return err
	}
	defer os.RemoveAll(home)
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	err = errors.Join(os.WriteFile(filepath.Join(home, "config"), server.Environment.KubeConfig, 0o600), startWebhooks(ctx), createNodes(ctx))
	if err == nil && m.Run() != 0 {
		return errors.New("tests have failed")
	}
	return err
}

func startWebhooks(ctx context.Context) error {
	config, hooks := rest.CopyConfig(server.Config), server.Environment.WebhookInstallOptions
	config.QPS = -1
	mgr, err := ctrl.NewManager(config, ctrl.Options{
		Scheme: server.Environment.Scheme, Cache: controllers.CacheOptions(), Metrics: metrics.Options{BindAddress: "0"},
		WebhookServer: webhook.NewServer(webhook.Options{Host: hooks.LocalServingHost, Port: hooks.LocalServingPort, CertDir: hooks.LocalServingCertDir}),
	})
	if err != nil {
		return err
	}
	if err := webhooks.SetupWithManager(mgr, webhooks.Options{Kueue: true}); err != nil {
		return err
	}
	go func() { _ = mgr.Start(ctx) }() // If it fails, so does the probe.
	probe := gangwaytesting.MakeModelServing("probe").UID("").Role(gangwaytesting.MakeRole("a").Obj()).Obj()
	return gangwaytesting.Await(ctx, gangwaytesting.WaitLimit, func(ctx context.Context) error {
		return server.Client.Create(ctx, probe.DeepCopy(), client.DryRunAll)
	})
}

// pools are the values of the label "pool", with the MiB that an L4, an H100 and an H200 report. Each node has 8 GPUs.
var pools = []struct {
	name, memory string
	nodes        int
}{{"24", "23034", 8}, {"80", "81559", 2}, {"141", "143771", 2}}

func createNodes(ctx context.Context) (err error) {
	resources := corev1.ResourceList{
		"nvidia.com/gpu": resource.MustParse("8"), "cpu": resource.MustParse("64"), "memory": resource.MustParse("64Gi"),
		"ephemeral-storage": resource.MustParse("500Gi"), "pods": resource.MustParse("110"),
	}
	for _, pool := range pools {
		for i := range pool.nodes {
			err = errors.Join(err, createReadyNode(ctx, &corev1.Node{
				Name: fmt.Sprintf("gpu-%s-%d", pool.name, i), Labels: map[string]string{"pool": pool.name, "nvidia.com/gpu.memory": pool.memory},
				Status: corev1.NodeStatus{Capacity: resources, Allocatable: resources},
			}))
		}
	}
	return err
}

// createReadyNode removes the taint with which each node begins, as the controller of nodes would.
func createReadyNode(ctx context.Context, node *corev1.Node) error {
	if err := server.Client.Create(ctx, node); err != nil {
		return err
	}
	node.Spec.Taints = nil
	return server.Client.Update(ctx, node)
}

// facts are an entry of testdata/models.yaml.
type facts struct {
	Name, Tag, ConfigFile, Markers, Source string
	Files                                  map[string]float64
	Config                                 map[string]any
	Gated                                  bool
	Task, VLLM, SGLang                     string
}

func popularModels(t *testing.T) (models []facts) {
	t.Helper()
	text, err := os.ReadFile("testdata/models.yaml")
	if err := errors.Join(err, yaml.UnmarshalStrict(text, &models)); err != nil {
		t.Fatal(err)
	}
	return models
}

const (
	token  = "hf_thisIsTheTokenOfTheTestsAndOfNoAccount"
	commit = "0123456789abcdef0123456789abcdef01234567"
)

// serveFacts answers as the public hub does, where the summary has the sizes of the files.
func serveFacts(mux *http.ServeMux, f facts) {
	small := map[string]any{cmp.Or(f.ConfigFile, "config.json"): f.Config}
	if f.Markers != "" {
		small["tokenizer_config.json"] = map[string]string{"chat_template": f.Markers}
	}
	var siblings []any
	for file, gigabytes := range f.Files {
		siblings = append(siblings, map[string]any{"rfilename": file, "size": int64(gigabytes * 1e9)})
	}
	for file, content := range small {
		siblings = append(siblings, map[string]any{"rfilename": file, "size": 1000})
		mux.HandleFunc("/"+f.Name+"/resolve/"+commit+"/"+file, func(w http.ResponseWriter, r *http.Request) {
			if f.Gated && r.Header.Get("Authorization") != "Bearer "+token {
				w.WriteHeader(http.StatusUnauthorized)
				return
			}
			_ = json.NewEncoder(w).Encode(content)
		})
	}
	mux.HandleFunc("/api/models/"+f.Name+"/revision/", func(w http.ResponseWriter, _ *http.Request) {
		_ = json.NewEncoder(w).Encode(map[string]any{
			"sha": commit, "pipeline_tag": f.Tag, "gated": f.Gated, "siblings": siblings,
			"config": map[string]any{"model_type": f.Config["model_type"], "architectures": f.Config["architectures"]},
		})
	})
}

// world is a namespace with the internal Gateway "llm", and a hub with the popular models.
type world struct {
	*testing.T
	namespace, hubURL string
	hub               *http.ServeMux
	hubCalls          atomic.Int32
	// failingResource is one for which each request to the API server fails, such as pods.
	failingResource string
}

const internalGateway = `
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: llm}
spec: {gatewayClassName: gangway, listeners: [{name: http, protocol: HTTP, port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: llm-gangway, labels: {gateway.networking.k8s.io/gateway-name: llm}}
spec: {clusterIP: None, ports: [{port: 80}]}`

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{T: t, namespace: server.Namespace(t, nil), hub: http.NewServeMux()}
	for _, f := range popularModels(t) {
		serveFacts(w.hub, f)
	}
	hub := httptest.NewServer(http.HandlerFunc(func(response http.ResponseWriter, r *http.Request) {
		w.hubCalls.Add(1)
		w.hub.ServeHTTP(response, r)
	}))
	t.Cleanup(hub.Close)
	w.hubURL = hub.URL
	t.Setenv("HF_ENDPOINT", hub.URL)
	t.Setenv("HF_TOKEN_PATH", filepath.Join(home, "no-token"))
	t.Setenv("HF_TOKEN", "")
	t.Setenv("HUGGING_FACE_HUB_TOKEN", "")
	t.Setenv("KUBECONFIG", filepath.Join(home, "config"))
	w.create(internalGateway)
	t.Cleanup(w.empty)
	return w
}

// empty deletes what serve reads in all namespaces. Otherwise each test would cost more than the one before it.
func (w *world) empty() {
	for _, kind := range []client.Object{&workloadv1alpha1.ModelServing{}, &gatewayv1.Gateway{}} {
		w.must(server.Client.DeleteAllOf(context.Background(), kind, client.InNamespace(w.namespace)))
	}
}

func (w *world) create(manifests string) {
	w.Helper()
	for manifest := range strings.SplitSeq(manifests, "\n---\n") {
		obj := &unstructured.Unstructured{}
		w.must(yaml.Unmarshal([]byte(manifest), obj))
		obj.SetNamespace(w.namespace)
		w.must(server.Client.Create(w.Context(), obj))
	}
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// output can be read while the command writes it.
type output struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.Write(p)
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.String()
}

// call is a run of the command.
type call struct {
	*world
	args           []string
	stdout, stderr output
	// requests has a line with the method and the path of each request to the API server.
	requests output
	// code is valid once done is closed.
	code int
	done chan struct{}
}

// recorder writes a line for each request.
type recorder struct {
	next            http.RoundTripper
	lines           *output
	failingResource string
}

func (r recorder) RoundTrip(request *http.Request) (*http.Response, error) {
	fmt.Fprintln(r.lines, request.Method, request.URL.Path)
	if path.Base(request.URL.Path) == r.failingResource {
		return nil, errors.New("the API server is overloaded")
	}
	return r.next.RoundTrip(request)
}

func (w *world) start(ctx context.Context, args ...string) *call {
	c := &call{world: w, args: args, done: make(chan struct{})}
	o := cli.NewOptions(genericiooptions.IOStreams{Out: &c.stdout, ErrOut: &c.stderr})
	wrap := o.Config.WrapConfigFn
	o.Config.WrapConfigFn = func(config *rest.Config) *rest.Config {
		config.Wrap(func(next http.RoundTripper) http.RoundTripper { return recorder{next, &c.requests, w.failingResource} })
		return wrap(config)
	}
	root := &cobra.Command{Use: "gangway", SilenceErrors: true, SilenceUsage: true}
	o.AddFlags(root)
	root.AddCommand(NewCommand(o))
	go func() {
		defer close(c.done)
		c.code = cli.Execute(ctx, root, append([]string{"serve", "--cache-dir=" + home, "--namespace=" + w.namespace}, args...), &c.stderr)
	}()
	return c
}

func (w *world) serve(args ...string) *call {
	c := w.start(w.Context(), args...)
	<-c.done
	return c
}

// succeeds also checks that stdout or stderr has each text.
func (c *call) succeeds(texts ...string) *call {
	c.Helper()
	return c.endsWith(0, texts...)
}

// fails checks that stderr ends with its only error, on one line.
func (c *call) fails(texts ...string) {
	c.Helper()
	c.endsWith(1, texts...)
	if _, message, _ := strings.Cut(c.stderr.String(), "error: "); strings.Count(message, "\n") != 1 {
		c.Errorf("%q: want one line of error:\n%s", c.args, c.stderr.String())
	}
}

func (c *call) endsWith(code int, texts ...string) *call {
	c.Helper()
	<-c.done
	all := c.stdout.String() + c.stderr.String()
	if c.code != code {
		c.Fatalf("%q: exit code %d, want %d:\n%s", c.args, c.code, code, all)
	}
	for _, text := range texts {
		if !strings.Contains(all, text) {
			c.Errorf("%q: the output lacks %q:\n%s", c.args, text, all)
		}
	}
	return c.lacks(token, "\x1b", "\r")
}

func (c *call) lacks(texts ...string) *call {
	c.Helper()
	all := c.stdout.String() + c.stderr.String()
	for _, text := range texts {
		if strings.Contains(all, text) {
			c.Errorf("%q: the output has %q:\n%s", c.args, text, all)
		}
	}
	return c
}

// reads checks how often the command has read a path of the API server, which is given by its end.
func (c *call) reads(end string, times int) *call {
	c.Helper()
	pattern := regexp.MustCompile(`(?m)^GET \S*` + regexp.QuoteMeta(end) + `$`)
	if got := len(pattern.FindAllString(c.requests.String(), -1)); got != times {
		c.Errorf("%q: %s was read %d times, want %d:\n%s", c.args, end, got, times, c.requests.String())
	}
	return c
}

// admitted returns the printed manifest after the API server and the webhooks have accepted it.
func (c *call) admitted() *workloadv1alpha1.ModelServing {
	c.Helper()
	ms := &workloadv1alpha1.ModelServing{}
	c.must(yaml.UnmarshalStrict([]byte(c.stdout.String()), ms))
	if err := server.Client.Create(c.Context(), ms, client.DryRunAll); err != nil {
		c.Fatalf("%q: %v\n%s", c.args, err, c.stdout.String())
	}
	return ms
}

func engineOf(ms *workloadv1alpha1.ModelServing) *corev1.Container {
	return &ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0]
}
