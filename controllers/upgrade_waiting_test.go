package controllers_test

import (
	"bytes"
	"context"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// The models are those of TestRecordModelsThatWait in e2e. The new manager must keep their status and write no other
// object. When the waits end, only the Pods that were waited for may go.
func TestUpgradeKeepsWaiting(t *testing.T) {
	t.Parallel()
	gangwaytesting.ForEachRelease(t, "models-that-wait.yaml", func(t *testing.T, recorded []byte) {
		now := time.Now()
		env, objects := newRecordedEnv(t, kubetest.AsIfRecordedAt(t, now, "lastTransitionTime", withOwnCordonedNode(t, recorded)))
		env.clock.frozen.Store(&now) // No record expires, however slow the test is.
		env.startKubelet()
		env.kubelet.KeepTerminating("stuck")
		cordoned := env.createCordonedNode()
		env.moveToKubelet(slices.DeleteFunc(slices.Clone(objects), func(o *unstructured.Unstructured) bool {
			node, _, _ := unstructured.NestedString(o.Object, "spec", "nodeName")
			return node == cordoned
		}))
		env.store(objects)
		models, before := map[string]*workloadv1alpha1.ModelServing{}, map[string]map[string]*corev1.Pod{}
		for _, name := range []string{"stuck", "exited", "moving", "answering"} {
			models[name] = &workloadv1alpha1.ModelServing{Namespace: env.ns, Name: name}
			before[name] = env.pods(models[name])
		}

		env.expectUpgradeKeeps(objects)

		env.clock.frozen.Store(nil)
		env.kubelet.FinishTerminating("stuck")
		env.delete(before["moving"]["moving-0-server-0-0"])
		env.endRequests(models["answering"])
		for name, keptGroup := range map[string]string{"stuck": "", "exited": "exited-0", "moving": "moving-1", "answering": "answering-0"} {
			want := map[string]string{}
			for _, pod := range before[name] {
				if strings.HasPrefix(pod.Name, keptGroup) {
					want[pod.Name] = string(pod.UID)
				}
			}
			gangwaytesting.Eventually(t, name+" has only the Pods that stay", func(context.Context) error {
				return gangwaytesting.Equal(want, uids(env.allPods(models[name])))
			})
			env.waitForAvailable(models[name], 1)
		}
	})
}

var drainedNode = regexp.MustCompile(`standIns:\n.*\n +node: (.+)`)

// withOwnCordonedNode names the node that is being drained after the namespace, because all tests share the Nodes.
func withOwnCordonedNode(t *testing.T, recorded []byte) []byte {
	t.Helper()
	node := drainedNode.FindSubmatch(recorded)
	if node == nil {
		t.Fatal("the record has no stand-in for a drained node")
	}
	own := "cordoned-" + gangwaytesting.RecordedObjects(t, recorded)[0].GetNamespace()
	return bytes.ReplaceAll(recorded, []byte(": "+string(node[1])+"\n"), []byte(": "+own+"\n"))
}

func (env *testEnv) createCordonedNode() string {
	env.Helper()
	node := &corev1.Node{
		Name:   "cordoned-" + env.ns,
		Spec:   corev1.NodeSpec{Unschedulable: true},
		Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}},
	}
	env.must(env.client.Create(env.Context(), node))
	env.Cleanup(func() { env.must(env.client.Delete(background, node)) })
	return node.Name
}

// endRequests reports in place of a Gateway that the drained Pods of a model have no requests left.
func (env *testEnv) endRequests(ms *workloadv1alpha1.ModelServing) {
	env.Helper()
	route := &gatewayv1.HTTPRoute{Namespace: env.ns, Name: ms.Name}
	env.get(route)
	env.get(ms)
	report := podreport.Read(route, ms.UID)
	if report == nil || len(report.Draining) == 0 {
		env.Fatalf("the route reports no drain: %v", route.Status)
	}
	for drain := range report.Draining {
		report.Draining[drain] = 0
	}
	meta.SetStatusCondition(&route.Status.Parents[0].Conditions, report.Condition())
	env.must(env.client.Status().Update(env.Context(), route))
}
