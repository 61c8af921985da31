package scaletozero

import (
	"context"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/gateway/internal/swapping"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestTheClusterWatchReportsOnlyRelevantChanges(t *testing.T) {
	server, err := kubetest.StartAPIServer(kubetest.APIServerOptions{})
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check(err)
	t.Cleanup(func() { check(server.Stop()) })
	c, ctx, namespace := server.Client, t.Context(), server.Namespace(t, nil)
	createPod := func(name string, labels map[string]string) *corev1.Pod {
		pod := &corev1.Pod{
			Namespace: namespace, Name: name, Labels: labels,
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "example.com/main"}}},
		}
		check(c.Create(ctx, pod))
		return pod
	}
	setPhase := func(pod *corev1.Pod, phase corev1.PodPhase) {
		pod.Status.Phase = phase
		check(c.Status().Update(ctx, pod))
	}
	job, other, model := createPod("job", nil), createPod("other", nil), createPod("model", map[string]string{names.LabelModelServing: "llm"})

	w := &clusterWatch{ctx: ctx, client: c, notify: func() {}}
	expectChange := func(what string, change func()) {
		t.Helper()
		w.reset()
		change()
		gangwaytesting.Eventually(t, what+" is reported", func(context.Context) error { return gangwaytesting.Equal(true, w.hasChanged()) })
	}
	// The kinds start one by one, because each start counts as a change.
	for _, kind := range watchedKinds {
		expectChange("the start of the watch for "+kind.Kind, func() { go w.run(ctx, kind, "") })
	}

	w.reset()
	setPhase(job, corev1.PodRunning)
	createPod("new", nil)
	gangwaytesting.Consistently(t, time.Second, "unrelated Pods are ignored while they run", func(context.Context) error {
		return gangwaytesting.Equal(false, w.hasChanged())
	})
	expectChange("a finished Pod", func() { setPhase(job, corev1.PodSucceeded) })
	expectChange("a new node", func() { check(c.Create(ctx, &corev1.Node{Name: "gpu"})) })
	expectChange("an update to a model's Pod", func() { setPhase(model, corev1.PodRunning) })
	expectChange("a deleted Pod", func() { check(c.Delete(ctx, other, client.GracePeriodSeconds(0))) })
}

func TestTheClusterIsListedAgainOnlyAfterAChange(t *testing.T) {
	waiting := []swapping.Model{{Swap: swapstate.State{Phase: swapstate.Waiting}}}
	for name, tc := range map[string]struct {
		stored     swapstate.Phase
		input      []swapping.Model
		hasChanged bool
		deadline   time.Duration
		want       time.Duration
	}{
		"nothing changes":                   {stored: swapstate.Waiting, input: waiting, want: resyncInterval},
		"a timeout of the decision":         {stored: swapstate.Waiting, input: waiting, deadline: 5 * time.Second, want: 5 * time.Second},
		"a report changes":                  {stored: swapstate.Waiting, input: []swapping.Model{{}}},
		"the cluster changes":               {stored: swapstate.Waiting, input: waiting, hasChanged: true, want: changeInterval},
		"the cluster changes during a swap": {stored: swapstate.Next, input: waiting, hasChanged: true},
	} {
		now, recheckAt := time.Now(), time.Time{}
		if tc.deadline > 0 {
			recheckAt = now.Add(tc.deadline)
		}
		w := swapWorker{last: newCompletedPass(waiting, []Decision{{Swap: swapstate.State{Phase: tc.stored}}}, recheckAt, now, now)}
		w.watch.changed.Store(tc.hasChanged)
		if got := max(0, w.nextPass(tc.input).Sub(now)); got != tc.want {
			t.Errorf("%s: the next pass is due in %s, want %s", name, got, tc.want)
		}
	}
}
