package cachefreshness

import (
	"context"
	"testing"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/gangway-serving/gangway/cmd/internal/outagetest"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	without := []kubetest.Optional{kubetest.GatewayAPI, kubetest.Volcano}
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{Without: without}, &server)
}

// The Monitor relies on how client-go closes a watch, and on one context for all watches of an informer.
func TestMonitorSeesARealInformerLoseAndResumeItsWatch(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	access, m := outagetest.NewAccess(t, server), New(logr.Discard())
	config, err := clientcmd.RESTConfigFromKubeConfig(access.KubeConfig)
	must(err)
	config.Wrap(m.Transport)
	mgr, err := ctrl.NewManager(config, ctrl.Options{Metrics: metricsserver.Options{BindAddress: "0"}})
	must(err)
	must(m.SetupWithManager(mgr))
	stopped := make(chan error, 1)
	go func() { stopped <- mgr.Start(t.Context()) }()
	t.Cleanup(func() { must(<-stopped) })
	isCached := func(name string) func(context.Context) error {
		return func(ctx context.Context) error {
			return mgr.GetCache().Get(ctx, client.ObjectKey{Name: name}, &corev1.Namespace{})
		}
	}
	gangwaytesting.Eventually(t, "the informer has started", isCached("default"))
	gangwaytesting.Eventually(t, "its watch works", isCached(server.Namespace(t, nil)))

	access.Refuse()
	gangwaytesting.Eventually(t, "the watch is interrupted", func(context.Context) error {
		return gangwaytesting.Equal(1, len(m.watches.interruptions()))
	})
	missed := server.Namespace(t, nil)
	access.Restore()
	must(m.Confirm(t.Context()))
	must(gangwaytesting.Equal(0, len(m.watches.interruptions())))
	gangwaytesting.Eventually(t, "the informer has what it missed", isCached(missed))
}
