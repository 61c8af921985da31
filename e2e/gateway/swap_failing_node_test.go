package gateway

import (
	"context"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// exitCodeFromConfigMap is a patch for onePod. The test node reads the variable once for each Pod, so a Pod that starts while the
// ConfigMap has an exit code fails at every restart.
const exitCodeFromConfigMap = `
spec:
  recoveryPolicy: None
  template:
    leaveFailingNodes: true
    roles:
    - entryTemplate:
        spec:
          containers:
          - env: [{name: MODELSERVER_EXIT_CODE, value: "", valueFrom: {configMapKeyRef: {name: exit, key: code, optional: true}}}]`

func TestAnIdleModelYieldsItsNodeToAModelThatFailsToStart(t *testing.T) {
	t.Parallel()
	for _, scheduler := range []string{"volcano", corev1.DefaultSchedulerName} {
		t.Run(scheduler, func(t *testing.T) {
			if scheduler == corev1.DefaultSchedulerName {
				gangwaytesting.Variant(t)
			}
			t.Parallel()
			p := newPool(t, 2)
			idle := p.add(t, "idle", volcanoPod)
			idle.waitAwake(t) // Two schedulers that place Pods at the same time can choose the same node.
			failing := p.addWith(t, "failing", shape{onePod, scheduler, 1}, takesTurns, exitCodeFromConfigMap)
			failing.waitAwake(t)
			healthyNode, broken := listPods(t, idle.pods...)[0].Spec.NodeName, listPods(t, failing.pods...)[0]

			exit := &corev1.ConfigMap{Namespace: p.namespace, Name: "exit", Data: map[string]string{"code": "1"}}
			create(t, exit)
			remove(t, &broken)
			gangwaytesting.Eventually(t, "the model has failed to start", func(ctx context.Context) error {
				return failing.condition(ctx, workloadv1alpha1.ConditionAsleep, metav1.ConditionFalse, swapstate.ReasonFailedToStart)
			})
			remove(t, exit)
			failing.wantAnswer(t)

			idle.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
			if got := listPods(t, failing.pods...)[0].Spec.NodeName; got != healthyNode {
				t.Errorf("the model runs on node %s, want %s", got, healthyNode)
			}
			failing.wantWhy(t, "Node "+broken.Spec.NodeName+": replica moved after failed startups")
		})
	}
}
