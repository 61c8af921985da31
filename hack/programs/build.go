package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/mod/module"
)

// compilerFlags replace the compiler's flags in GOFLAGS, by tool module.
var compilerFlags = map[string][]string{
	// Benchmarks compare Gangway with traefik, so traefik keeps inlining also when a test is the first to build it.
	"traefik": {"-gcflags=all=-dwarf=false"},
}

// buildAll builds the programs of each tool module together, if they have the same build tags: a package that
// several of them use is compiled once, and while one program is linked another one is compiled.
func (p *provider) buildAll(ctx context.Context, missing []target) error {
	modules := groupBy(missing, func(t target) string { return t.module + " " + t.tags })
	background, cancel := context.WithCancel(ctx)
	defer cancel()
	if len(modules) > 1 {
		go p.downloadSource(background, modules[1:])
	}
	for _, targets := range modules {
		err := p.build(ctx, targets)
		if ctx.Err() != nil {
			return fmt.Errorf("interrupted; the next run continues with what was compiled: %w", ctx.Err())
		}
		if err != nil {
			return fmt.Errorf("build %s: %w", joined(targets), err)
		}
	}
	return nil
}

// downloadSource fills Go's module cache while other programs are compiled. Errors are left to the build.
func (p *provider) downloadSource(ctx context.Context, modules [][]target) {
	for _, targets := range modules {
		_ = goCommand(ctx, p.moduleDir(targets), append([]string{"list", "-deps"}, packages(targets)...)...).Run()
	}
}

func (p *provider) moduleDir(targets []target) string {
	return p.path("hack", "tools", targets[0].module)
}

func packages(targets []target) []string {
	var all []string
	for _, t := range targets {
		all = append(all, t.pkg)
	}
	return all
}

// build returns nil when the programs are in the cache. After an error or an interruption none of them is
// there, and what was compiled stays in Go's cache.
func (p *provider) build(ctx context.Context, targets []target) (err error) {
	line := p.beginLine(shortName(targets))
	defer func() { line.end(err) }()
	dir, err := filepath.Abs(p.moduleDir(targets))
	if err != nil {
		return err
	}
	if prepare := filepath.Join(dir, "prepare.sh"); exists(prepare) {
		if out, err := exec.CommandContext(ctx, prepare).CombinedOutput(); err != nil {
			return fmt.Errorf("prepare the source: %w\n%s", err, out)
		}
	}
	out, err := p.buildDir()
	if err != nil {
		return err
	}
	defer os.RemoveAll(out) //nolint:errcheck // The next build removes it too.

	// No debug information: it is not used in a test cluster.
	flags := strings.Join(append([]string{"-s", "-w"}, stamps(targets)...), " ")
	args := slices.Concat([]string{"-buildvcs=false", "-ldflags=" + flags, "-tags=" + targets[0].tags}, compilerFlags[targets[0].module], packages(targets))
	if err := compile(ctx, dir, out, args, line); err != nil {
		return err
	}
	for _, t := range targets {
		if err := os.Rename(filepath.Join(out, builtName(t.pkg)), p.cached(t)); err != nil {
			return err
		}
	}
	return nil
}

// builtName returns the name that go build gives to the program of a package, which omits a major version.
func builtName(pkg string) string {
	prefix, _, _ := module.SplitPathVersion(pkg)
	return path.Base(prefix)
}

// buildGangway builds packages of the repository's own module into bin.
func (p *provider) buildGangway(ctx context.Context, packages []string) error {
	bin, err := filepath.Abs(p.path("bin"))
	if err != nil {
		return err
	}
	line := p.beginLine("Gangway")
	err = compile(ctx, p.root, bin, packages, line)
	line.end(err)
	return err
}

