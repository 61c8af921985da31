package modelserver

import (
	"strings"
	"testing"
)

func TestUnknownFlags(t *testing.T) {
	for _, tc := range []struct{ version, args, wantUnknown string }{
		{args: "--model m --max_model_len=8 --no-enable-prefix-caching --compilation-config.level=0 --enforce -tp 2 --shutdown-timeout 5"},
		{args: "--model m --max-model-length=8 --max --seed 1", wantUnknown: "--max-model-length=8 --max"},
		{args: "vllm serve m --typo", wantUnknown: "--typo"},
		{args: "python3 --check-hash-based-pycs never -m vllm.entrypoints.openai.api_server --model m --typo", wantUnknown: "--typo"},
		{args: "python3 server.py --model m --own"},
		{args: "--without-a-model"},
		{version: "v0.17.1", args: "--model m --shutdown-timeout=5", wantUnknown: "--shutdown-timeout=5"},
		{version: "v0.18.0", args: "--model m --shutdown-timeout=5"},
		{version: "v0.100.0", args: "--model m --shutdown-timeout=5"},
	} {
		got := ""
		if _, err := NewContainer(strings.Fields(tc.args), func(n string) string { return map[string]string{envVersion: tc.version}[n] }); err != nil {
			got = strings.TrimPrefix(err.Error(), "vllm: error: unrecognized arguments: ")
		}
		if got != tc.wantUnknown {
			t.Errorf("%s %s: unknown flags %q, want %q", tc.version, tc.args, got, tc.wantUnknown)
		}
	}
}
