package controllers_test

import (
	"context"
	"slices"
	"testing"

	dto "github.com/prometheus/client_model/go"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Each case follows the runbook's advice for the alert ModelStandbyReplica.
func TestTheRunbookEndsAStandby(t *testing.T) {
	t.Parallel()
	const original, replacement = "m-0-a-0-0", "m-1-a-0-0"
	for name, tc := range map[string]struct {
		fix       func(*testEnv, *workloadv1alpha1.ModelServing)
		remaining string
	}{
		"delete the Pod":   {func(env *testEnv, ms *workloadv1alpha1.ModelServing) { env.delete(env.pods(ms)[original]) }, replacement},
		"remove the taint": {func(env *testEnv, _ *workloadv1alpha1.ModelServing) { env.setTaints("null") }, original},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newTestEnv(t)
			ms := gangwaytesting.ParseSpec("m", "replicas=1 maxSurge=1 roles=a:1:0")
			ms.ObjectMeta = metav1.ObjectMeta{Name: "m", Namespace: env.ns, Finalizers: []string{"example.com/keep"}}
			env.create(ms)
			env.waitForAvailable(ms, 1)
			env.waitForStandbySeries(0)

			env.kubelet.SetFull(true)
			env.setTaints(`[{"key": "karpenter.sh/disrupted", "effect": "NoSchedule"}]`)
			env.bindToNewNode(replacement)
			env.waitForStandbySeries(1)

			tc.fix(env, ms)
			env.waitForStandbySeries(0)
			env.waitForAvailable(ms, 1)
			if pods := env.pods(ms); len(pods) != 1 || pods[tc.remaining] == nil {
				t.Errorf("the Pods are %v, want only %s", uids(pods), tc.remaining)
			}

			env.delete(ms)
			env.waitForStandbySeries()
		})
	}
}

func (env *testEnv) setTaints(taints string) {
	node := &corev1.Node{Name: env.kubelet.Node}
	env.must(env.client.Patch(background, node, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"taints": `+taints+`}}`))))
}

// bindToNewNode waits for a Pod, and schedules it on a node of its own.
func (env *testEnv) bindToNewNode(podName string) {
	node := &corev1.Node{Name: "second-" + env.kubelet.Node}
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	env.must(env.client.Create(background, node))
	pod := &corev1.Pod{Namespace: env.ns, Name: podName}
	gangwaytesting.Eventually(env, "the Pod is bound", func(ctx context.Context) error {
		binding := &corev1.Binding{ObjectMeta: pod.ObjectMeta, Target: corev1.ObjectReference{Kind: "Node", Name: node.Name}}
		return env.client.SubResource("binding").Create(ctx, pod, binding)
	})
}

// waitForStandbySeries waits until the namespace's series of standby replicas have these values.
func (env *testEnv) waitForStandbySeries(want ...float64) {
	env.Helper()
	isOwn := func(l *dto.LabelPair) bool { return l.GetName() == "namespace" && l.GetValue() == env.ns }
	gangwaytesting.Eventually(env, "the number of standby replicas", func(context.Context) error {
		families, err := crmetrics.Registry.Gather()
		if err != nil {
			return err
		}
		var got []float64
		for _, family := range families {
			for _, m := range family.GetMetric() {
				if family.GetName() == "gangway_modelserving_standby_replicas" && slices.ContainsFunc(m.GetLabel(), isOwn) {
					got = append(got, m.GetGauge().GetValue())
				}
			}
		}
		return gangwaytesting.Equal(want, got)
	})
}
