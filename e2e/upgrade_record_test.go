//go:build !kind

package e2e

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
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
	rollingUpdate(partition).Partition = new(intstr.FromInt32(1))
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
	v.Spec.EngineArgs.Omit = &[]aiinfrav1alpha1.EngineArg{"maxNumSeqs"}
	v.Spec.GatewayRef.RequestParameters = &[]workloadv1alpha1.RequestParameters{{Defaults: &apiextensionsv1.JSON{Raw: []byte(`{"temperature":0.7}`)}}}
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
		Namespace: ns, Name: "decode",
		Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: gang.Name, Role: "decode"},
	}
	create(t, adapter)
	gangwaytesting.Eventually(t, "the adapter is Ready", func(ctx context.Context) error {
		err := k8s.Get(ctx, client.ObjectKeyFromObject(adapter), adapter)
		return errors.Join(err, gangwaytesting.Equal(true, meta.IsStatusConditionTrue(adapter.Status.Conditions, workloadv1alpha1.ConditionReady)))
	})
	createScaledPair(t, ns, gateway.Name)
	restOnThreeRevisions(t, ns)
	finishDrainWithSurge(t, readyModel(t, ns, "moved", 1, "maxSurge 1", "maxUnavailable 0"))
	finishDrainWithSurge(t, readyModel(t, ns, "moved-role", 1, "type role", "roleMaxSurge server 1", "roleMaxUnavailable server 0"))
	waitUnchanged(t, gang)
	recordNamespace(t, ns, "models.yaml")
}

// readyModel creates a model with one role. changes are the arguments of ChangeSpec.
func readyModel(t *testing.T, ns, name string, groups int32, changes ...string) *workloadv1alpha1.ModelServing {
	t.Helper()
	ms := singleRole(t, groups, 1)
	ms.Namespace, ms.Name = ns, name
	changeSpec(ms, changes...)
	create(t, ms)
	waitReady(t, ms)
	return ms
}

func changeSpec(ms *workloadv1alpha1.ModelServing, changes ...string) {
	for _, change := range changes {
		gangwaytesting.ChangeSpec(ms, strings.Fields(change)...)
	}
}

// createScaledPair creates a model with prefill and decode, the settings of a route, and an autoscaler.
func createScaledPair(t *testing.T, ns, gateway string) {
	t.Helper()
	ms := sample(t)
	ms.Namespace, ms.Name = ns, "pair"
	ms.Spec.Replicas, ms.Spec.MinReadySeconds = new(int32(1)), 1
	requestGPUs(ms, "0")
	ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{}
	err := yaml.UnmarshalStrict(fmt.Appendf(nil, `{name: %s, sectionName: http, host: pair.example.local, prefillDecode: {protocol: vLLM},
		models: [qwen], aliases: [chat], paths: [/v1], transferParams: Remove, cors: {allowOrigins: ["https://chat.example.local"]}}`, gateway),
		ms.Spec.GatewayRef)
	if err != nil {
		t.Fatal(err)
	}
	autoscaler := &gangwayv1alpha1.ModelAutoscaler{}
	readManifest(t, "config/samples/autoscaling/modelautoscaler.yaml", autoscaler)
	autoscaler.Namespace, autoscaler.Spec.ScaleTargetRef.Name = ns, ms.Name
	create(t, ms, autoscaler)
	waitStatus(t, ms, "the pair is available", func(s *workloadv1alpha1.ModelServingStatus) bool { return s.AvailableReplicas == 1 })
}

// restOnThreeRevisions gives models with a percentage as their partition three images in turn.
func restOnThreeRevisions(t *testing.T, ns string) {
	t.Helper()
	rollOut := func(ms *workloadv1alpha1.ModelServing, image, wantUpdated int, changes ...string) {
		edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
			setImage(ms, 0, imageName(image))
			changeSpec(ms, changes...)
		})
		waitRolledOut(t, ms)
		if got := int(ms.Status.Roles[0].UpdatedReplicas); got != wantUpdated {
			t.Fatalf("%q has %d replicas with image %d, want %d", ms.Name, got, image, wantUpdated)
		}
	}
	groups := readyModel(t, ns, "share", 4, "partition 25%")
	rollOut(groups, 2, 3)
	rollOut(groups, 3, 1, "partition 75%")

	roles := readyModel(t, ns, "role-share", 1, "type role", "roleReplicas server 4", "rolePartition server 25%")
	rollOut(roles, 2, 3)
	rollOut(roles, 3, 1, "rolePartition server 75%")

	// A percentage alone would replace the groups of the second image. These have 1, 2, 2 and 3.
	paused := readyModel(t, ns, "paused-share", 4, "partition 25%")
	rollOut(paused, 2, 3)
	rollOut(paused, 3, 1, "partition 3")
	edit(t, paused, func(ms *workloadv1alpha1.ModelServing) { changeSpec(ms, "paused true", "partition 75%") })
	waitCondition(t, paused, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionTrue, workloadv1alpha1.ReasonRolloutPaused)
}

// finishDrainWithSurge leaves a stand-in that has taken the position of the drained unit.
func finishDrainWithSurge(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	pod, uncordon := cordonFirstPod(t, ms)
	defer uncordon()
	evictWhenAdmitted(t, pod)
	waitStatus(t, ms, "the stand-in has taken over", func(s *workloadv1alpha1.ModelServingStatus) bool {
		return len(s.StandIns) == 1 && s.StandIns[0].Node == "" && len(s.Removals)+len(s.Evictions) == 0
	})
	waitReady(t, ms)
}

func recordNamespace(t *testing.T, ns, file string) {
	t.Helper()
	kubetest.RecordObjects(t, filepath.Join(*record, file), listObjects(t, ns,
		&workloadv1alpha1.ModelServingList{}, &aiinfrav1alpha1.VLLMServiceList{}, &appsv1.ControllerRevisionList{},
		&schedulingv1beta1.PodGroupList{}, &corev1.ServiceList{}, &appsv1.DeploymentList{}, &appsv1.ReplicaSetList{},
		&corev1.PodList{}, &gatewayv1.GatewayList{}, &gatewayv1.HTTPRouteList{}, &corev1.PersistentVolumeClaimList{},
		&gangwayv1alpha1.RoleScalingAdapterList{}, &gangwayv1alpha1.ModelAutoscalerList{}, &batchv1.JobList{},
	))
}
