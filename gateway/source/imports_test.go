package source

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestServiceImportsAreInstalledLater(t *testing.T) {
	f := newFixture(t, server)
	got := "no Gateway"
	expect := func(err error, want string) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		gangwaytesting.Eventually(t, "the servers", func(context.Context) error {
			for len(f.results) > 0 {
				if s := (<-f.results).Snapshots[types.NamespacedName{Namespace: f.namespace, Name: "llm"}]; s != nil {
					got = ""
					for _, e := range s.Endpoints {
						for _, a := range e.Addresses {
							got += fmt.Sprint(a.Address, ":", a.Port)
						}
					}
				}
			}
			return gangwaytesting.Equal(want, got)
		})
	}
	r := route("chat", "llm", "chat")
	ref := &r.Spec.Rules[0].BackendRefs[0]
	ref.Group, ref.Kind = new(gatewayv1.Group(mcsv1alpha1.GroupName)), new(gatewayv1.Kind("ServiceImport"))
	local, slice := service("chat", "10.0.0.1")
	f.create(class(), gateway("llm", http), r, local, slice)
	expect(nil, "")

	server.InstallModuleCRDs(t, "sigs.k8s.io/mcs-api", "config/crd")
	imported := &mcsv1alpha1.ServiceImport{Namespace: f.namespace, Name: "chat", Spec: mcsv1alpha1.ServiceImportSpec{
		Type: mcsv1alpha1.ClusterSetIP, IPs: []string{"10.9.0.1"}, Ports: []mcsv1alpha1.ServicePort{{Port: 8000, Protocol: corev1.ProtocolTCP}},
	}}
	gangwaytesting.Eventually(t, "ServiceImports are served", func(ctx context.Context) error { return server.Client.Create(ctx, imported) })
	expect(nil, "10.9.0.1:8000")
	slice.Labels[mcsv1alpha1.LabelServiceName] = "chat"
	expect(server.Client.Update(t.Context(), slice), "10.0.0.1:8000")
	expect(server.Client.Delete(t.Context(), slice), "10.9.0.1:8000")
	expect(server.Client.Delete(t.Context(), imported), "")
}
