// Package wasmtest builds the example plugins in examples/wasm, so that tests can load them.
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
	// Take a file lock, because the tests of several packages run concurrently and would otherwise build at the same
	// time.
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

// Module returns the example plugin that is compiled from NAME.ts, NAME.go or the Rust crate NAME. It builds the plugin
// if necessary.
func Module(t testing.TB, name string) []byte {
	t.Helper()
	module, err := build("bin/wasm/" + name + ".wasm")
	if err != nil {
		t.Fatal(err)
	}
	return module
}
