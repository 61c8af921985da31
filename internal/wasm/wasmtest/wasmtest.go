// Package wasmtest provides the plugins of examples/wasm to tests.
package wasmtest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func build(target string) ([]byte, error) {
	root, err := gangwaytesting.Root()
	if err != nil {
		return nil, err
	}
	// The tests of several packages run at the same time.
	lock, err := os.Open(filepath.Join(root, "examples/wasm/package.json"))
	if err != nil {
		return nil, err
	}
	defer lock.Close()
	if err := syscall.Flock(int(lock.Fd()), syscall.LOCK_EX); err != nil {
		return nil, err
	}
	if out, err := exec.Command("make", "-C", root, target).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("make %s: %w\n%s", target, err, out)
	}
	return os.ReadFile(filepath.Join(root, target))
}

// Module returns the plugin of NAME.ts, NAME.go or the crate NAME, and builds it if necessary.
func Module(t testing.TB, name string) []byte {
	t.Helper()
	module, err := build("bin/wasm/" + name + ".wasm")
	if err != nil {
		t.Fatal(err)
	}
	return module
}
