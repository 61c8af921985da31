//go:build !kind

package e2e

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

var record = flag.String("record", "", "write the objects of the upgrade tests to a `directory`, see hack/record-release.sh")

// TestRecordObjects creates ModelServings in different states and a VLLMService. It writes them and their objects
// to a file, with which TestUpgradeChangesNoObject of package controllers tests later versions.
func TestRecordObjects(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	ns := namespace(t)
	named := func(name string, ms *workloadv1alpha1.ModelServing) *workloadv1alpha1.ModelServing {
		ms.Namespace, ms.Name = ns, name
		return ms
	}
	gateway := httpGateway(ns, "gateway")
	create(t, gateway)
	createClaim(t, ns, "models")

	gang := named("gang", sample(t))
	gang.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: gateway.Name, SectionName: "http", Host: "gang.example.local"}
	for i := range gang.Spec.Template.Roles {
		gang.Spec.Template.Roles[i].Replicas = ptr.To[int32](2)
	}
	partition := named("partition", singleRole(t, 2, 0))
	rollingUpdate(partition).Partition = ptr.To(intstr.FromInt32(1))
	paused := named("paused", singleRole(t, 2, 1))
	plain := named("plain", singleRole(t, 1, 1))
	plain.Spec.SchedulerName = corev1.DefaultSchedulerName
	recovered := named("recovered", singleRole(t, 1, 1))
	recovered.Spec.RecoveryPolicy = workloadv1alpha1.RecoverServingGroup
	pending := named("pending", singleRole(t, 1, 1))
	requestGPUs(pending, "1000")
	v := &aiinfrav1alpha1.VLLMService{}
	readManifest(t, "config/samples/vllmservice.yaml", v)
	v.Namespace, v.Spec.Storage.PVCName = ns, "models"
	v.Spec.GatewayRef.Namespace, v.Spec.GatewayRef.Name = ns, gateway.Name
	create(t, gang, partition, paused, plain, recovered, pending, v)
	for _, ms := range []*workloadv1alpha1.ModelServing{partition, paused, plain, recovered} {
		waitStable(t, ms)
	}
	waitCondition(t, pending, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonGangPending)
	// There is no Gateway controller.
	waitCondition(t, gang, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonRouteNotReady)
	gangwaytesting.Eventually(t, "the VLLMService is Available", func(ctx context.Context) error {
		return vllmCondition(ctx, v, aiinfrav1alpha1.ConditionAvailable, metav1.ConditionTrue, "")
	})

	edit(t, partition, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(2)) })
	edit(t, paused, func(ms *workloadv1alpha1.ModelServing) {
		rollingUpdate(ms)
		ms.Spec.RolloutStrategy.Paused = true
		setImage(ms, 0, imageName(2))
	})
	list := mustPods(t, recovered, nil)
	remove(t, &list[0])
	waitCondition(t, paused, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionTrue, workloadv1alpha1.ReasonRolloutPaused)
	waitReplaced(t, recovered, uids(list), func(corev1.Pod) bool { return true })
	gangwaytesting.Eventually(t, "the rollout reaches the partition", func(ctx context.Context) error {
		if missing := condition(ctx, partition, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, ""); missing != nil {
			return missing
		}
		if partition.Status.UpdatedReplicas != 1 {
			return fmt.Errorf("%d groups are updated, want 1", partition.Status.UpdatedReplicas)
		}
		return nil
	})

	adapter := &gangwayv1alpha1.RoleScalingAdapter{
		ObjectMeta: metav1.ObjectMeta{Namespace: ns, Name: "decode"},
		Spec:       gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: gang.Name, Role: "decode"},
	}
	create(t, adapter)
	gangwaytesting.Eventually(t, "the adapter is Ready", func(ctx context.Context) error {
		err := k8s.Get(ctx, client.ObjectKeyFromObject(adapter), adapter)
		return errors.Join(err, gangwaytesting.Equal(true, meta.IsStatusConditionTrue(adapter.Status.Conditions, workloadv1alpha1.ConditionReady)))
	})
	waitUnchanged(t, gang)
	recordNamespace(t, ns, "models.yaml")
}

func recordNamespace(t *testing.T, ns, file string) {
	t.Helper()
	gangwaytesting.RecordObjects(t, filepath.Join(*record, file), listObjects(t, ns,
		&workloadv1alpha1.ModelServingList{}, &aiinfrav1alpha1.VLLMServiceList{}, &appsv1.ControllerRevisionList{},
		&schedulingv1beta1.PodGroupList{}, &corev1.ServiceList{}, &appsv1.DeploymentList{}, &appsv1.ReplicaSetList{},
		&corev1.PodList{}, &gatewayv1.GatewayList{}, &gatewayv1.HTTPRouteList{}, &corev1.PersistentVolumeClaimList{},
		&gangwayv1alpha1.RoleScalingAdapterList{},
	))
}
