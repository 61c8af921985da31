//go:build tools

// Package tools pins Kueue's manager, which runs its controllers and admission webhooks.
package tools

import _ "sigs.k8s.io/kueue/cmd/kueue"
