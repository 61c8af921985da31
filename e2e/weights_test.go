//go:build !kind

package e2e

import (
	"context"
	"errors"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// No process runs on a simulated node, so a download never ends here. Those that do are in e2e/gateway.

func modelWithWeights(t *testing.T) *workloadv1alpha1.ModelServing {
	t.Helper()
	ms := singleRole(t, 1, 0)
	ms.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: "models"}
	createClaim(t, ms.Namespace, "models")
	return ms
}

func waitDownloadRuns(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	gangwaytesting.Eventually(t, "a running download", func(ctx context.Context) error {
		var running corev1.PodList
		err := k8s.List(ctx, &running, client.InNamespace(ms.Namespace),
			client.MatchingLabels{weightsjob.Label: ms.Name}, client.MatchingFields{"status.phase": "Running"})
		if err != nil {
			return err
		}
		return gangwaytesting.Equal(1, len(running.Items))
	})
	waitCondition(t, ms, workloadv1alpha1.ConditionWeightsReady, metav1.ConditionFalse, "Downloading")
}

// The cache does not show a Job without the label, so its end would go unnoticed.
func TestLabelOfADownloadIsRestored(t *testing.T) {
	t.Parallel()
	ms := modelWithWeights(t)
	create(t, ms)
	waitDownloadRuns(t, ms)

	job := listObjects(t, ms.Namespace, &batchv1.JobList{})[0]
	checkLabelIsRestored(t, job, weightsjob.Label)
	if got := job.GetLabels()[weightsjob.Label]; got != ms.Name {
		t.Errorf("the label is %q, want %q", got, ms.Name)
	}
}

// Kubernetes keeps a claim for as long as a Pod uses it.
func TestDownloadLetsADeletedClaimGo(t *testing.T) {
	t.Parallel()
	ms := modelWithWeights(t)
	create(t, ms)
	waitDownloadRuns(t, ms)

	claim := &corev1.PersistentVolumeClaim{Namespace: ms.Namespace, Name: "models"}
	remove(t, claim)
	waitDeleted(t, claim)
	waitCondition(t, ms, workloadv1alpha1.ConditionWeightsReady, metav1.ConditionFalse, "ClaimNotFound")
	waitNoneLeft(t, ms.Namespace, &batchv1.JobList{}, &corev1.PodList{})
}

// Only an Event of the claim has this cause.
func TestClaimOfAMissingClassSaysSo(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := modelWithWeights(t)
	ms.Spec.Weights.ClaimName = "unbound"
	create(t, &corev1.PersistentVolumeClaim{
		Namespace: ms.Namespace, Name: "unbound",
		Spec: corev1.PersistentVolumeClaimSpec{
			StorageClassName: new("missing"), AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany},
			Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		},
	})
	create(t, ms)
	gangwaytesting.EventuallyWithin(t, weightsjob.StartGrace+gangwaytesting.WaitLimit, "the status has the cause", func(ctx context.Context) error {
		if err := condition(ctx, ms, workloadv1alpha1.ConditionWeightsReady, metav1.ConditionFalse, "ClaimNotBound"); err != nil {
			return err
		}
		if c := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionWeightsReady); !strings.Contains(c.Message, `"missing" not found`) {
			return errors.New(c.Message)
		}
		return nil
	})
}
