package gateway

import (
	"context"
	"errors"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// Two models fit, and a busy model asks for three replicas. Its further replicas would take whatever the idle model frees.
func TestTurnsBesidePendingReplicas(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	forTwo := *resource.NewQuantity(2*gpusPerNode, resource.DecimalSI)
	takeTurns := func(t *testing.T, p *pool, ofBusy shape, patch string) {
		idle := p.addWith(t, "idle", volcanoPod, takesTurns, patch)
		idle.waitAwake(t)
		busy := p.addWith(t, "busy", ofBusy, takesTurns, patch, "spec: {replicas: 3}")
		gangwaytesting.Eventually(t, "the busy model answers", func(ctx context.Context) error {
			return busy.chat.stream(ctx, strings.Repeat("word ", minTokens+1), minTokens, func(string) {})
		})
		third := p.addWith(t, "third", volcanoPod, takesTurns, patch)
		third.waitAsleep(t)
		stop := busy.keepBusy(t)
		third.wantAnswer(t)
		idle.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
		idle.wantAnswer(t)
		stop()
		p.wantPromisesKept(t)
	}
	// The pool has one node, because wantPromisesKept expects the next model on the node that was freed.
	withFreeGPUs := func(t *testing.T) *pool {
		p := newPool(t, 0)
		addReservedNode(t, p.namespace, corev1.ResourceList{gpu: *resource.NewQuantity(4*gpusPerNode, resource.DecimalSI)})
		return p
	}
	t.Run("in a queue", func(t *testing.T) {
		t.Parallel()
		p := withFreeGPUs(t)
		create(t, &schedulingv1beta1.Queue{
			Name: p.namespace,
			Spec: schedulingv1beta1.QueueSpec{Weight: 1, Capability: corev1.ResourceList{gpu: forTwo}},
		})
		takeTurns(t, p, volcanoPod, "metadata: {annotations: {"+names.AnnotationQueue+": "+p.namespace+"}}")
	})
	t.Run("under a quota", func(t *testing.T) {
		t.Parallel()
		p := withFreeGPUs(t)
		create(t, &corev1.ResourceQuota{
			Namespace: p.namespace, Name: "gpus",
			Spec: corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{"requests." + gpu: forTwo}},
		})
		takeTurns(t, p, kubernetesVLLM, "{}")
	})
	t.Run("on full nodes", func(t *testing.T) {
		t.Parallel()
		takeTurns(t, newPool(t, 2), volcanoGang, "{}")
	})
}

func TestAModelThatDoesNotStartGivesWay(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	p := newPool(t, 1)
	good := p.add(t, "good", volcanoPod)
	good.waitAwake(t)
	broken := p.addWith(t, "broken", kubernetesVLLM, "{idleSeconds: 86400, yieldSeconds: 1, holdSeconds: 5}",
		`spec: {env: [{name: MODELSERVER_EXIT_CODE, value: "1"}]}`)
	broken.waitAsleep(t)
	gangwaytesting.Eventually(t, "requests say that the model has failed", func(ctx context.Context) error {
		if err := broken.ask(ctx, 0); err == nil || !strings.Contains(err.Error(), "model_failed") {
			return errors.Join(errors.New("the code is not model_failed"), err)
		}
		return nil
	})

	good.wantAnswer(t)
	pods := good.podUIDs(t)
	if err := broken.ask(t.Context(), 0); err == nil || !strings.Contains(err.Error(), "model_failed") {
		t.Errorf("got %v, want model_failed", err)
	}
	broken.wantWhy(t, "the last attempt to swap it in failed")
	if err := gangwaytesting.Equal(pods, good.podUIDs(t)); err != nil {
		t.Errorf("a model has given way for a model that has just failed: %v", err)
	}

	edit(t, broken.Object.(*aiinfrav1alpha1.VLLMService), func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Env = nil })
	gangwaytesting.Eventually(t, "the mended model answers", func(ctx context.Context) error { return broken.ask(ctx, 0) })
}

func TestRequestsThatAFallbackAnswersAskForATurn(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	p := newPool(t, 2)
	p.add(t, "small", kubernetesVLLM).waitAwake(t)
	holder := p.add(t, "holder", volcanoPod)
	holder.waitAwake(t)
	large := p.addWith(t, "large", volcanoGang, "{idleSeconds: 86400, yieldSeconds: 1, holdSeconds: 1}", "spec: {gatewayRef: {fallback: small}}")
	large.waitAsleep(t)

	stop := holder.keepBusy(t)
	if err := large.ask(t.Context(), 0); err == nil || !strings.Contains(err.Error(), `from the Pod "small-`) {
		t.Fatalf("got %v, want an answer of the fallback", err)
	}
	large.waitSleepsFor(t, workloadv1alpha1.ReasonWaitingForTurn)
	large.wantWhy(t, "in use by a busy model: "+holder.object, "in the meantime, its traffic")
	stop()
	large.waitAwake(t)
	holder.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
}
