//go:build !kind

package e2e

import (
	"context"
	"errors"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// On a cluster without the CRDs of Volcano the webhook returns a warning, the status reports it, and the
// Pods are created. When Volcano is installed, the manager creates the PodGroups without a restart.
func TestVolcanoIsInstalledLater(t *testing.T) {
	gangwaytesting.Variant(t)
	crd := &unstructured.Unstructured{}
	crd.SetAPIVersion("apiextensions.k8s.io/v1")
	crd.SetKind("CustomResourceDefinition")
	key := client.ObjectKey{Name: "podgroups.scheduling.volcano.sh"}
	if err := k8s.Get(t.Context(), key, crd); err != nil {
		t.Fatal(err)
	}
	install := func() {
		if _, err := runKubectl(context.Background(), "apply", "--server-side", "--force-conflicts",
			"-f", repositoryPath("bin/manifests/volcano/scheduling.volcano.sh_podgroups.yaml")); err != nil {
			t.Error(err)
		}
	}
	remove(t, crd)
	t.Cleanup(install)
	waitDeleted(t, crd)
	if err := local.StopManager(); err != nil {
		t.Fatal(err)
	}
	if err := local.StartManager(t.Context(), cluster.GangwayOptions{}); err != nil {
		t.Fatal(err)
	}

	ms := singleRole(t, 2, 1)
	mustContain(t, kubectl(t, "apply", "-f", writeManifest(t, ms)), "Warning", "Volcano is not installed")
	waitCondition(t, ms, workloadv1alpha1.ConditionGangSchedulingReady, metav1.ConditionFalse, workloadv1alpha1.ReasonVolcanoNotInstalled)
	gangwaytesting.Eventually(t, "the Pods", func(ctx context.Context) error {
		if list, err := pods(ctx, ms, nil); err != nil || len(list) != 4 {
			return errors.New("the Pods are not created yet")
		}
		return nil
	})
	before := uids(mustPods(t, ms, nil))

	installed := time.Now()
	install()
	waitStable(t, ms)
	t.Logf("stable %s after Volcano was installed", time.Since(installed).Round(time.Second))
	for name, uid := range uids(mustPods(t, ms, nil)) {
		if before[name] != uid {
			t.Errorf("Pod %q was recreated", name)
		}
	}
}
