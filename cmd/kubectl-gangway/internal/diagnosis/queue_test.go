package diagnosis

import (
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

func acceptedQueue(t *testing.T, target string, requestsPerServer int) *gangwayv1alpha1.BackendLBPolicy {
	t.Helper()
	p := &gangwayv1alpha1.BackendLBPolicy{}
	manifest := fmt.Appendf(nil, `{metadata: {namespace: ai, name: queue}, spec: {targetRefs: [{%s}], queue: {requestsPerServer: %d}},
  status: {ancestors: [{conditions: [{type: Accepted, status: "True"}]}]}}`, target, requestsPerServer)
	if err := yaml.Unmarshal(manifest, p); err != nil {
		t.Fatal(err)
	}
	return p
}

func TestWhyFindsAQueueOnTheModelsService(t *testing.T) {
	for target, want := range map[string]bool{
		"kind: Service, name: own":                       true,
		"kind: Service, name: own, sectionName: http":    true,
		"kind: Service, name: own, sectionName: metrics": false,
		"kind: Service, name: other":                     false,
	} {
		for kind, result := range diagnoseBothKinds(t, "name: llm", "", acceptedQueue(t, target, 8)) {
			if got := fmt.Sprint(result.Findings); strings.Contains(got, "each server runs 8 requests") != want {
				t.Errorf("%s with a queue on {%s}: got %s", kind, target, got)
			}
		}
	}
}

func TestAQueueWithOneRequestPerServer(t *testing.T) {
	if got := queueFinding(acceptedQueue(t, "kind: Service, name: own", 1)).State; !strings.HasPrefix(got, "each server runs 1 request;") {
		t.Errorf("got %q", got)
	}
}
