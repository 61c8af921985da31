package autoscaler

import (
	"context"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	without := []kubetest.Optional{kubetest.Volcano, kubetest.GatewayAPI}
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{Without: without}, &server)
}

// openRequests is a demand.Source with the same load for all models.
type openRequests int

func (n openRequests) Total(context.Context, string) (demand.Total, error) {
	return demand.Total{Requests: [demand.Roles]demand.Requests{{Open: int(n)}}}, nil
}

// Helm does not always upgrade CRDs. This test also runs the real caches.
func TestStartsWithoutTheCRD(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	namespace := server.Namespace(t, nil)
	ms := gangwaytesting.MakeModelServing("qwen").Namespace(namespace).UID("").Role(gangwaytesting.MakeRole("decode").Obj()).Obj()
	must(server.Client.Create(t.Context(), ms))
	ms.Status.ServingReplicas = 1
	must(server.Client.Status().Update(t.Context(), ms))

	server.DeleteCRD(t, "modelautoscalers.gangway.dev")
	options := ctrl.Options{Scheme: kubetest.Scheme(), Metrics: metricsserver.Options{BindAddress: "0"}, Controller: config.Controller{SkipNameValidation: new(true)}}
	gangwaytesting.Eventually(t, "the kind is not served", func(ctx context.Context) error {
		fresh, err := client.New(server.Config, client.Options{Scheme: options.Scheme})
		must(err)
		return gangwaytesting.Equal(true, meta.IsNoMatchError(fresh.List(ctx, &gangwayv1alpha1.ModelAutoscalerList{})))
	})
	mgr, err := ctrl.NewManager(server.Config, options)
	must(err)
	must(SetupWithManager(mgr, openRequests(30), prometheus.NewRegistry()))
	stopped := make(chan error, 1)
	go func() { stopped <- mgr.Start(t.Context()) }()
	t.Cleanup(func() { must(<-stopped) })
	<-mgr.Elected()
	_, err = modelautoscalers.Read(t.Context(), mgr.GetAPIReader(), namespace)
	must(err)
	indexed, model := modelautoscalers.Indexed(mgr.GetCache()), modelinfo.Of(ms).ID
	_, err = modelautoscalers.ReadForModel(t.Context(), indexed, model)
	must(err)

	server.InstallCRDFiles(t, "../../config/crd/bases/gangway.dev_modelautoscalers.yaml")
	a := &gangwayv1alpha1.ModelAutoscaler{
		Namespace: namespace, Name: "a",
		Spec: gangwayv1alpha1.ModelAutoscalerSpec{
			ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{APIVersion: "workload.serving.volcano.sh/v1alpha1", Kind: "ModelServing", Name: "qwen"},
			MaxReplicas:    8, TargetRequests: 10,
		},
	}
	must(server.Client.Create(t.Context(), a))
	gangwaytesting.Eventually(t, "the model grows", func(ctx context.Context) error {
		must(server.Client.Get(ctx, client.ObjectKeyFromObject(a), a))
		return gangwaytesting.Equal(3, a.Status.DesiredReplicas)
	})
	gangwaytesting.Eventually(t, "the index is added after the CRD is installed", func(ctx context.Context) error {
		found, err := modelautoscalers.ReadForModel(ctx, indexed, model)
		must(err)
		return gangwaytesting.Equal(1, len(found.Items))
	})
}
