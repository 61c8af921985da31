package gangwaytesting

import (
	"errors"
	"os"
	"path/filepath"
)

// Root returns the root directory of the repository: the nearest directory at or above the working
// directory that contains go.mod.
func Root() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir, nil
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return "", errors.New("no go.mod in the working directory or above it: run the tests inside the repository")
		}
		dir = parent
	}
}