// buildDir creates a new folder and deletes those of runs that were killed. Their compilers may still run.
func (p *provider) buildDir() (string, error) {
	old, err := filepath.Glob(filepath.Join(p.cache, ".build-*"))
	if err != nil {
		return "", err
	}
	for _, dir := range old {
		if err := os.RemoveAll(dir); err != nil {
			return "", err
		}
	}
	dir, err := os.MkdirTemp(p.cache, ".build-")
	if err != nil {
		return "", err
	}
	return filepath.Abs(dir)
}

// stamps puts the versions into the programs. A variable that a program does not have is ignored.
func stamps(targets []target) []string {
	var flags []string
	for _, t := range targets {
		if t.stamps == nil {
			continue
		}
		for _, assignment := range t.stamps(t.version) {
			flags = append(flags, "-X="+assignment)
		}
	}
	return flags
}

// compile runs go build in dir, puts the programs into the folder out, and shows the progress on a line.
func compile(ctx context.Context, dir, out string, args []string, line *line) error {
	stale, err := stalePackages(ctx, dir, out, args) // It also downloads the modules.
	if err != nil {
		return err
	}
	// The slash makes it a folder even for a single program.
	cmd := goCommand(ctx, dir, append([]string{"build", "-v", "-o", out + "/"}, args...)...)
	// Less garbage collection in the compilers.
	cmd.Env = append(cmd.Env, "GOGC=400")
	// An interrupt reaches the compilers too.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }
	cmd.WaitDelay = 10 * time.Second
	stderr, err := cmd.StderrPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	messages := report(stderr, newProgress(stale), line)
	if err := cmd.Wait(); err != nil {
		return fmt.Errorf("go build: %w\n%s", err, messages)
	}
	return nil
}

// stalePackages lists what go build has to compile or link, with the size of its source in bytes.
func stalePackages(ctx context.Context, dir, out string, args []string) (map[string]int64, error) {
	// Unless it is asked for EmbedFiles, go list does not read them, and takes each package that has some for stale.
	cmd := goCommand(ctx, dir, append([]string{"list", "-deps", "-json=ImportPath,Dir,GoFiles,EmbedFiles,Name,Stale"}, args...)...)
	cmd.Env = append(cmd.Env, "GOBIN="+out) // A program that is up to date there is not stale.
	var messages strings.Builder
	cmd.Stderr = &messages
	listed, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w\n%s", err, messages.String())
	}
	stale := map[string]int64{}
	for d := json.NewDecoder(strings.NewReader(string(listed))); ; {
		var pkg struct {
			ImportPath, Dir, Name string
			GoFiles               []string
			Stale                 bool
		}
		if err := d.Decode(&pkg); errors.Is(err, io.EOF) {
			return stale, nil
		} else if err != nil {
			return nil, fmt.Errorf("read what go list prints: %w", err)
		}
		if !pkg.Stale {
			continue
		}
		size := int64(packageCost)
		if pkg.Name == "main" {
			size = linkCost
		}
		for _, file := range pkg.GoFiles {
			if fi, err := os.Stat(filepath.Join(pkg.Dir, file)); err == nil {
				size += fi.Size()
			}
		}
		stale[pkg.ImportPath] = size
	}
}

func joined(targets []target) string {
	all := make([]string, 0, len(targets))
	for _, t := range targets {
		all = append(all, t.String())
	}
	return strings.Join(all, ", ")
}

// shortName leaves room for the progress on a narrow terminal, where a line that wraps could not be written again.
func shortName(targets []target) string {
	if len(targets) == 1 {
		return targets[0].name
	}
	return fmt.Sprintf("%s and %d more", targets[0].name, len(targets)-1)
}

// groupBy keeps the order of the targets.
func groupBy(targets []target, key func(target) string) [][]target {
	var groups [][]target
	for _, t := range targets {
		i := slices.IndexFunc(groups, func(group []target) bool { return key(group[0]) == key(t) })
		if i < 0 {
			groups = append(groups, []target{t})
		} else {
			groups[i] = append(groups[i], t)
		}
	}
	return groups
}
