package compatibility

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// source is the absolute path of a checkout of Gangway.
type source string

// A surface lists what users can depend on, one promise in each line. The next release must keep every line.
type surface func(source) ([]string, error)

var surfaces = map[string]surface{
	"chart-values":  source.chartValues,
	"commands":      source.commands,
	"configuration": source.configuration,
	"exit-codes":    source.exitCodes,
	"go-api":        source.goAPI,
	"make-targets":  source.makeTargets,
	"metrics":       source.metrics,
	"plugin-json":   source.pluginJSON,
	"webhook-paths": source.webhookPaths,
}

// missing returns the lines of a record that a surface no longer has.
func missing(recorded []byte, current []string) []string {
	lines := strings.Split(strings.TrimSpace(string(recorded)), "\n")
	return slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, "#") || slices.Contains(current, line) })
}

func (s source) path(file string) string { return filepath.Join(string(s), file) }

// environment matches make build, so that no package is compiled again.
func environment() []string { return append(os.Environ(), "CGO_ENABLED=0") }

// run returns the standard output of a program.
func (s source) run(program string, args ...string) (string, error) {
	var stderr strings.Builder
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env, cmd.Stderr = string(s), environment(), &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("run %s: %w\n%s", cmd, err, &stderr)
	}
	return string(out), nil
}

// load reads the types of packages from Go's build cache.
func (s source) load(mode packages.LoadMode, patterns ...string) ([]*packages.Package, error) {
	loaded, err := packages.Load(&packages.Config{Dir: string(s), Env: environment(), Mode: mode | packages.NeedName | packages.NeedTypes}, patterns...)
	for _, p := range loaded {
		for _, e := range p.Errors {
			err = errors.Join(err, e)
		}
	}
	return loaded, err
}
