package main

import (
	"bytes"
	"context"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/internal/command"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// runWith executes the command without starting a data plane.
func runWith(t *testing.T, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	var out, err bytes.Buffer
	code = command.Execute(t.Context(), newCommand(func(context.Context, options) error { return nil }), args, &out, &err)
	return code, out.String(), err.String()
}

func TestHelp(t *testing.T) {
	code, stdout, _ := runWith(t, "--help")
	if code != command.ExitOK {
		t.Errorf("code %d", code)
	}
	gangwaytesting.Golden(t, "testdata/help.golden", []byte(stdout))
}

func TestInvalidFlags(t *testing.T) {
	valid := []string{"--control-plane=gangway-gateway.gangway-system.svc:18080", "--node=ai/llm/pod-0"}
	if code, _, stderr := runWith(t, valid...); code != command.ExitOK {
		t.Fatalf("code %d: %s", code, stderr)
	}
	for arg, want := range map[string]string{
		"--control-plane=:18080":           `--control-plane: Invalid value: ":18080": must be host:port; for example gangway-gateway.gangway-system.svc:18080`,
		"--node=ai/llm/":                   `--node: Invalid value: "ai/llm/": must be NAMESPACE/GATEWAY/POD; for example ai/llm/llm-gangway-0`,
		"--address=localhost":              `--address: Invalid value: "localhost": must be an IP address; omit it to listen on all addresses`,
		"--drain-timeout=0s":               `--drain-timeout: Invalid value: "0s": must be positive; for example 1m`,
		"--trusted-hops=-1":                `--trusted-hops: Invalid value: -1: must not be negative; use 1 behind one load balancer`,
		"--trusted-ranges=::1":             `--trusted-ranges: Invalid value: "::1": must be a CIDR; for example 10.0.0.0/8, or 10.1.2.3/32 for one address`,
		"--max-header-size=2Mi":            `--max-header-size: Invalid value: "2Mi": must be a number of bytes from 1Ki to 1Mi; for example 60Ki`,
		"--max-body-size=100m":             `--max-body-size: Invalid value: "100m": must be a number of bytes, or 0 for no limit; for example 100Mi`,
		"--body-buffer-budget=0":           `--body-buffer-budget: Invalid value: "0": must be a positive number of bytes; for example 64Mi`,
		"--client-timeout=0s":              `--client-timeout: Invalid value: "0s": must be positive; for example 1m`,
		"--tracing-endpoint=http://c:4317": `--tracing-endpoint: Invalid value: "http://c:4317": uses the port for OTLP over gRPC; use the grpc or grpcs scheme, or port 4318`,
		"--audit-log-on-failure=Reject":    `--audit-log-on-failure: Invalid value: "Reject": requires --audit-log-endpoint; without it, no request is recorded`,
		"--audit-log-buffer-size=2Mi":      `--audit-log-buffer-size: Invalid value: "2Mi": must be a number of bytes from 4Mi to 64Gi`,
		"--audit-log-max-record-size=1":    `--audit-log-max-record-size: Invalid value: "1": must be a number of bytes from 32Ki to 16Mi`,
		"--access-log=text":                `--access-log: Invalid value: "text": must be json or off`,
	} {
		code, _, stderr := runWith(t, append(valid, arg)...)
		if diff := cmp.Diff("error: "+want+"\nSee gangway-proxy --help for all flags.\n", stderr); code != command.ExitUsage || diff != "" {
			t.Errorf("%s: code %d (-want +got):\n%s", arg, code, diff)
		}
	}
}

// The data plane handles requests of strangers, so it must not have access to the cluster.
func TestNoClientOfTheKubernetesAPI(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), "go", "list", "-deps", ".").Output()
	if err != nil {
		t.Fatal(err)
	}
	packages := strings.Fields(string(out))
	if len(packages) == 0 {
		t.Fatal("go list returned no packages")
	}
	for _, p := range packages {
		for _, client := range []string{"k8s.io/client-go", "sigs.k8s.io/controller-runtime/pkg/client"} {
			if p == client || strings.HasPrefix(p, client+"/") {
				t.Errorf("gangway-proxy depends on %s; find the reason with: go list -deps -f '{{.ImportPath}}: {{.Imports}}' ./cmd/gangway-proxy | grep %s", p, p)
			}
		}
	}
}
