package gateway

import (
	"context"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestServiceImportIsServed(t *testing.T) {
	t.Parallel()
	requiresGangway(t)
	ns := namespace(t, nil)
	host, g := hostOf(ns, "imported"), makeGateway(ns, listener(nil))
	route := plainRoute(ns, "imported", host)
	ref := &route.Spec.Rules[0].BackendRefs[0]
	ref.Group, ref.Kind, ref.Name = new(gatewayv1.Group(mcsv1alpha1.GroupName)), new(gatewayv1.Kind("ServiceImport")), "remote"
	create(t, g, route)
	plainServer(t, ns)
	// EndpointSlices get the labels of their Service.
	kubectl(t, "--namespace="+ns, "label", "service/plain", mcsv1alpha1.LabelServiceName+"=remote")

	module, err := exec.CommandContext(t.Context(), "go", "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/mcs-api").Output()
	if err != nil {
		t.Fatal(err)
	}
	kubectl(t, "apply", "--filename="+filepath.Join(strings.TrimSpace(string(module)), "config/crd"))
	gangwaytesting.Eventually(t, "ServiceImports are served", func(ctx context.Context) error {
		return k8s.Create(ctx, &mcsv1alpha1.ServiceImport{
			Namespace: ns, Name: "remote",
			Spec: mcsv1alpha1.ServiceImportSpec{Type: mcsv1alpha1.Headless, Ports: []mcsv1alpha1.ServicePort{{Port: 8000}}},
		})
	})
	waitServed(t, httpClient(g, nil), hostURL(host), "plain")
}
