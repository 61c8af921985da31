//go:build tools

// Package tools pins the full endpoint picker of the Gateway API Inference Extension, whose last release is 1.5.0.
// Later releases have only a minimal picker, which does not count tokens, queue requests or list several endpoints.
package tools

import _ "sigs.k8s.io/gateway-api-inference-extension/cmd/epp"
