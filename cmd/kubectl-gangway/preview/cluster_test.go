package preview_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/webhooks"
)

// cluster is an API server with the webhooks and the controllers of Gangway.
type cluster struct {
	*kubetest.APIServer
	kubeconfig string
	stop       func() error
}

// shared is started by the first test that needs it.
var shared struct {
	sync.Once
	cluster *cluster
	err     error
}

func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	code := m.Run()
	if shared.cluster != nil {
		if err := shared.cluster.close(); err != nil {
			fmt.Fprintln(os.Stderr, "error:", err)
			code = 1
		}
	}
	os.Exit(code)
}

func sharedCluster(t *testing.T) *cluster {
	t.Helper()
	shared.Do(func() { shared.cluster, shared.err = startCluster() })
	if shared.err != nil {
		t.Fatal(shared.err)
	}
	return shared.cluster
}

func (c *cluster) close() error {
	return errors.Join(c.stop(), c.Stop(), os.RemoveAll(filepath.Dir(c.kubeconfig)))
}

func startCluster() (*cluster, error) {
	const kueueCRDs = "../../../bin/manifests/kueue/kueue.x-k8s.io_"
	api, err := kubetest.StartAPIServer(kubetest.APIServerOptions{
		Webhooks: envtest.WebhookInstallOptions{Paths: []string{"../../../config/webhook/manifests.yaml"}},
		CRDFiles: []string{kueueCRDs + "workloads.yaml", kueueCRDs + "localqueues.yaml"},
	})
	if err != nil {
		return nil, err
	}
	c := &cluster{APIServer: api, stop: func() error { return nil }}
	dir, err := os.MkdirTemp("", "kubeconfig")
	if err != nil {
		return nil, errors.Join(err, c.Stop())
	}
	c.kubeconfig = filepath.Join(dir, "config")
	if err := errors.Join(os.WriteFile(c.kubeconfig, api.Environment.KubeConfig, 0o600), c.start()); err != nil {
		return nil, errors.Join(err, c.close())
	}
	return c, nil
}

// start starts the webhooks and the controllers.
func (c *cluster) start() error {
	config := rest.CopyConfig(c.Config)
	config.QPS = -1
	hooks := c.Environment.WebhookInstallOptions
	mgr, err := ctrl.NewManager(config, ctrl.Options{
		Scheme: c.Environment.Scheme, Cache: controllers.CacheOptions(),
		Metrics: server.Options{BindAddress: "0"}, HealthProbeBindAddress: "0",
		WebhookServer: webhook.NewServer(webhook.Options{
			Host: hooks.LocalServingHost, Port: hooks.LocalServingPort, CertDir: hooks.LocalServingCertDir,
		}),
	})
	if err != nil {
		return err
	}
	err = errors.Join(
		webhooks.SetupWithManager(mgr, webhooks.Options{Kueue: true}),
		controllers.SetupWithManager(mgr, controllers.Options{Kueue: true}),
		ctrl.NewControllerManagedBy(mgr).For(&appsv1.Deployment{}).Complete(reconcile.Func(func(ctx context.Context, r reconcile.Request) (reconcile.Result, error) {
			return reconcile.Result{}, startDeployment(ctx, mgr.GetClient(), r.NamespacedName)
		})),
	)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	c.stop = func() error {
		cancel()
		return <-done
	}
	probe := gangwaytesting.MakeModelServing("probe").UID("").Role(gangwaytesting.MakeRole("a").Obj()).Obj()
	return gangwaytesting.Await(ctx, gangwaytesting.WaitLimit, func(ctx context.Context) error {
		return c.Client.Create(ctx, probe.DeepCopy(), client.DryRunAll)
	})
}

// namespace creates a namespace whose Pods become Ready.
func (c *cluster) namespace(t *testing.T) string {
	t.Helper()
	name := c.Namespace(t, nil)
	kubetest.StartKubelet(t, c.APIServer, name, time.Now)
	return name
}

// startDeployment does what the Deployment controller does.
func startDeployment(ctx context.Context, c client.Client, key client.ObjectKey) error {
	d := &appsv1.Deployment{}
	if err := c.Get(ctx, key, d); err != nil || d.Status.ObservedGeneration == d.Generation {
		return client.IgnoreNotFound(err)
	}
	n := *d.Spec.Replicas
	d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: n, UpdatedReplicas: n, ReadyReplicas: n, AvailableReplicas: n}
	return client.IgnoreNotFound(c.Status().Update(ctx, d))
}

