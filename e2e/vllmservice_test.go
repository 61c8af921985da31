package e2e

import (
	"context"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// vllmCondition does for a VLLMService what condition does for a ModelServing.
func vllmCondition(ctx context.Context, v *aiinfrav1alpha1.VLLMService, kind string, status metav1.ConditionStatus, reason string) error {
	if err := k8s.Get(ctx, client.ObjectKeyFromObject(v), v); err != nil {
		return err
	}
	return compareCondition(v.Generation, v.Status.ObservedGeneration, v.Status.Conditions, kind, status, reason)
}

// createClaim creates a PersistentVolumeClaim and the volume that it is bound to.
func createClaim(t *testing.T, ns, name string) {
	t.Helper()
	claim := &corev1.PersistentVolumeClaim{
		Namespace: ns, Name: name,
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes:      []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany},
			StorageClassName: new(""),
			VolumeName:       "models-" + ns,
			Resources:        corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("10Gi")}},
		},
	}
	volume := &corev1.PersistentVolume{
		Name: "models-" + ns,
		Spec: corev1.PersistentVolumeSpec{
			AccessModes:            claim.Spec.AccessModes,
			Capacity:               claim.Spec.Resources.Requests,
			PersistentVolumeSource: corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: "/data/models"}},
		},
	}
	create(t, volume, claim)
	t.Cleanup(func() { _ = k8s.Delete(context.Background(), volume) })
}

// httpGateway returns a Gateway with the listener http. No controller configures it.
func httpGateway(ns, name string) *gatewayv1.Gateway {
	return &gatewayv1.Gateway{
		Namespace: ns, Name: name,
		Spec: gatewayv1.GatewaySpec{
			GatewayClassName: "demo",
			Listeners:        []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}},
		},
	}
}

func TestVLLMServiceFromManifestToRoute(t *testing.T) {
	t.Parallel()
	v := &aiinfrav1alpha1.VLLMService{}
	readManifest(t, "config/samples/vllmservice.yaml", v)
	ns := namespace(t)
	v.Namespace, v.Spec.GatewayRef.Namespace = ns, ns
	create(t, v)
	key := client.ObjectKey{Namespace: ns, Name: v.Name}

	gangwaytesting.Eventually(t, "the missing Gateway is reported", func(ctx context.Context) error {
		if missing := vllmCondition(ctx, v, aiinfrav1alpha1.ConditionStorageReady, metav1.ConditionFalse, ""); missing != nil {
			return missing
		}
		return vllmCondition(ctx, v, aiinfrav1alpha1.ConditionRouteReady, metav1.ConditionFalse, "GatewayNotFound")
	})
	var route gatewayv1.HTTPRoute
	if err := k8s.Get(t.Context(), key, &route); !apierrors.IsNotFound(err) {
		t.Fatalf("want no HTTPRoute without a Gateway, got error %v", err)
	}

	gateway := httpGateway(ns, v.Spec.GatewayRef.Name)
	createClaim(t, ns, v.Spec.Storage.PVCName)
	create(t, gateway)

	gangwaytesting.Eventually(t, "the conditions with a Gateway", func(ctx context.Context) error {
		for _, kind := range []string{aiinfrav1alpha1.ConditionStorageReady, aiinfrav1alpha1.ConditionDeploymentReady, aiinfrav1alpha1.ConditionAvailable} {
			if missing := vllmCondition(ctx, v, kind, metav1.ConditionTrue, ""); missing != nil {
				return missing
			}
		}
		return nil
	})
	for _, o := range []client.Object{&appsv1.Deployment{}, &corev1.Service{}, &route} {
		if err := k8s.Get(t.Context(), key, o); err != nil {
			t.Fatal(err)
		}
		if !metav1.IsControlledBy(o, v) {
			t.Errorf("%T %q is not owned by the VLLMService", o, o.GetName())
		}
	}

	acceptRoute(t, v, &route)
	gangwaytesting.Eventually(t, "the VLLMService is Ready", func(ctx context.Context) error {
		return vllmCondition(ctx, v, aiinfrav1alpha1.ConditionReady, metav1.ConditionTrue, "")
	})
	if v.Status.Address != "http://llm.example.local" || v.Status.Phase != aiinfrav1alpha1.PhaseRunning {
		t.Errorf("address %q and phase %q, want http://llm.example.local and Running", v.Status.Address, v.Status.Phase)
	}

	remove(t, v)
	waitNoneLeft(t, ns, &appsv1.DeploymentList{}, &corev1.ServiceList{}, &gatewayv1.HTTPRouteList{}, &corev1.PodList{})
}
