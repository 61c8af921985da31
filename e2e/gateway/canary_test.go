package gateway

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// clientsOfAName is the number of streams that each name of a canary has open.
const clientsOfAName = 3

// canary is a ModelServing of which a partition keeps a part at the firstVersion.
type canary struct {
	*versionedModel
	// traffic has the clients of each name that is in use.
	traffic map[string]*streams
}

func (c *canary) ask(t *testing.T, v modelVersion) {
	patient := httpClient(c.gateway, nil)
	patient.Timeout = 3 * timeout // A request may wait for the model to wake.
	c.traffic[v.name] = startStreams(t, chatClientOf(t, patient, c.address(), v.name), clientsOfAName, strings.Repeat("word ", contextTokens), time.Second)
}

// wantAnswers waits until each name has answered a request that was sent after a step. It ends the test if any has failed.
func (c *canary) wantAnswers(t *testing.T, step string) {
	t.Helper()
	since := time.Now()
	for name, s := range c.traffic {
		gangwaytesting.EventuallyWithin(t, engineWaitLimit, fmt.Sprintf("%s responds after %s", name, step), func(context.Context) error {
			ended := s.where(func(r stream) bool { return r.err != nil || r.sent.After(since) && !r.ended.IsZero() })
			return gangwaytesting.Equal(true, len(ended) > 0)
		})
		if failed := s.failed(); len(failed) > 0 {
			t.Fatalf("up to %s, %d requests for %s have failed, first %s", step, len(failed), name, failed[0])
		}
	}
}

func (c *canary) stopAsking(t *testing.T) {
	t.Helper()
	for _, s := range c.traffic {
		s.wantAllComplete(t)
	}
	clear(c.traffic)
}

// hasPods returns an error unless the model has just these Ready Pods of the two versions.
func (c *canary) hasPods(t *testing.T, first, second int) error {
	ofFirst, others := c.servers(t, firstVersion)
	ofSecond, _ := c.servers(t, secondVersion)
	if len(ofFirst) != first || len(ofSecond) != second || others != second {
		return fmt.Errorf("%q of the first version and %q of the second are Ready, of %d Pods", ofFirst, ofSecond, len(ofFirst)+others)
	}
	return nil
}

func (c *canary) waitForPods(t *testing.T, first, second int) {
	t.Helper()
	what := fmt.Sprintf("%d Pods of the first version and %d of the second", first, second)
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, what, func(context.Context) error { return c.hasPods(t, first, second) })
}

// The stand-in engine refuses any name but its own, so a request fails if it reaches a Pod of the other version.
func TestBothNamesAnswerThroughTheLifeOfACanary(t *testing.T) {
	requiresGangway(t)
	t.Parallel()
	c := &canary{traffic: map[string]*streams{}, versionedModel: &versionedModel{
		kind: workloadv1alpha1.ModelServingKind, image: fakeEngineImage, replicas: 2, gateway: makeGateway(namespace(t, nil), listener(nil)),
		env: []corev1.EnvVar{{Name: modelserver.EnvTokenInterval, Value: "100ms"}},
	}}
	c.deploy(t)
	ms := c.Object.(*workloadv1alpha1.ModelServing)
	c.ask(t, firstVersion)

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.RolloutStrategy.RollingUpdateConfiguration.Partition = new(intstr.FromString("50%"))
	})
	c.update(t)
	c.waitForPods(t, 1, 1)
	c.waitServes(t, secondVersion)
	c.ask(t, secondVersion)
	c.wantAnswers(t, "the rename")

	c.stopAsking(t)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.GatewayRef.ScaleToZero = &workloadv1alpha1.ScaleToZero{IdleSeconds: 3}
	})
	c.waitForPods(t, 0, 0)
	c.ask(t, firstVersion)
	c.ask(t, secondVersion)
	c.wantAnswers(t, "the sleep")
	c.waitForPods(t, 1, 1)

	a := &gangwayv1alpha1.ModelAutoscaler{
		Namespace: ms.Namespace, Name: ms.Name,
		Spec: gangwayv1alpha1.ModelAutoscalerSpec{
			ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{APIVersion: workloadv1alpha1.GroupVersion.String(), Kind: c.kind, Name: ms.Name},
			MaxReplicas:    4, TargetRequests: 1, ScaleDownDelay: "1s",
		},
	}
	create(t, a)
	c.waitForPods(t, 2, 2)
	c.wantAnswers(t, "the scale-up")

	// One replica would be enough for this load.
	edit(t, a, func(a *gangwayv1alpha1.ModelAutoscaler) { a.Spec.TargetRequests = 100 })
	c.waitForPods(t, 1, 1)
	gangwaytesting.Consistently(t, 5*time.Second, "each name keeps its replica", func(ctx context.Context) error {
		return errors.Join(k8s.Get(ctx, client.ObjectKeyFromObject(ms), ms), gangwaytesting.Equal(int32(2), *ms.Spec.Replicas))
	})
	c.wantAnswers(t, "the scale-down")

	t.Log(command(t, "bin/kubectl-gangway", "undo", "-n", ms.Namespace, "ms/"+ms.Name))
	// With one version, the autoscaler needs only one replica.
	c.waitForPods(t, 1, 0)
	c.wantAnswers(t, "the undo")
	c.stopAsking(t)
}
