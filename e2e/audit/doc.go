// Package audit tests the audit log with real components: vLLM and the official SDKs on one side of the proxy, and Phoenix on
// PostgreSQL and the OpenTelemetry Collector on the other. The tests need Linux and root, but no cluster.
//
// make e2e-vllm runs the test with vLLM, and make e2e-audit runs the others.
package audit
