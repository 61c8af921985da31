package controllers_test

import (
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// No Pod changes here, so only the watch of Nodes can start the stand-in.
func TestChangeOfANodeStartsAStandIn(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]string{
		"a notice":   `{"spec": {"taints": [{"key": "aws-node-termination-handler/spot-itn", "effect": "NoSchedule"}]}}`,
		"a shutdown": `{"status": {"conditions": [{"type": "Ready", "status": "False", "message": "[PLEG is not healthy, node is shutting down]"}]}}`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newTestEnv(t)
			ms := twoRoles(1).Obj()
			gangwaytesting.ChangeSpec(ms, "maxSurge", "1")
			env.create(ms)
			env.waitForAvailable(ms, 1)
			before := env.pods(ms)

			node, patch := &corev1.Node{Name: env.kubelet.Node}, client.RawPatch(types.MergePatchType, []byte(change))
			if err := errors.Join(env.client.Patch(t.Context(), node, patch), env.client.Status().Patch(t.Context(), node, patch)); err != nil {
				t.Fatal(err)
			}
			env.waitForAvailable(ms, 2)
			env.waitForEvent(ms, "NodeGoingAway")
			env.expectKept(ms, before, "ms-0-")
		})
	}
}
