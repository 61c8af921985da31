package change_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/change"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/controllers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

var shared *kubetest.APIServer

func TestMain(m *testing.M) {
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{Without: []kubetest.Optional{kubetest.GatewayAPI}}, &shared)
}

// testEnv is a namespace with a manager and a simulated kubelet.
type testEnv struct {
	testing.TB
	client client.WithWatch
	ns     string
	files  string
	// wrap changes the connection of the commands.
	wrap func(*rest.Config) *rest.Config
}

// newTestEnvWithoutManager lets a test write the status itself.
func newTestEnvWithoutManager(t *testing.T) *testEnv {
	t.Helper()
	c, err := client.NewWithWatch(shared.Config, client.Options{Scheme: shared.Environment.Scheme})
	if err != nil {
		t.Fatal(err)
	}
	env := &testEnv{TB: t, client: c, ns: shared.Namespace(t, nil), files: t.TempDir()}
	if err := os.WriteFile(env.kubeconfig(), shared.Environment.KubeConfig, 0o600); err != nil {
		t.Fatal(err)
	}
	return env
}

func newTestEnv(t *testing.T) *testEnv {
	t.Helper()
	env := newTestEnvWithoutManager(t)
	cacheOptions := controllers.CacheOptions()
	cacheOptions.DefaultNamespaces = map[string]cache.Config{env.ns: {}}
	mgr, err := ctrl.NewManager(shared.Config, ctrl.Options{
		Scheme: shared.Environment.Scheme, Cache: cacheOptions,
		Metrics: server.Options{BindAddress: "0"}, HealthProbeBindAddress: "0",
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := controllers.SetupWithManager(mgr, controllers.Options{SkipNameValidation: true, MaxBackoff: time.Second, Namespaces: []string{env.ns}}); err != nil {
		t.Fatal(err)
	}
	env.background(func(ctx context.Context) {
		if err := mgr.Start(ctx); err != nil {
			t.Errorf("the manager stopped with: %v", err)
		}
	})
	kubetest.StartKubelet(t, shared, env.ns, time.Now)
	return env
}

// background runs a function until the test ends.
func (env *testEnv) background(run func(context.Context)) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { defer close(done); run(ctx) }()
	env.Cleanup(func() { cancel(); <-done })
}

func (env *testEnv) kubeconfig() string { return filepath.Join(env.files, "kubeconfig") }

// flags returns the flags that end each command which the output suggests.
func (env *testEnv) flags() string { return " -n " + env.ns + " --kubeconfig=" + env.kubeconfig() }

// result is what a command returned.
type result struct {
	Code           int
	Stdout, Stderr string
}

// run runs a command, for example "undo ms/sample".
func (env *testEnv) run(command string) result {
	env.Helper()
	return env.runArgs(strings.Fields(command)...)
}

func (env *testEnv) runArgs(args ...string) result {
	env.Helper()
	var stdout, stderr bytes.Buffer
	o := cli.NewOptions(genericiooptions.IOStreams{In: strings.NewReader(""), Out: &stdout, ErrOut: &stderr})
	root := &cobra.Command{Use: "gangway", SilenceErrors: true, SilenceUsage: true}
	root.SetOut(&stdout)
	root.SetErr(&stderr)
	o.AddFlags(root)
	*o.Config.KubeConfig, *o.Config.Namespace, *o.Config.CacheDir = env.kubeconfig(), env.ns, env.files
	if env.wrap != nil {
		o.Config.WrapConfigFn = env.wrap
	}
	root.AddCommand(change.NewCommands(o)...)
	code := cli.Execute(context.Background(), root, args, &stderr)
	return result{code, stdout.String(), stderr.String()}
}

// expect runs a command and compares its output.
func (env *testEnv) expect(command, stdout string) {
	env.Helper()
	if got := env.run(command); got.Code != 0 || got.Stdout != stdout {
		env.Errorf("%s: exit code %d, stdout:\n%sstderr:\n%swant stdout:\n%s", command, got.Code, got.Stdout, got.Stderr, stdout)
	}
}

// create creates a ModelServing and waits until it is available.
func (env *testEnv) create(w *gangwaytesting.ModelServingWrapper) *workloadv1alpha1.ModelServing {
	env.Helper()
	ms := w.Obj()
	ms.Namespace, ms.UID, ms.Generation = env.ns, "", 0
	if err := env.client.Create(context.Background(), ms); err != nil {
		env.Fatal(err)
	}
	env.waitForRollout(ms)
	return ms
}

// waitForRollout waits until all ServingGroups are available and have the revision of the spec.
func (env *testEnv) waitForRollout(ms *workloadv1alpha1.ModelServing) {
	env.Helper()
	gangwaytesting.Eventually(env, "the rollout of "+ms.Name, func(context.Context) error {
		if err := env.client.Get(context.Background(), client.ObjectKeyFromObject(ms), ms); err != nil {
			return err
		}
		s := &ms.Status
		if s.ObservedGeneration != ms.Generation || s.AvailableReplicas != *ms.Spec.Replicas || s.UpdatedReplicas != s.Replicas || s.CurrentRevision != s.UpdateRevision {
			return fmt.Errorf("generation %d, status %+v", ms.Generation, *s)
		}
		return nil
	})
}

// change patches a ModelServing.
func (env *testEnv) change(ms *workloadv1alpha1.ModelServing, change func(*workloadv1alpha1.ModelServing)) {
	env.Helper()
	before := ms.DeepCopy()
	change(ms)
	if err := env.client.Patch(context.Background(), ms, client.MergeFrom(before)); err != nil {
		env.Fatal(err)
	}
}

// podUIDs returns the UIDs of the Pods of a ServingGroup by name.
func (env *testEnv) podUIDs(group string) map[string]string {
	env.Helper()
	var list corev1.PodList
	if err := env.client.List(context.Background(), &list, client.InNamespace(env.ns), client.MatchingLabels{names.LabelGroup: group}); err != nil {
		env.Fatal(err)
	}
	all := map[string]string{}
	for i := range list.Items {
		if list.Items[i].DeletionTimestamp == nil {
			all[list.Items[i].Name] = string(list.Items[i].UID)
		}
	}
	return all
}
