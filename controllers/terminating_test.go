package controllers_test

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	"github.com/gangway-serving/gangway/controllers/gather"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Objects that the namespace controller deletes have not failed: nothing is recreated or reported.
func TestNoWritesInTerminatingNamespace(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms, v := twoRoles(1).Obj(), vllmService("qwen")
	env.create(ms, v)
	env.waitForAvailable(ms, 1)
	deployment := deploymentOf(v)
	gangwaytesting.Eventually(env, "the Deployment", func(context.Context) error {
		return env.client.Get(context.Background(), client.ObjectKeyFromObject(deployment), deployment)
	})

	// No namespace controller runs here, so the Namespace keeps terminating.
	env.delete(&corev1.Namespace{Name: env.ns})
	gangwaytesting.Eventually(env, "the cache has the terminating Namespace", func(ctx context.Context) error {
		ns, err := gather.Namespace(ctx, env.manager.GetCache(), env.ns)
		if err != nil {
			return err
		}
		return gangwaytesting.Equal(true, ns.DeletionTimestamp != nil)
	})
	env.manager.finishPasses()
	writes := env.net.writes()

	pods := env.pods(ms)
	env.delete(pods["ms-0-prefill-0-0"])
	env.delete(pods["ms-0-decode-0-0"])
	env.delete(&schedulingv1beta1.PodGroup{Namespace: env.ns, Name: "ms-0"})
	env.delete(deployment)
	env.catchUp(&corev1.Pod{}, &schedulingv1beta1.PodGroup{}, deployment)
	env.expectSkipped(ms)
	env.expectSkipped(v)
	if diff := cmp.Diff(writes, env.net.writes()); diff != "" {
		t.Errorf("the manager wrote (-before +after):\n%s", diff)
	}
}
