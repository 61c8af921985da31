package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// lastRelease returns the commit of the last release.
func lastRelease(t testing.TB) string {
	t.Helper()
	return lastLine(command(t, "hack/last-release.sh", "commit"))
}

// buildLastRelease returns a directory with one program and the manifests of the last release.
func buildLastRelease(t testing.TB, program string) string {
	t.Helper()
	return lastLine(command(t, "hack/build-release.sh", lastRelease(t), program))
}

func lastReleaseManager(t testing.TB) cluster.GangwayOptions {
	t.Helper()
	release := buildLastRelease(t, "gangway")
	return cluster.GangwayOptions{Manager: filepath.Join(release, "gangway"), ConfigDir: filepath.Join(release, "config/default")}
}

// lastReleaseImage makes programs of the last release available to the node, and returns their image name.
func lastReleaseImage(t testing.TB, programs ...string) string {
	t.Helper()
	tag := "release-" + lastRelease(t)
	dir := filepath.Join(root, "bin", tag)
	if err := errors.Join(os.RemoveAll(dir), os.Mkdir(dir, 0o755)); err != nil {
		t.Fatal(err)
	}
	for _, name := range programs {
		program, err := os.ReadFile(filepath.Join(buildLastRelease(t, name), name))
		if err := errors.Join(err, os.WriteFile(filepath.Join(dir, name), program, 0o755)); err != nil {
			t.Fatal(err)
		}
	}
	return "gangway:" + tag
}

// installLastManager replaces the manager and the CRDs with those of the last release, until the test calls upgrade.
func installLastManager(t *testing.T) (upgrade func()) {
	t.Helper()
	t.Cleanup(func() {
		if t.Failed() {
			if err := local.InstallGangway(context.Background(), cluster.GangwayOptions{}); err != nil {
				t.Error(err)
			}
		}
	})
	if err := local.InstallGangway(t.Context(), lastReleaseManager(t)); err != nil {
		t.Fatal(err)
	}
	return func() {
		if err := local.UpdateGangway(t.Context(), cluster.GangwayOptions{}); err != nil {
			t.Fatal(err)
		}
	}
}

// installLastControlPlane replaces the control plane with that of the last release, until the test calls upgrade. The
// proxy Pods follow, because they use the control plane's image.
func installLastControlPlane(t *testing.T) (image string, upgrade func()) {
	t.Helper()
	image = lastReleaseImage(t, "gangway-gateway", "gangway-proxy")
	t.Cleanup(func() {
		if t.Failed() {
			if err := local.Apply(context.Background(), "config/gateway"); err != nil {
				t.Error(err)
			}
		}
	})
	install := func(dir string) {
		if err := local.Apply(t.Context(), dir); err != nil {
			t.Fatal(err)
		}
		awaitRollout(t, &appsv1.Deployment{Namespace: controlPlane.Namespace, Name: controlPlane.Name})
	}
	// Kustomize accepts only a relative path to the release's manifests.
	overlay := filepath.Join("bin", "release-"+lastRelease(t))
	base, err := filepath.Rel(filepath.Join(root, overlay), filepath.Join(buildLastRelease(t, "gangway-gateway"), "config/gateway"))
	kustomization := fmt.Appendf(nil, "{resources: [%q], images: [{name: gangway, newTag: %s}]}", base, filepath.Base(overlay))
	if err := errors.Join(err, os.WriteFile(filepath.Join(root, overlay, "kustomization.yaml"), kustomization, 0o600)); err != nil {
		t.Fatal(err)
	}
	install(overlay)
	return image, func() { install("config/gateway") }
}

// awaitProxyImage waits until the model's Gateway has two proxy Pods, which are Ready and run an image.
func (m *model) awaitProxyImage(t *testing.T, image string) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "the proxy Pods run "+image, func(context.Context) error {
		pods := listPods(t, client.InNamespace(m.Namespace), client.HasLabels{names.LabelGatewayClass})
		for _, p := range pods {
			if !isReady(p) || p.Spec.Containers[0].Image != image {
				return fmt.Errorf("%s is not Ready, or runs %s", p.Name, p.Spec.Containers[0].Image)
			}
		}
		return gangwaytesting.Equal(2, len(pods))
	})
}

// keepsItsPods checks that no request fails during an upgrade, and that no Pod of the model is replaced or restarted.
func (m *model) keepsItsPods(t *testing.T, upgrade func()) {
	t.Helper()
	restarts := func() map[types.UID]int32 {
		all := map[types.UID]int32{}
		for _, p := range m.pods(t) {
			all[p.UID] = p.Status.ContainerStatuses[0].RestartCount
		}
		return all
	}
	before, revision := restarts(), m.Status.UpdateRevision
	m.keepsServing(t, 0, func() {
		upgrade()
		// Only the new manager can have planned this, so it has also decided on the existing Pods.
		m.scale(t, *m.Spec.Replicas+1)
		m.waitSettled(t)
	})
	after := restarts()
	for uid, count := range before {
		if now, exists := after[uid]; !exists || now != count {
			t.Errorf("Pod %s was replaced or has restarted", uid)
		}
	}
	if m.Status.UpdateRevision != revision {
		t.Errorf("the revision has changed from %s to %s", revision, m.Status.UpdateRevision)
	}
}

// It replaces the manager, so it runs alone.
func TestKeepServingInAnUpgradeOfTheManager(t *testing.T) {
	gangwaytesting.Variant(t)
	m := newModelWithRanks(t, time.Second)
	upgrade := installLastManager(t)
	m.deploy(t)
	m.keepsItsPods(t, upgrade)

	// The new manager drains the Pods that the release has created.
	s := m.startStreams(t)
	m.scale(t, 1)
	m.waitSettled(t)
	s.wantAllComplete(t)
}

// It replaces the manager and the control plane, so it runs alone.
func TestKeepServingInAnUpgradeFromTheLastRelease(t *testing.T) {
	gangwaytesting.Variant(t)
	m := newModel(t, withWorker(2*time.Second))
	upgradeManager := installLastManager(t)
	released, upgradeControlPlane := installLastControlPlane(t)
	g := newGuardedModel(t, m)
	m.awaitProxyImage(t, released)

	// The streams use the API key "none". Their policy is private, and has a rate limit and a budget in Valkey.
	meta := metav1.ObjectMeta{Namespace: m.Namespace, Name: "clients"}
	gateway := gatewayv1.LocalPolicyTargetReference{Group: gatewayv1.GroupName, Kind: "Gateway", Name: gatewayv1.ObjectName(m.gateway.Name)}
	create(t, &corev1.Secret{ObjectMeta: meta, StringData: map[string]string{"alice": "none"}})
	create(t, &gangwayv1alpha1.TokenPolicy{ObjectMeta: meta, Spec: gangwayv1alpha1.TokenPolicySpec{
		TargetRefs:      []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{LocalPolicyTargetReference: gateway}},
		APIKeys:         &gangwayv1alpha1.TokenPolicyKeys{Secret: meta.Name},
		AllowedClients:  []string{"alice"},
		TokensPerMinute: 1e8,
		Budget:          &gangwayv1alpha1.TokenPolicyBudget{Tokens: 1e9},
	}})
	g.awaitStatus(t, "stranger", http.StatusUnauthorized)

	m.keepsItsPods(t, func() {
		upgradeManager()
		upgradeControlPlane()
		m.awaitProxyImage(t, "gangway:dev")
	})
	g.awaitStatus(t, "stranger", http.StatusUnauthorized)
}
