package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

// BenchmarkScope compares the memory of the manager and the control plane with 20 watched namespaces and with the whole
// cluster. Both runs start with the same models, whose Pods already exist.
func BenchmarkScope(b *testing.B) {
	if *checkoutProgram == "" {
		b.Skip("there is no -checkout; run make bench-manager")
	}
	log.SetLogger(logr.Discard())
	for _, perNamespace := range []int{1, 10} {
		b.Run(fmt.Sprintf("models=%d", 20*perNamespace), func(b *testing.B) {
			api, err := kubetest.StartAPIServer(kubetest.APIServerOptions{})
			must(b, err)
			b.Cleanup(func() { must(b, api.Stop()) })
			watched := "--watch-namespaces=" + strings.Join(createTeams(b, api, 20, perNamespace), ",")
			restingMemory(b, api, nil, nil) // This run creates the Pods and routes.
			cluster := restingMemory(b, api, nil, nil)
			for program, scoped := range restingMemory(b, api, []string{watched, "--rbac-scope=Namespaces"}, []string{watched}) {
				b.ReportMetric(cluster[program], program+"-cluster-MiB")
				b.ReportMetric(scoped/cluster[program], program+"-ratio")
			}
		})
	}
}

// createTeams creates a Gateway, and namespaces with models of four Pods that use it. It returns the namespaces.
func createTeams(b *testing.B, api *kubetest.APIServer, teams, models int) (namespaces []string) {
	must(b, api.Client.Create(b.Context(), &corev1.Namespace{Name: namespace}))
	for range teams {
		ns := api.Namespace(b, nil)
		namespaces = append(namespaces, ns)
		kubetest.StartKubelet(b, api, ns, time.Now)
		for i := range models {
			ms := gangwaytesting.MakeModelServing(fmt.Sprint("llm-", i)).Replicas(2).Role(gangwaytesting.MakeRole("main").Workers(1).Port(8000).Obj()).Obj()
			ms.Namespace, ms.UID = ns, ""
			ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "llm", Namespace: namespaces[0], SectionName: "http", Host: ms.Name + "." + ns + ".test"}
			must(b, api.Client.Create(b.Context(), ms))
		}
	}
	must(b, api.Client.Create(b.Context(), &gatewayv1.GatewayClass{
		Name: "gangway", Spec: gatewayv1.GatewayClassSpec{ControllerName: names.GatewayController},
	}))
	all := &gatewayv1.AllowedRoutes{Namespaces: &gatewayv1.RouteNamespaces{From: new(gatewayv1.NamespacesFromAll)}}
	must(b, api.Client.Create(b.Context(), &gatewayv1.Gateway{
		Namespace: namespaces[0], Name: "llm",
		Spec: gatewayv1.GatewaySpec{
			GatewayClassName: "gangway", Listeners: []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType, AllowedRoutes: all}},
		},
	}))
	return namespaces
}

// restingMemory runs both programs until all models are routed and the programs are idle, and returns their resident
// memory in MiB.
func restingMemory(b *testing.B, api *kubetest.APIServer, managerArgs, controlPlaneArgs []string) map[string]float64 {
	probes := map[string]string{"manager": gangwaytesting.FreeAddress(b), "control-plane": gangwaytesting.FreeAddress(b)}
	configuration := filepath.Join(b.TempDir(), "config.yaml")
	must(b, os.WriteFile(configuration, fmt.Appendf(nil,
		"{xds: {bindAddress: %q}, admin: {bindAddress: %q}, healthBindAddress: %q, metricsBindAddress: %q, leaderElection: {enabled: false}, dataPlane: {image: gangway}}",
		gangwaytesting.FreeAddress(b), gangwaytesting.FreeAddress(b), probes["control-plane"], gangwaytesting.FreeAddress(b)), 0o600))
	kubeconfig := "--kubeconfig=" + api.KubeConfig(b, "gangway", "system:masters")
	programs := map[string]*exec.Cmd{
		"manager": exec.CommandContext(b.Context(), *checkoutProgram, append(managerArgs, kubeconfig, "--leader-elect=false", "--complete-pods",
			"--webhook-bind-address="+gangwaytesting.FreeAddress(b), "--health-probe-bind-address="+probes["manager"], "--metrics-bind-address=0")...),
		"control-plane": exec.CommandContext(b.Context(), *checkoutProgram+"-gateway", append(controlPlaneArgs, kubeconfig, "--config="+configuration)...),
	}
	for _, program := range programs {
		program.Stderr = &strings.Builder{}
		program.Env = []string{} // Without the GOGC of the tests.
		must(b, program.Start())
	}
	defer func() {
		for _, program := range programs {
			must(b, program.Process.Kill())
			_ = program.Wait() // It reports the signal.
			if b.Failed() {
				b.Logf("log of %s:\n%s", program.Path, program.Stderr)
			}
		}
	}()
	gangwaytesting.EventuallyWithin(b, 5*time.Minute, "the models are routed", func(ctx context.Context) error {
		if _, err := gangwaytesting.Get(ctx, "http://"+probes["control-plane"]+"/readyz"); err != nil {
			return err
		}
		var models workloadv1alpha1.ModelServingList
		var gateways gatewayv1.GatewayList
		must(b, api.Client.List(ctx, &models))
		must(b, api.Client.List(ctx, &gateways))
		var available, attached int32
		for i := range models.Items {
			available += models.Items[i].Status.AvailableReplicas
		}
		for _, listener := range gateways.Items[0].Status.Listeners {
			attached += listener.AttachedRoutes
		}
		return gangwaytesting.Equal([]int{2 * len(models.Items), len(models.Items)}, []int{int(available), int(attached)})
	})
	time.Sleep(30 * time.Second) // The programs open some watches only on first use, and an idle moment does not show that they have.
	memory := map[string]float64{}
	for name, program := range programs {
		idleCPU(b, program.Process.Pid)
		memory[name] = procSum(b, program.Process.Pid, "status", `VmRSS:\s+(\d+)`) / 1024
	}
	return memory
}
