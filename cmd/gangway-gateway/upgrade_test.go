package main

import (
	"context"
	"errors"
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/util/cert"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/nodes"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// Objects of TestRecordGateway.
var (
	recordedGateway    = client.ObjectKey{Namespace: "default", Name: "llm"}
	recordedDataPlanes = client.ObjectKey{Namespace: "default", Name: "llm-gangway"}
	recordedLease      = client.ObjectKey{Namespace: "default", Name: "data-plane"}
)

// No data plane connects, so the Gateway stays Programmed only if the recorded Lease is understood.
func TestUpgradeKeepsTheGateway(t *testing.T) {
	gangwaytesting.ForEachRecord(t, "gateway.yaml", func(t *testing.T, read func(name string) []byte) {
		// The control plane would also handle the Gateways of other tests.
		api, err := kubetest.StartAPIServer(kubetest.APIServerOptions{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = api.Stop() })
		createListenerSecret(t, api)
		objects := gangwaytesting.RecordedObjects(t, read("gateway.yaml"))
		for _, o := range objects {
			api.Store(t, o)
			if isPolicy(o) {
				noError(t, api.HasWhole(t.Context(), o))
			}
		}
		before, err := programmed(t.Context(), api)
		if err != nil {
			t.Fatal(err)
		}
		// The addresses are back when the new control plane has written the status.
		emptied := before.DeepCopy()
		emptied.Status.Addresses = nil
		if err := api.Client.Status().Update(t.Context(), emptied); err != nil {
			t.Fatal(err)
		}

		start(t, api.Environment.KubeConfig, "default", "dataPlane: {image: 'gangway:next'}")
		gangwaytesting.Eventually(t, "the Deployment has the new image", func(ctx context.Context) error {
			d := &appsv1.Deployment{}
			if err := api.Client.Get(ctx, recordedDataPlanes, d); err != nil {
				return err
			}
			return errors.Join(gangwaytesting.Equal("gangway:next", d.Spec.Template.Spec.Containers[0].Image), gangwaytesting.Equal(3, *d.Spec.Replicas))
		})
		gangwaytesting.Eventually(t, "the Gateway has its address and was always Programmed", func(ctx context.Context) error {
			after, err := programmed(ctx, api)
			if err != nil {
				return err
			}
			since := func(g *gatewayv1.Gateway) int64 {
				return meta.FindStatusCondition(g.Status.Conditions, string(gatewayv1.GatewayConditionProgrammed)).LastTransitionTime.Unix()
			}
			return errors.Join(gangwaytesting.Equal(before.Status.Addresses, after.Status.Addresses), gangwaytesting.Equal(since(before), since(after)))
		})
		if err := leaseIsHealthy(t.Context(), api); err != nil {
			t.Error(err)
		}
		for _, o := range objects {
			uid := o.GetUID()
			if err := api.Client.Get(t.Context(), client.ObjectKeyFromObject(o), o); err != nil || o.GetUID() != uid {
				t.Errorf("%s %s was not kept: %v", o.GetKind(), o.GetName(), err)
			}
		}
	})
}

// Only the work in progress of the last release has to continue, but the objects of every release must stay readable.
func TestUpgradeOpensTheObjectsOfWorkInProgress(t *testing.T) {
	gangwaytesting.Variant(t)
	for _, file := range []string{turnsFile, swapsFile, pausesFile, exclusionsFile, kueueSwapsFile, holdsFile, suspectsFile, standbyFile, schedulesFile} {
		t.Run(file, func(t *testing.T) {
			gangwaytesting.ForEachRelease(t, file, func(t *testing.T, recorded []byte) { storeRecord(t, recorded) })
		})
	}
}

// programmed returns the recorded Gateway, or an error if it is not Programmed.
func programmed(ctx context.Context, api *kubetest.APIServer) (*gatewayv1.Gateway, error) {
	g := &gatewayv1.Gateway{}
	err := api.Client.Get(ctx, recordedGateway, g)
	if err == nil && !meta.IsStatusConditionTrue(g.Status.Conditions, string(gatewayv1.GatewayConditionProgrammed)) {
		err = fmt.Errorf("the Gateway is not Programmed: %v", g.Status.Conditions)
	}
	return g, err
}

func leaseIsHealthy(ctx context.Context, api *kubetest.APIServer) error {
	lease := &coordinationv1.Lease{}
	if err := api.Client.Get(ctx, recordedLease, lease); err != nil {
		return err
	}
	report, _, err := nodes.Read(lease)
	if err == nil && (report.Version == "" || !ptr.Deref(report.Healthy, false)) {
		err = fmt.Errorf("the Lease reports %+v, want a version and a healthy data plane", report)
	}
	return err
}

func createListenerSecret(t *testing.T, api *kubetest.APIServer) {
	t.Helper()
	certificate, key, err := cert.GenerateSelfSignedCertKey("llm.example.com", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := api.Client.Create(t.Context(), &corev1.Secret{
		Namespace: "default", Name: "listener",
		Type: corev1.SecretTypeTLS,
		Data: map[string][]byte{corev1.TLSCertKey: certificate, corev1.TLSPrivateKeyKey: key},
	}); err != nil {
		t.Fatal(err)
	}
}
