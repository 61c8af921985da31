package compatibility

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const crdDir = "config/crd/bases"

// Record writes the CRDs and the surfaces of a checkout to a directory, and keeps its other files.
func Record(checkout, dir string) error {
	checkout, err := filepath.Abs(checkout)
	if err != nil {
		return err
	}
	s, crds := source(checkout), filepath.Join(dir, "crds")
	if err := errors.Join(os.RemoveAll(crds), os.CopyFS(crds, os.DirFS(s.path(crdDir)))); err != nil {
		return err
	}
	for name, list := range surfaces {
		lines, err := list(s)
		if err == nil && name == "make-targets" {
			lines, err = s.documentedTargets(lines)
		}
		if err != nil {
			return fmt.Errorf("list the %s: %w", name, err)
		}
		if len(lines) == 0 {
			return fmt.Errorf("found no %s in %s", name, checkout)
		}
		slices.Sort(lines)
		if err := os.WriteFile(filepath.Join(dir, name+".txt"), []byte(strings.Join(slices.Compact(lines), "\n")+"\n"), 0o644); err != nil {
			return err
		}
	}
	return nil
}
