package e2e

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	certmanagerv1 "github.com/cert-manager/cert-manager/pkg/apis/certmanager/v1"
	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	clientlog "sigs.k8s.io/controller-runtime/pkg/log"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"
	topologyv1alpha1 "volcano.sh/apis/pkg/apis/topology/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

var (
	// root is the directory of the repository.
	root string
	// kubeconfig, restConfig and k8s have administrator permissions on the cluster under test.
	kubeconfig string
	restConfig *rest.Config
	k8s        client.WithWatch
)

func TestMain(m *testing.M) {
	if err := flag.Set("test.parallel", fmt.Sprint(parallelTests)); err != nil {
		panic(err)
	}
	flag.Parse()
	gangwaytesting.WaitLimit = timeout
	clientlog.SetLogger(logr.Discard()) // This is the log of the clients. The tests check the results.
	code, err := run(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, "e2e:", err)
		code = 1
	}
	os.Exit(code)
}

// run starts the cluster under test, connects to it and runs the tests.
func run(m *testing.M) (code int, err error) {
	root, err = filepath.Abs("..")
	if err != nil {
		return 1, err
	}
	return runOnCluster(context.Background(), m)
}

// connect sets the clients of all tests.
func connect(path string) error {
	cfg, err := cluster.RESTConfig(path)
	if err != nil {
		return err
	}
	scheme := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(workloadv1alpha1.AddToScheme(scheme))
	utilruntime.Must(aiinfrav1alpha1.AddToScheme(scheme))
	utilruntime.Must(gangwayv1alpha1.AddToScheme(scheme))
	utilruntime.Must(schedulingv1beta1.AddToScheme(scheme))
	utilruntime.Must(topologyv1alpha1.AddToScheme(scheme))
	utilruntime.Must(gatewayv1.Install(scheme))
	utilruntime.Must(certmanagerv1.AddToScheme(scheme))
	// The tests check the warnings that kubectl prints.
	cfg.WarningHandler = rest.NoWarnings{}
	kubeconfig, restConfig = path, cfg
	k8s, err = client.NewWithWatch(cfg, client.Options{Scheme: scheme})
	return err
}

// namespace creates a Namespace for one test and deletes it when the test ends.
func namespace(t *testing.T) string {
	t.Helper()
	return namespaceWithPrefix(t, "e2e-")
}

func namespaceWithPrefix(t *testing.T, prefix string) string {
	t.Helper()
	ns := &corev1.Namespace{GenerateName: prefix}
	if err := k8s.Create(t.Context(), ns); err != nil {
		t.Fatalf("create a namespace: %v", err)
	}
	t.Cleanup(func() {
		// The namespace controller starts only after five seconds, and the next test may need the GPUs.
		if err := k8s.DeleteAllOf(context.Background(), &workloadv1alpha1.ModelServing{}, client.InNamespace(ns.Name)); err != nil {
			t.Errorf("delete the ModelServings in %q: %v", ns.Name, err)
		}
		if err := k8s.Delete(context.Background(), ns); err != nil {
			t.Errorf("delete Namespace %q: %v", ns.Name, err)
		}
	})
	return ns.Name
}

// gangwayNamespace is where Gangway is installed.
const gangwayNamespace = "gangway-system"

// tick is the time between two checks of a condition.
const tick = 100 * time.Millisecond
