package controllers_test

import (
	"context"
	"strings"
	"testing"

	dto "github.com/prometheus/client_model/go"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestMetricsFollowAVLLMService(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	r.createBoundPVC()
	v := vllmService("qwen")
	r.create(v)
	waitForReplicas := func(what string, want map[string]float64) {
		t.Helper()
		gangwaytesting.Eventually(t, what, func(context.Context) error {
			families, err := crmetrics.Registry.Gather()
			if err != nil {
				return err
			}
			return gangwaytesting.Equal(want, replicaGauges(families, v.Namespace))
		})
	}
	waitForReplicas("the model is down", map[string]float64{"desired": 1, "ready": 0})
	r.setDeploymentReady(deploymentOf(v))
	waitForReplicas("the model is up", map[string]float64{"desired": 1, "ready": 1})
	if err := r.client.Delete(t.Context(), v); err != nil {
		t.Fatal(err)
	}
	waitForReplicas("the series are gone", map[string]float64{})
}

// replicaGauges returns the values of the only VLLMService of a namespace, by the last word of the metric.
func replicaGauges(families []*dto.MetricFamily, namespace string) map[string]float64 {
	values := map[string]float64{}
	for _, family := range families {
		word, isOfReplicas := strings.CutPrefix(family.GetName(), "gangway_vllmservice_replicas_")
		for _, m := range family.GetMetric() {
			for _, label := range m.GetLabel() {
				if isOfReplicas && label.GetName() == "namespace" && label.GetValue() == namespace {
					values[word] = m.GetGauge().GetValue()
				}
			}
		}
	}
	return values
}
