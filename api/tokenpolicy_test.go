package api_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

func TestTokenPolicyValidation(t *testing.T) {
	const valid = "<nil>"
	namespace := server.Namespace(t, nil)
	for _, tc := range []struct{ changes, want string }{
		{"", valid},
		{"burst: 2", valid},
		{"burst: 1.5, onLimit: queue, queue: {maxRequests: 5}", valid},
		{"tokensPerMinute: null, requestsPerMinute: null", valid},
		{"tokensPerMinute: null, requestsPerMinute: null, apiKeys: null", "has no effect"},
		{"tokensPerMinute: null, requestsPerMinute: null, burst: 2", "needs tokensPerMinute"},
		{"tokensPerMinute: null, requestsPerMinute: null, apiKeys: null, priority: 0", valid},
		{"maxOpenRequests: 4, clients: [{name: batch, priority: -1, maxOpenRequests: 64}]", valid},
		{"clients: [{name: batch}]", "set priority or maxOpenRequests"},
		{"clients: [{name: a, priority: 1}, {name: a, priority: 2}]", "Duplicate value"},
		{"scope: model, clients: [{name: batch, maxOpenRequests: 1}]", "all clients share a counter"},
		{"clients: [{name: a, tokensPerMinute: 1}, {name: b, tokensPerHour: 1}, {name: c, requestsPerMinute: 1}]", valid},
		{"clients: [{name: a, tokensPerHour: 0}]", "spec.clients[0].tokensPerHour"},
		{"tokensPerMinute: null, requestsPerMinute: null, burst: 2, clients: [{name: a, tokensPerMinute: 1}]", valid},
		{"tokensPerMinute: null, requestsPerMinute: null, burst: 2, clients: [{name: a, tokensPerHour: 1}]", "needs tokensPerMinute"},
		{"priority: 1001", "spec.priority"},
		{"burst: 5000", "must be a factor"},
		{"tokensPerHour: 0", "spec.tokensPerHour"},
		{"queue: {}", "needs onLimit: queue"},
		{"targetRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: chat}]", "name its HTTPRoute"},
	} {
		policy := read(t, "../config/samples/policies/tokenpolicy.yaml")
		policy.SetNamespace(namespace)
		var changes map[string]any
		if err := yaml.Unmarshal([]byte("{"+tc.changes+"}"), &changes); err != nil {
			t.Fatal(err)
		}
		maps.Copy(policy.Object["spec"].(map[string]any), changes)
		err := server.Client.Create(t.Context(), policy, client.DryRunAll, client.FieldValidation("Strict"))
		if !strings.Contains(fmt.Sprint(err), tc.want) {
			t.Errorf("%s: got %v, want %s", tc.changes, err, tc.want)
		}
	}
}
