//go:build !kind

package e2e

import (
	"context"
	"maps"
	"path"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The functions in this file control simulated Pods by annotations. behavior_kind_test.go has the same functions
// for real Pods.

// runnable returns a manifest that the cluster can run.
func runnable(manifest []byte) []byte { return manifest }

// prepare allows the other functions to control the Pods of a ModelServing.
func prepare(*workloadv1alpha1.ModelServing) {}

// setDelays sets how long the Pods of the first role take to become Ready, and to stop.
func setDelays(ms *workloadv1alpha1.ModelServing, start, stop time.Duration) {
	annotations := map[string]string{cluster.StopDelayAnnotation: stop.String()}
	if start > 0 {
		annotations[cluster.BehaviorAnnotation] = cluster.BehaviorSlowStart
		annotations[cluster.DelayAnnotation] = start.String()
	}
	annotateTemplates(ms, annotations)
}

// addFailingInitContainer adds an init container to the entry Pods of the first role.
func addFailingInitContainer(ms *workloadv1alpha1.ModelServing) {
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.InitContainers = []corev1.Container{{Name: "fetch", Image: imageName(1)}}
	annotateTemplates(ms, map[string]string{cluster.BehaviorAnnotation: cluster.BehaviorInitFailure})
}

func annotateTemplates(ms *workloadv1alpha1.ModelServing, annotations map[string]string) {
	for _, template := range templates(&ms.Spec.Template.Roles[0]) {
		template.Metadata = &workloadv1alpha1.PodMetadata{Annotations: annotations}
	}
}

// restartContainer ends the process of the first container of a Pod. The next one is Ready after two seconds, or
// never.
func restartContainer(t *testing.T, p *corev1.Pod, readyAgain bool) {
	t.Helper()
	annotations := map[string]string{cluster.RestartsAnnotation: "1", cluster.BehaviorAnnotation: cluster.BehaviorNeverReady}
	if readyAgain {
		annotations[cluster.BehaviorAnnotation], annotations[cluster.DelayAnnotation] = cluster.BehaviorSlowStart, "2s"
	}
	annotate(t, p, annotations)
}

// startCrashLoop ends the process of the first container of a Pod, and all that follow.
func startCrashLoop(t *testing.T, p *corev1.Pod) {
	t.Helper()
	annotate(t, p, map[string]string{cluster.BehaviorAnnotation: cluster.BehaviorCrashLoop})
}

// annotate sets annotations on an object. The stages of kwok read them, see package cluster.
func annotate(t *testing.T, o client.Object, annotations map[string]string) {
	t.Helper()
	before := o.DeepCopyObject().(client.Object)
	all := o.GetAnnotations()
	if all == nil {
		all = map[string]string{}
	}
	maps.Copy(all, annotations)
	o.SetAnnotations(all)
	if err := k8s.Patch(t.Context(), o, client.MergeFrom(before)); err != nil {
		t.Fatalf("annotate %T %q: %v", o, o.GetName(), err)
	}
}

// acceptRoute does what a Gateway controller does when it has configured the HTTPRoute of a VLLMService.
func acceptRoute(t *testing.T, v *aiinfrav1alpha1.VLLMService, route *gatewayv1.HTTPRoute) {
	t.Helper()
	gangwaytesting.Eventually(t, "the route waits for its Gateway", func(ctx context.Context) error {
		return vllmCondition(ctx, v, aiinfrav1alpha1.ConditionRouteReady, metav1.ConditionFalse, "WaitingForGatewayController")
	})
	setRouteConditions(route, string(gatewayv1.RouteConditionAccepted), string(gatewayv1.RouteConditionResolvedRefs))
	if err := k8s.Status().Update(t.Context(), route); err != nil {
		t.Fatal(err)
	}
}

// setRouteConditions gives a route the status of a Gateway controller, in which these conditions are True.
func setRouteConditions(route *gatewayv1.HTTPRoute, kinds ...string) {
	var conditions []metav1.Condition
	for _, kind := range kinds {
		conditions = append(conditions, metav1.Condition{
			Type: kind, Status: metav1.ConditionTrue, Reason: path.Base(kind),
			ObservedGeneration: route.Generation, LastTransitionTime: metav1.Now(),
		})
	}
	route.Status.Parents = []gatewayv1.RouteParentStatus{{
		ParentRef: route.Spec.ParentRefs[0], ControllerName: "example.com/gateway-controller", Conditions: conditions,
	}}
}
