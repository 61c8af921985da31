package api_test

import (
	"maps"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

func TestBackendLBPolicyValidation(t *testing.T) {
	namespace := server.Namespace(t, nil)
	// Each case replaces fields of the sample.
	for change, want := range map[string]string{
		"{}": "",
		"loadBalancing: {shortPromptsFirst: true}":                                                            "",
		"loadBalancing: {type: PrefixAware, shortPromptsFirst: true}":                                         "",
		"loadBalancing: {type: RoundRobin, shortPromptsFirst: false}":                                         "",
		"loadBalancing: {type: RoundRobin, shortPromptsFirst: true}":                                          "spec.loadBalancing.shortPromptsFirst",
		"sessionPersistence: {type: Header, sessionName: X-Chat}":                                             "",
		"loadBalancing: {slowStart: {window: 1m30s}}":                                                         "",
		"targetRefs: [{group: '', kind: Service, name: a, sectionName: http}]":                                "",
		"targetRefs: [{group: '', kind: ModelServing, name: a}]":                                              "must have the kind Service",
		"targetRefs: [{group: aiinfra.example.com, kind: VLLMService, name: a, sectionName: http}]":           "only for the ports of a Service",
		"loadBalancing: {type: ConsistentHash}":                                                               "spec.loadBalancing.consistentHash",
		"loadBalancing: {consistentHash: {keyType: SourceIP}}":                                                "spec.loadBalancing.consistentHash",
		"loadBalancing: {type: ConsistentHash, consistentHash: {keyType: Header}}":                            "consistentHash.headerName",
		"loadBalancing: {type: ConsistentHash, consistentHash: {keyType: SourceIP}, slowStart: {window: 1s}}": "spec.loadBalancing.slowStart",
		"sessionPersistence: {sessionName: 'a; Domain=b'}":                                                    "spec.sessionPersistence.sessionName",
		"sessionPersistence: {cookieConfig: {lifetimeType: Permanent}}":                                       "AbsoluteTimeout must be specified",
		"healthCheck: {path: health}":                                                                         "must be a path",
		"healthCheck: {path: /, interval: 1ms}":                                                               "at least 100ms",
		"healthCheck: {path: /, interval: soon}":                                                              "positive duration",
		"queue: {requestsPerServer: 8, reservedPercent: 25, reservedForPriority: 0}":                          "",
		"queue: {}":                                                                    "",
		"queue: {requestsPerServer: 0}":                                                "spec.queue.requestsPerServer",
		"queue: {requestsPerServer: 8, timeout: 0s}":                                   "positive duration",
		"queue: {requestsPerServer: 8, reservedPercent: 100}":                          "spec.queue.reservedPercent",
		"queue: {requestsPerServer: 8, reservedForPriority: 5}":                        "needs reservedPercent",
		"healthCheck: {generate: true, replaceAfter: 5m, model: m, apiKeySecret: key}": "",
		"healthCheck: {generate: false}":                                               "spec.healthCheck.path",
		"healthCheck: {path: /, replaceAfter: 5m}":                                     "spec.healthCheck.generate",
		"healthCheck: {generate: true, replaceAfter: 0s}":                              "positive duration",
		"keepAlive: {}":                 "",
		"keepAlive: {interval: 1m30s}":  "",
		"keepAlive: {interval: 30ms}":   "at least 100ms",
		"keepAlive: {interval: '30'}":   "positive duration",
		"keepAlive: {interval: 0s}":     "spec.keepAlive.interval",
		"connection: {idleTimeout: 0s}": "positive duration",
		"quarantine: {}":                "",
		"quarantine: {enabled: false}":  "",
		"quarantine: {enabled: never}":  "spec.quarantine.enabled",
	} {
		policy := read(t, "../config/samples/policies/backendlbpolicy.yaml")
		policy.SetNamespace(namespace)
		var fields map[string]any
		if err := yaml.Unmarshal([]byte(change), &fields); err != nil {
			t.Fatal(err)
		}
		maps.Copy(policy.Object["spec"].(map[string]any), fields)
		err := client.WithFieldValidation(server.Client, "Strict").Create(t.Context(), policy, client.DryRunAll)
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", change, err, want)
		}
	}
}