// kubectl runs the real kubectl.
func (c *cluster) kubectl(t *testing.T, namespace string, args ...string) (stdout []byte) {
	t.Helper()
	assets, err := kubetest.Assets()
	if err != nil {
		t.Fatal(err)
	}
	args = append([]string{"--kubeconfig", c.kubeconfig, "--cache-dir", filepath.Dir(c.kubeconfig), "--namespace", namespace}, args...)
	var stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), filepath.Join(assets, "kubectl"), args...)
	cmd.Stderr = &stderr
	if stdout, err = cmd.Output(); err != nil {
		t.Fatalf("kubectl %s: %v\n%s", strings.Join(args, " "), err, stderr.String())
	}
	return stdout
}

// plan runs kubectl gangway plan with the cluster.
func (c *cluster) plan(t *testing.T, namespace string, args ...string) result {
	t.Helper()
	args = append([]string{"--kubeconfig", c.kubeconfig, "--cache-dir", filepath.Dir(c.kubeconfig), "--namespace", namespace}, args...)
	return run(t.Context(), clock.RealClock{}, nil, args...)
}

// waitUntilReady waits until all ModelServings and Deployments of a namespace are Ready.
func (c *cluster) waitUntilReady(t *testing.T, namespace string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the models are Ready", func(ctx context.Context) error {
		var modelServings workloadv1alpha1.ModelServingList
		var deployments appsv1.DeploymentList
		if err := errors.Join(c.Client.List(ctx, &modelServings, client.InNamespace(namespace)), c.Client.List(ctx, &deployments, client.InNamespace(namespace))); err != nil {
			return err
		}
		for _, ms := range modelServings.Items {
			ready := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionReady)
			if ready == nil || ready.Status != metav1.ConditionTrue || ready.ObservedGeneration != ms.Generation {
				return fmt.Errorf("ModelServing %q has the condition %v", ms.Name, ready)
			}
		}
		for _, d := range deployments.Items {
			if d.Status.ObservedGeneration != d.Generation {
				return fmt.Errorf("the status of Deployment %q is outdated", d.Name)
			}
		}
		if len(modelServings.Items)+len(deployments.Items) == 0 {
			return errors.New("there are no models")
		}
		return nil
	})
}

// With a cluster, the output is the same as with the manifests that were applied to it. It is also the same with the
// objects of the cluster in a file.
func TestGoldensWithCluster(t *testing.T) {
	c := sharedCluster(t)
	inputs, err := filepath.Glob("testdata/*/input.yaml")
	if err != nil || len(inputs) == 0 {
		t.Fatal("no inputs", err)
	}
	for _, input := range inputs {
		dir := filepath.Dir(input)
		t.Run(filepath.Base(dir), func(t *testing.T) {
			if !slices.Contains([]string{"new-image", "gateway", "role-adapter", "rejected", "vllm"}, filepath.Base(dir)) {
				gangwaytesting.Variant(t) // The test without a cluster has them all.
			}
			namespace := c.namespace(t)
			// One at a time: they include a GatewayClass, which has no namespace.
			c.kubectl(t, namespace, "apply", "--validate=false", "--openapi-patch=false", "-f", "testdata/prerequisites.yaml")
			t.Parallel()
			if existing := filepath.Join(dir, "existing"); exists(existing) {
				c.kubectl(t, namespace, "apply", "--validate=false", "-f", existing)
				for adapter := range strings.FieldsSeq(string(c.kubectl(t, namespace, "get", "rsa", "-o", "name"))) {
					c.kubectl(t, namespace, "wait", "--for=condition=Ready", "--timeout=2m", adapter)
				}
				c.waitUntilReady(t, namespace)
			}
			want, err := os.ReadFile(filepath.Join(dir, "output.golden"))
			if err != nil {
				t.Fatal(err)
			}
			// Routes and labels can follow after Ready, and a slow dry run adds a warning.
			gangwaytesting.Eventually(t, "the same plan as for the manifests", func(context.Context) error {
				return gangwaytesting.Equal(string(want), c.plan(t, namespace, "-f", input).String())
			})
			state := t.TempDir()
			objects := c.kubectl(t, namespace, "get", "ms,vllm,rsa,controllerrevisions,pods,services,podgroups,deployments,httproutes,gateways", "-o", "yaml")
			if err := os.WriteFile(filepath.Join(state, "objects.yaml"), objects, 0o644); err != nil {
				t.Fatal(err)
			}
			got := run(t.Context(), clock.RealClock{}, nil, "-f", input, "--from-dir", state, "--namespace", namespace).String()
			if diff := cmp.Diff(string(want), got); diff != "" {
				t.Errorf("(-manifests +objects):\n%s", diff)
			}
		})
	}
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
