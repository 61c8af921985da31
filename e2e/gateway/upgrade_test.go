package gateway

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// firstRelease is the commit of Gangway 0.1.0, whose Services select all entry Pods.
const firstRelease = "cf839e0"

// managerOf builds the manager of an earlier commit.
func managerOf(t testing.TB, commit string) cluster.GangwayOptions {
	t.Helper()
	release := lastLine(command(t, "hack/build-release.sh", commit))
	return cluster.GangwayOptions{Manager: filepath.Join(release, "gangway"), ConfigDir: filepath.Join(release, "config/default")}
}

// installManagerOf replaces the manager with that of an earlier commit, until the test calls upgrade.
func installManagerOf(t *testing.T, commit string) (upgrade func()) {
	t.Helper()
	t.Cleanup(func() {
		if t.Failed() {
			if err := local.InstallGangway(context.Background(), cluster.GangwayOptions{}); err != nil {
				t.Error(err)
			}
		}
	})
	if err := local.InstallGangway(t.Context(), managerOf(t, commit)); err != nil {
		t.Fatal(err)
	}
	return func() {
		if err := local.UpdateGangway(t.Context(), cluster.GangwayOptions{}); err != nil {
			t.Fatal(err)
		}
	}
}

// It replaces the manager, so it runs alone.
func TestKeepServingInAnUpgradeOfTheManager(t *testing.T) {
	gangwaytesting.Variant(t)
	m := newModel(t, llamaCpp(t))
	m.Spec.GatewayRef.DrainSeconds = nil // The release does not know it.
	upgrade := installManagerOf(t, firstRelease)
	m.deploy(t)
	selector := func() map[string]string {
		var service corev1.Service
		if err := k8s.Get(t.Context(), client.ObjectKeyFromObject(m), &service); err != nil {
			t.Fatal(err)
		}
		return service.Spec.Selector
	}
	before := selector()

	m.keepsServing(t, 0, func() {
		upgrade()
		m.waitGroups(t, 3, 3)
		gangwaytesting.Eventually(t, "the new manager narrows the Service", func(context.Context) error {
			if maps.Equal(selector(), before) {
				return fmt.Errorf("it still selects %v", before)
			}
			return nil
		})
	})

	// The Pods of the release have no preStop hook, and must be drained all the same.
	m.edit(t, func() { m.Spec.GatewayRef.DrainSeconds = new(drainSeconds) })
	s := m.startStreams(t)
	m.scale(t, 2)
	m.waitSettled(t)
	s.wantAllComplete(t)
}
