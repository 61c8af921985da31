//go:build rust

package proxy

import (
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wasm"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
)

// The plugin has the default limits, which its first callback in each instance exceeds.
func TestRustPlugin(t *testing.T) {
	module := wasmtest.Module(t, "redact")
	p := settings.Plugin{Name: "a", OnRequest: true, MaxMemory: 16 << 20, MemoryGrows: true, MaxTime: 10 * time.Millisecond}
	if err := wasm.Check(module, p); err != nil {
		t.Fatalf("the control plane does not accept it: %v", err)
	}
	b := newBed(t, addPlugin(t, pluginBackend(t), module, p))
	long := strings.Repeat("Some text. ", 60_000)
	for range 10 {
		for _, tc := range []pluginCase{
			{body: `{"prompt": "Write to zoë@mail.example.org."}`, want: `200 [] POST llm /v1?q {"prompt": "Write to REDACTED."}`},
			{body: `"a\nb@example.org\nsk-` + strings.Repeat("k", 20) + `"`, want: `?q "a\nREDACTED\nREDACTED"`},
			{body: "Nothing private", want: "?q Nothing private\n"},
			{body: long + "DE00123456780000000000", want: long + "REDACTED\n"},
		} {
			tc.check(t, b)
		}
	}
}
