package gateway

import (
	"context"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/turn"
)

// keepsCrashSettings adds a volume to onePod, so that its engine can be told to fail at every restart.
const keepsCrashSettings = `
spec:
  recoveryPolicy: None
  template:
    leaveFailingNodes: true
    roles:
    - entryTemplate:
        spec:
          volumes: [{name: state, emptyDir: {}}]
          containers:
          - env: [{name: MODELSERVER_STATE_DIR, value: /state}]
            volumeMounts: [{name: state, mountPath: /state}]`

func TestAnIdleModelYieldsItsNodeToAModelThatFailsToStart(t *testing.T) {
	t.Parallel()
	for _, scheduler := range []string{"volcano", corev1.DefaultSchedulerName} {
		t.Run(scheduler, func(t *testing.T) {
			if scheduler == corev1.DefaultSchedulerName {
				gangwaytesting.Variant(t)
			}
			t.Parallel()
			p := newPool(t, 2)
			idle, failing := p.add(t, "idle", volcanoPod), p.addWith(t, "failing", shape{onePod, scheduler, 1}, takesTurns, keepsCrashSettings)
			idle.waitAwake(t)
			failing.waitAwake(t)
			healthyNode, broken := listPods(t, idle.pods...)[0].Spec.NodeName, listPods(t, failing.pods...)[0]

			postToPod(t, &broken, "/crash?MODELSERVER_EXIT_CODE=1", "")
			gangwaytesting.Eventually(t, "the model has failed to start", func(ctx context.Context) error {
				return failing.condition(ctx, workloadv1alpha1.ConditionAsleep, metav1.ConditionFalse, turn.ReasonFailedToStart)
			})
			failing.wantAnswer(t)

			idle.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
			if got := listPods(t, failing.pods...)[0].Spec.NodeName; got != healthyNode {
				t.Errorf("the model runs on node %s, want %s", got, healthyNode)
			}
			failing.wantWhy(t, "Node "+broken.Spec.NodeName+": replica moved after failed startups")
		})
	}
}
