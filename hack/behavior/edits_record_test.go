package behavior

// This file lets the manager of a release carry out the edits of testdata/edits.yaml.

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// editInputs is the content of testdata/edits.yaml, which explains its parts.
type editInputs struct {
	Objects []*unstructured.Unstructured `json:"objects"`
	Models  []*unstructured.Unstructured `json:"models"`
	Edits   []struct {
		Name   string          `json:"name"`
		Models []string        `json:"models"`
		Patch  json.RawMessage `json:"patch"`
	} `json:"edits"`
}

func TestRecordEdits(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	var in editInputs
	noError(t, yaml.Unmarshal(readFile(t, "testdata/edits.yaml"), &in)) // The strict form refuses keys that override merged ones.
	gangway := install(t, versionIn(*release))
	noError(t, os.MkdirAll(*record, 0o755))
	kubetest.RecordObjects(t, filepath.Join(*record, editedModelsFile), in.start(t, gangway, "edits", in.Models).stored(t))

	var edits []recordedEdit
	for _, e := range in.Edits {
		models := slices.DeleteFunc(slices.Clone(in.Models), func(o *unstructured.Unstructured) bool { return !slices.Contains(e.Models, o.GetName()) })
		if len(models) != len(e.Models) {
			t.Fatalf("the edit %s names a model that does not exist: %q", e.Name, e.Models)
		}
		edits = append(edits, recordedEdit{e.Name, e.Patch, in.start(t, gangway, e.Name, models).edit(t, e.Models, e.Patch)})
	}
	text, err := yaml.Marshal(edits)
	noError(t, err)
	writeFile(t, filepath.Join(*record, editsFile), append([]byte("# Written by hack/record-release.sh\n"), text...))
}

// start returns a new namespace in which some models are Ready.
func (in editInputs) start(t *testing.T, gangway *installation, name string, models []*unstructured.Unstructured) *namespace {
	t.Helper()
	var manifests []*unstructured.Unstructured
	for _, o := range slices.Concat(in.Objects, models) {
		o = o.DeepCopy()
		o.SetNamespace(name)
		manifests = append(manifests, o)
	}
	ns := gangway.apply(t, name, manifests)
	ns.settle(t)
	return ns
}

// edit patches models, and returns what has become of the Pods of each.
func (ns *namespace) edit(t *testing.T, models []string, patch []byte) map[string]outcome {
	t.Helper()
	before := ns.stored(t)
	for _, o := range ns.manifests {
		if slices.Contains(models, o.GetName()) {
			noError(t, ns.api.Client.Patch(t.Context(), o, client.RawPatch(types.JSONPatchType, patch)))
		}
	}
	ns.settle(t)
	after, outcomes := ns.stored(t), map[string]outcome{}
	for _, model := range models {
		if ms := named[*workloadv1alpha1.ModelServing](before, model); ms != nil {
			outcomes[model] = comparePods(ownedBy[*corev1.Pod](before, ms), ownedBy[*corev1.Pod](after, ms))
		} else {
			outcomes[model] = outcome{RollsOut: rollsOut(named[*appsv1.Deployment](before, model), named[*appsv1.Deployment](after, model))}
		}
	}
	return outcomes
}

func comparePods(before, after []*corev1.Pod) (o outcome) {
	added := map[string]*corev1.Pod{}
	for _, pod := range after {
		added[pod.Name] = pod
	}
	for _, old := range before {
		switch pod := added[old.Name]; {
		case pod == nil || pod.UID != old.UID:
			o.Replaced = append(o.Replaced, old.Name)
		case pod.Status.ContainerStatuses[0].RestartCount > 0:
			o.Restarted = append(o.Restarted, old.Name)
		}
		delete(added, old.Name)
	}
	o.Added = slices.Sorted(maps.Keys(added))
	return o
}

// settle returns when all models run their present specs.
func (ns *namespace) settle(t *testing.T) {
	t.Helper()
	gangwaytesting.Eventually(t, "the models of "+ns.name+" run their specs", func(ctx context.Context) error {
		return errors.Join(ns.checkStatus(ctx),
			forEach(ctx, ns, &workloadv1alpha1.ModelServingList{}, func(_ context.Context, ms *workloadv1alpha1.ModelServing) error {
				return hasSettled(ms, &ms.Status)
			}),
			forEach(ctx, ns, &aiinfrav1alpha1.VLLMServiceList{}, func(_ context.Context, v *aiinfrav1alpha1.VLLMService) error {
				return gangwaytesting.Equal(v.Generation, v.Status.ObservedGeneration)
			}),
			forEach(ctx, ns, &corev1.PersistentVolumeClaimList{}, ns.bindClaim),
			forEach(ctx, ns, &batchv1.JobList{}, ns.finishDownload),
			forEach(ctx, ns, &appsv1.DeploymentList{}, ns.runDeployment),
			forEach(ctx, ns, &corev1.PodList{}, ns.restartForNewImage))
	})
}

// hasSettled returns an error unless a status says that all replicas of a spec are updated and available.
func hasSettled(ms *workloadv1alpha1.ModelServing, s *workloadv1alpha1.ModelServingStatus) error {
	available := meta.FindStatusCondition(s.Conditions, workloadv1alpha1.ConditionAvailable)
	isPlanned := available != nil && available.ObservedGeneration == ms.Generation
	isUpdated := s.UpdatedReplicas == *ms.Spec.Replicas && !meta.IsStatusConditionTrue(s.Conditions, workloadv1alpha1.ConditionUpdateInProgress)
	if !isPlanned || !isUpdated || s.AvailableReplicas != *ms.Spec.Replicas {
		return fmt.Errorf("generation %d of %s has not settled: %s", ms.Generation, ms.Name, encode(s))
	}
	return nil
}

// restartForNewImage does what a kubelet does after an update in place. The models have one container.
func (ns *namespace) restartForNewImage(ctx context.Context, pod *corev1.Pod) error {
	if len(pod.Status.ContainerStatuses) == 0 || pod.Status.ContainerStatuses[0].Image == pod.Spec.Containers[0].Image {
		return nil
	}
	now, c := metav1.Now(), &pod.Status.ContainerStatuses[0]
	c.Image, c.State.Running.StartedAt = pod.Spec.Containers[0].Image, now
	c.RestartCount++
	kubetest.SetPodCondition(pod, corev1.PodReady, true, now.Time)
	return ns.api.Client.Status().Update(ctx, pod)
}

// stored returns the models and the objects from which they are planned. Those of each kind are sorted by name.
func (ns *namespace) stored(t *testing.T) (stored storedObjects) {
	t.Helper()
	for _, list := range []client.ObjectList{
		&workloadv1alpha1.ModelServingList{}, &aiinfrav1alpha1.VLLMServiceList{}, &appsv1.ControllerRevisionList{}, &appsv1.DeploymentList{},
		&corev1.PodList{}, &corev1.ServiceList{}, &schedulingv1beta1.PodGroupList{}, &gatewayv1.GatewayList{}, &gatewayv1.HTTPRouteList{},
	} {
		noError(t, forEach(t.Context(), ns, list, func(_ context.Context, o client.Object) error {
			stored = append(stored, o)
			return nil
		}))
	}
	return stored
}
