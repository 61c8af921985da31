package realengine

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
)

// WriteModel returns the directory of the model that e2e/python/write_NAME.py creates. The script runs only once for each of its
// versions. root is the repository's directory.
func (e *Engine) WriteModel(ctx context.Context, root, name string) (string, error) {
	script := filepath.Join(root, "e2e/python/write_"+name+".py")
	source, err := os.ReadFile(script)
	if err != nil {
		return "", err
	}
	dir := filepath.Join(root, fmt.Sprintf("bin/%s-%.6x", name, sha256.Sum256(source)))
	if _, err := os.Stat(dir); err == nil {
		return dir, nil
	}
	// The tests of several packages can write the same model at the same time.
	scratch, err := os.MkdirTemp(filepath.Dir(dir), name+"-new-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(scratch) //nolint:errcheck // A leftover directory is harmless.
	written := filepath.Join(scratch, name)
	cmd := exec.CommandContext(ctx, filepath.Join(root, "e2e", e.Name, "run.sh"), "python3", script, written)
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%s: %w\n%s", cmd, err, out)
	}
	if err := os.Rename(written, dir); err != nil && !errors.Is(err, fs.ErrExist) {
		return "", err
	}
	return dir, nil
}
