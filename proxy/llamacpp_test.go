package proxy

import (
	"context"
	"net/netip"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// startLlamaServer runs the server of llama.cpp with one thread and 4 slots until the benchmark ends, and waits until it has loaded the model.
func startLlamaServer(b *testing.B, model string, tokensPerSlot int) netip.AddrPort {
	b.Helper()
	root, err := gangwaytesting.Root()
	if err != nil {
		b.Fatal(err)
	}
	address := netip.MustParseAddrPort(gangwaytesting.FreeAddress(b))
	args := []string{
		filepath.Join(root, "bin/llama-server"), "--model", model, "--offline", "--no-jinja", "--threads", "1", "--parallel", "4",
		"--ctx-size", strconv.Itoa(4 * tokensPerSlot), "--host", address.Addr().String(), "--port", strconv.Itoa(int(address.Port())),
	}
	cmd := exec.CommandContext(b.Context(), args[0], args[1:]...)
	if err := cmd.Start(); err != nil {
		b.Fatalf("%v; make llama-server installs it", err)
	}
	b.Cleanup(func() { _ = cmd.Wait() })
	gangwaytesting.Eventually(b, "llama.cpp has loaded the model", func(ctx context.Context) error {
		_, err := gangwaytesting.Get(ctx, "http://"+address.String()+"/health")
		return err
	})
	return address
}
