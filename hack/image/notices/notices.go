// Package notices finds the licenses of the libraries in a program, which must be distributed with it, and writes
// the program's SBOM.
package notices

import (
	"context"
	"errors"
	"fmt"
	"go/build"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"

	"github.com/google/go-licenses/v2/licenses"
	"k8s.io/klog/v2"
)

// newClassifier takes seconds the first time.
var newClassifier = sync.OnceValues(func() (licenses.Classifier, error) {
	// go-licenses logs a warning for each package that contains assembly.
	klog.LogToStderr(false)
	klog.SetOutput(io.Discard)
	known, err := licenses.NewClassifier()
	return withMIT0{known}, err
})

// withMIT0 adds the MIT No Attribution license, which go-licenses does not know, to a Classifier.
type withMIT0 struct{ licenses.Classifier }

func (c withMIT0) Identify(file string) ([]licenses.License, error) {
	if text, err := os.ReadFile(file); err == nil && strings.HasPrefix(string(text), "MIT No Attribution\n") {
		return []licenses.License{{Name: "MIT-0", Type: licenses.Unencumbered}}, nil
	}
	return c.Classifier.Identify(file)
}

// Find returns the libraries of programs: sets of packages with the same license file. It returns an error if a library
// may not be distributed with the programs. The platform is that of the environment, as for the go command.
func Find(ctx context.Context, programs ...string) ([]*licenses.Library, error) {
	classifier, err := newClassifier()
	if err != nil {
		return nil, fmt.Errorf("load the known licenses: %w", err)
	}
	// With -trimpath this program has no GOROOT, and go-licenses would take all packages for standard ones.
	if build.Default.GOROOT, err = goRoot(ctx); err != nil {
		return nil, err
	}
	libraries, err := licenses.Libraries(ctx, classifier, false, nil, programs...)
	if err != nil {
		return nil, fmt.Errorf("find the licenses of the dependencies: %w", err)
	}
	return libraries, check(libraries)
}

func goRoot(ctx context.Context) (string, error) {
	out, err := exec.CommandContext(ctx, "go", "env", "GOROOT").Output()
	if err != nil {
		return "", fmt.Errorf("find the standard library: %w", err)
	}
	return strings.TrimSpace(string(out)), nil
}

// check accepts only licenses that allow to distribute the program under its own license.
func check(libraries []*licenses.Library) error {
	var errs []error
	for _, library := range libraries {
		if library.LicenseFile == "" {
			errs = append(errs, fmt.Errorf("%s has no license file that is known; replace this dependency", library))
		}
		for _, license := range library.Licenses {
			switch license.Type {
			case licenses.Notice, licenses.Permissive, licenses.Unencumbered:
			default:
				errs = append(errs, fmt.Errorf("%s has the license %s, which is not permissive (%s); replace this dependency", library, license.Name, license.Type))
			}
		}
	}
	return errors.Join(errs...)
}

// Write copies the license and the notices of each library, and of the Go standard library.
func Write(ctx context.Context, libraries []*licenses.Library, dir string) error {
	files := map[string][]string{} // by folder
	for _, library := range libraries {
		notices, err := filepath.Glob(filepath.Join(filepath.Dir(library.LicenseFile), "NOTICE*"))
		if err != nil {
			return fmt.Errorf("find the notices of %s: %w", library, err)
		}
		files[library.Name()] = append(notices, library.LicenseFile)
	}
	root, err := goRoot(ctx)
	if err != nil {
		return err
	}
	files["std"] = []string{filepath.Join(root, "LICENSE")}

	for library, paths := range files {
		target := filepath.Join(dir, filepath.FromSlash(library))
		if err := os.MkdirAll(target, 0o755); err != nil {
			return fmt.Errorf("create a folder for licenses: %w", err)
		}
		for _, path := range paths {
			text, err := os.ReadFile(path)
			if err != nil {
				return fmt.Errorf("copy the license of %s: %w", library, err)
			}
			if err := os.WriteFile(filepath.Join(target, filepath.Base(path)), text, 0o644); err != nil {
				return fmt.Errorf("copy the license of %s: %w", library, err)
			}
		}
	}
	return nil
}
