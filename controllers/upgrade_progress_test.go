package controllers_test

import (
	"context"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// The models are those of TestRecordModelsInProgress in e2e. While their Pods stand still, the new manager must keep all
// records and write no other object. Then the Pods move on, and it must finish what the release has begun.
func TestUpgradeContinuesWhatIsInProgress(t *testing.T) {
	t.Parallel()
	gangwaytesting.ForEachRelease(t, "models-in-progress.yaml", func(t *testing.T, recorded []byte) {
		now := time.Now()
		env, objects := newRecordedEnv(t, kubetest.AsIfRecordedAt(t, now, "lastTransitionTime", recorded))
		env.clock.frozen.Store(&now) // No record expires, however slow the test is.
		env.startKubelet()
		for _, name := range []string{"rolling", "drained"} {
			env.kubelet.KeepTerminating(name)
		}
		env.moveToKubelet(objects)
		env.store(objects)
		models := map[string]*workloadv1alpha1.ModelServing{}
		for _, name := range []string{"rolling", "surge", "in-place", "drained", "sleeping"} {
			models[name] = &workloadv1alpha1.ModelServing{Namespace: env.ns, Name: name}
			env.get(models[name])
		}

		env.startAndSettle()
		env.expectOnlyTemplateMigration(objects)
		for name, ms := range models {
			before := withoutMessages(ms.Status)
			if ms.Spec.GatewayRef != nil && before.Host == nil { // The upgrade records what the route serves.
				before.Host = &workloadv1alpha1.HostStatus{Admitted: true, Models: []string{"*"}}
			}
			if before.Host != nil { // It also records which host that is.
				before.Host.Claim = route.ForModelServing(ms).Ref.ClaimKey()
			}
			// And it records the revision that serves, which is the fallback while the update revision is unproven.
			switch name {
			case "rolling", "drained":
				before.LastServedRevision = before.UpdateRevision
			case "surge":
				before.LastServedRevision = before.FallbackRevision
			}
			env.get(ms)
			if diff := cmp.Diff(before, withoutMessages(ms.Status)); diff != "" {
				t.Errorf("the status of %q (-recorded +now):\n%s", name, diff)
			}
		}

		env.clock.frozen.Store(nil)
		// The updated group of "rolling", all of "in-place" and the other group of "drained" are kept.
		for name, wantKept := range map[string]int{"rolling": 2, "surge": 0, "in-place": 2, "drained": 2} {
			env.finish(models[name], wantKept)
		}
		env.wakeBoth(models["sleeping"])
	})
}

// finish lets the Pods of a model stop, restart and become Ready. Those that need no replacement must be kept.
func (env *testEnv) finish(ms *workloadv1alpha1.ModelServing, wantKept int) {
	env.Helper()
	image, kept := ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image, map[string]types.UID{}
	isLatest := func(pod *corev1.Pod) bool {
		return ms.Name+"-"+pod.Labels[names.LabelRevision] == ms.Status.UpdateRevision
	}
	before := env.pods(ms)
	// An in-place update changes the entry Pod first, which is also the first by name.
	for _, name := range slices.Sorted(maps.Keys(before)) {
		if !isLatest(before[name]) && len(ms.Status.InPlaceUpdates) == 0 {
			continue
		}
		// The group of a surge is deleted at the end.
		if ordinal, _, _, _, _ := names.ParsePod(ms.Name, name); ordinal < int(*ms.Spec.Replicas) {
			kept[name] = before[name].UID
		}
		gangwaytesting.Eventually(env, name+" has the latest revision", func(context.Context) error {
			return gangwaytesting.Equal(true, isLatest(env.allPods(ms)[name]))
		})
		env.kubelet.Update(name, func(pod *corev1.Pod) {
			if c := &pod.Status.ContainerStatuses[0]; c.Image != pod.Spec.Containers[0].Image {
				c.Image, c.RestartCount = pod.Spec.Containers[0].Image, c.RestartCount+1
			}
		})
		env.kubelet.SetReady(name, true)
	}
	if len(kept) != wantKept {
		env.Errorf("%q has the Pods %v to keep, want %d", ms.Name, kept, wantKept)
	}
	env.kubelet.FinishTerminating(ms.Name)
	env.waitForAvailable(ms, *ms.Spec.Replicas)
	pods := env.pods(ms)
	for name, pod := range pods {
		if !isLatest(pod) || pod.Spec.Containers[0].Image != image {
			env.Errorf("Pod %q is not updated: %v", name, pod.Labels)
		}
	}
	for name, uid := range kept {
		if pods[name] == nil || pods[name].UID != uid {
			env.Errorf("Pod %q was not kept", name)
		}
	}
}

// wakeBoth reports a request for the sleeping models. They must wake with the templates with which they fell asleep.
func (env *testEnv) wakeBoth(ms *workloadv1alpha1.ModelServing) {
	env.Helper()
	d := &appsv1.Deployment{Namespace: env.ns, Name: "sleeping-vllm"}
	env.get(d)
	if pods := env.allPods(ms); len(pods) > 0 || *d.Spec.Replicas > 0 {
		env.Fatalf("the models do not sleep: %d Pods, and %d replicas of the Deployment", len(pods), *d.Spec.Replicas)
	}
	revision, template := ms.Status.UpdateRevision, d.Spec.Template.DeepCopy()
	for _, name := range []string{ms.Name, d.Name} {
		route := &gatewayv1.HTTPRoute{Namespace: env.ns, Name: name}
		env.get(route)
		meta.FindStatusCondition(route.Status.Parents[0].Conditions, names.ConditionIdle).Status = metav1.ConditionFalse
		env.must(env.client.Status().Update(env.Context(), route))
	}
	env.waitForAvailable(ms, *ms.Spec.Replicas)
	env.must(gangwaytesting.Equal(revision, ms.Status.UpdateRevision))
	gangwaytesting.Eventually(env, "the VLLMService wakes", func(ctx context.Context) error {
		if err := env.client.Get(ctx, client.ObjectKeyFromObject(d), d); err != nil {
			return err
		}
		return gangwaytesting.Equal(1, *d.Spec.Replicas)
	})
	env.must(gangwaytesting.Equal(template, &d.Spec.Template))
}

// moveToKubelet puts the Pods on the node of the test's kubelet, which takes over from the finalizers that held them.
func (env *testEnv) moveToKubelet(objects []*unstructured.Unstructured) {
	env.Helper()
	for _, o := range objects {
		if o.GetKind() == "Pod" {
			o.SetFinalizers(nil)
			env.must(unstructured.SetNestedField(o.Object, env.kubelet.Node, "spec", "nodeName"))
		}
	}
}

func withoutMessages(s workloadv1alpha1.ModelServingStatus) *workloadv1alpha1.ModelServingStatus {
	out := s.DeepCopy()
	for i := range out.Conditions {
		out.Conditions[i].Message = ""
	}
	return out
}
